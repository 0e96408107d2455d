/// Telling from Go's messages whose fault a failed build is.
extension GoError {
    private static let signsOfMissingPackage: [String] = [
        "cannot find package", "cannot find module", "is not in std", "is not in GOROOT",
        "no required module provides", "missing go.sum entry", "module lookup disabled",
        "go: downloading", "inconsistent vendoring", "updates to go.mod needed",
        "replacement directory",
    ]
    private static let signsOfMachine: [String] = [
        "no space left on device", "disk quota exceeded", "signal: killed", "out of memory",
        "cannot allocate memory", "too many open files",
    ]

    /// - Parameter output: what Go has said about the user's code alone.
    init(ownBuild output: String) {
        // After a download, the compiler may still have run.
        let isCompiled = output.split(separator: "\n").contains { $0.hasPrefix("# ") }
        if GoError.signsOfMachine.contains(where: { output.lowercased().contains($0) }) {
            self = .machine(output: output)
        } else if !isCompiled,
            GoError.signsOfMissingPackage.contains(where: { output.contains($0) })
        {
            self = .missingDependencies(output: output)
        } else {
            self = output.contains(".go:") ? .compile(output: output) : .goFailed(output: output)
        }
    }

    /// - Parameters:
    ///   - output: what Go has said about the user's code together with the adapter.
    ///   - isOwnCodeBuilt: false for a store, whose own build would need the real badger.
    init(adapterBuild output: String, isOwnCodeBuilt: Bool) {
        self.init(ownBuild: output)
        guard case .compile = self else { return }
        let own: [Substring] = output.split(separator: "\n").filter {
            $0.contains(".go:") && !$0.hasPrefix("\t") && !$0.contains(GoOverlay.marker)
        }
        if isOwnCodeBuilt || own.isEmpty {
            self = .incompatible(output: output)
        } else if own.allSatisfy(GoError.isAboutMissingBadgerName) {
            self = .notInStandIn(output: output)
        }
    }

    private static func isAboutMissingBadgerName(_ line: Substring) -> Bool {
        line.contains("badger.") && (line.contains("undefined") || line.contains("unknown field"))
    }
}
