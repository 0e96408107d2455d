import AttachProcess
import Platform

/// Lets a Go that is too old fetch a newer release, by the mechanism that it has had since 1.21.
/// The release goes into Go's module cache, and the user's `go` stays as it is.
package struct GoUpgrade {
    /// Why Go has not fetched the release.
    package enum Failure: Error, Hashable, Sendable {
        /// The user's GOTOOLCHAIN has this value, which allows no download.
        case forbidden(setting: String)
        case failed(output: String)
        case stalled
    }

    /// The release that is fetched, with which the adapters are tested.
    package static let release = "go1.26.3"
    /// For how many seconds a download may make no progress.
    package static let patience = 30
    private static let firstVersion = GoVersion(minor: 21)

    /// The version of the user's own `go`.
    package let found: GoVersion
    private let environment: [String: String]

    /// - Returns: nil if the project's Go is new enough, can't fetch another, or doesn't run.
    package init?(for project: GoProject) {
        let required: GoVersion = project.kind.minimumVersion
        guard required > Self.firstVersion else { return nil }
        environment = project.environment
        func version(with variables: [String: String]) -> GoVersion? {
            let result = try? ChildProcess.run(
                ["go", "version"], in: project.folder,
                environment: project.environment.merging(variables) { $1 })
            return result.flatMap { GoVersion(output: $0.output) }
        }
        // The user's settings or go.mod may select a release that Go has fetched earlier.
        guard
            let found = version(with: ["GOPROXY": "off"])
                ?? version(with: ["GOTOOLCHAIN": "local"]),
            found >= Self.firstVersion, found < required
        else { return nil }
        self.found = found
        // Go fetches a release that the user has named by itself.
        if let named = GoVersion(output: setting("GOTOOLCHAIN")), named >= required { return nil }
    }

    /// One of Go's settings, from the environment or from `go env -w`.
    package func setting(_ name: String) -> String {
        // Either of these keeps the question from starting a download.
        let offline = name == "GOTOOLCHAIN" ? ["GOPROXY": "off"] : ["GOTOOLCHAIN": "local"]
        let variables: [String: String] = environment.merging(offline) { $1 }
        let result = try? ChildProcess.run(["go", "env", name], in: "/", environment: variables)
        return Self.firstLine(of: result?.output ?? "")
    }

    package func checkPermission() throws(Failure) {
        let toolchain: String = setting("GOTOOLCHAIN")
        guard toolchain == "auto" || toolchain.hasSuffix("+auto") else {
            throw .forbidden(setting: toolchain)
        }
    }

    /// Downloads the release, unless Go has it already.
    /// - Returns: the variables with which `go` is that release.
    package func fetch() throws(Failure) -> [String: String] {
        var download = DownloadWatch(cache: setting("GOMODCACHE"))
        // Go selects no other release while modules are off.
        let selecting = environment.merging(["GOTOOLCHAIN": Self.release, "GO111MODULE": "on"]) {
            $1
        }
        let result: (code: Int32, output: String, errors: String)
        do {
            result = try ChildProcess.run(["go", "env", "GOROOT"], in: "/", environment: selecting)
            {
                download.hasStalled()
            }
        } catch {
            throw error.code == ECANCELED ? .stalled : .failed(output: error.reason)
        }
        guard result.code == 0 else { throw .failed(output: result.errors) }
        // The older labs are built with modules off, so the release itself has to be in PATH.
        let root: String = Self.firstLine(of: result.output)
        let path: String = environment["PATH"] ?? ProcessInfo.processInfo.environment["PATH"] ?? ""
        let own = ["PATH": "\(root)/bin:\(path)", "GOROOT": root, "GOTOOLCHAIN": "local"]
        return environment.merging(own) { $1 }
    }

    private static func firstLine(of text: String) -> String { String(text.prefix { $0 != "\n" }) }
}

/// Go reports no progress, so this watches what it writes into its module cache.
private struct DownloadWatch {
    private let cache: String
    private var amount = 0
    private var changedAt = ContinuousClock.now
    private var checkedAt = ContinuousClock.now

    init(cache: String) { self.cache = cache }

    mutating func hasStalled() -> Bool {
        let now = ContinuousClock.now
        guard now - checkedAt >= .seconds(1) else { return false }
        checkedAt = now
        let current: Int = downloadedBytes + unpackedFiles
        if current != amount {
            amount = current
            changedAt = now
        }
        return now - changedAt >= .seconds(GoUpgrade.patience)
    }

    private var downloadedBytes: Int {
        let folder: String = cache + "/cache/download/golang.org/toolchain/@v"
        return GoSource.names(in: folder).reduce(0) { sum, name in
            var status = stat()
            return stat(folder + "/" + name, &status) == 0 ? sum + Int(status.st_size) : sum
        }
    }

    private var unpackedFiles: Int {
        let folder: String = cache + "/golang.org"
        let releases: [String] = GoSource.names(in: folder).filter {
            $0.contains(GoUpgrade.release)
        }
        return releases.reduce(0) { sum, name in
            let paths = try? FileManager.default.subpathsOfDirectory(atPath: folder + "/" + name)
            return sum + (paths?.count ?? 0)
        }
    }
}
