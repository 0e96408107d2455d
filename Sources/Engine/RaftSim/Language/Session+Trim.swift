/// Why a script cannot be trimmed.
public enum TrimError: Error, Hashable, Sendable {
    /// `among` lists the marks that do exist.
    case noSuchMark(String, among: [String])
    /// The second mark comes before the first one.
    case wrongOrder(first: String, last: String)
}

extension Session {
    /// Returns the part of the script between two marks. Commands before the first mark are kept,
    /// but narration before it and everything after the second mark are dropped.
    /// - Parameters:
    ///   - first: The first mark, or nil for the start of the script.
    ///   - last: The second mark, or nil for the end of the script.
    public func trimmed(from first: String?, to last: String?) throws(TrimError) -> Session {
        let start = try first.map { name throws(TrimError) in try index(ofMark: name) } ?? 0
        let end =
            try last.map { name throws(TrimError) in try index(ofMark: name) }
            ?? lines.count - 1
        guard start <= end else { throw .wrongOrder(first: first ?? "", last: last ?? "") }
        guard !lines.isEmpty else { return self }
        // A `look` lasts beyond its page, so those before the first mark move to it.
        let looks: [SessionLine] = lines[..<start].filter { $0.command.isLastingLook }.map {
            var look: SessionLine = lines[start]
            look.command = $0.command
            return look
        }
        var kept: [SessionLine] = lines[..<start].filter { !$0.command.isPureNarration }
        kept += [lines[start]] + looks
        kept += lines[start...end].dropFirst()
        // What a script teaches rests on all of its expectations.
        if end < lines.count - 1 {
            kept.removeAll { if case .narration(.teaches) = $0.command { true } else { false } }
        }
        return Session(lines: kept)
    }

    /// Whether a line takes back narration, or goes back to an earlier step or another branch.
    package var goesBack: Bool {
        let steps: [Int] = lines.compactMap {
            if case .step(let count, _)? = $0.moment { count } else { nil }
        }
        return steps != steps.sorted()
            || lines.contains {
                switch $0.command {
                case .branch, .narration(.unsay): true
                default: false
                }
            }
    }

    private func index(ofMark name: String) throws(TrimError) -> Int {
        if let index = lines.firstIndex(where: { $0.command == .narration(.mark(name)) }) {
            return index
        }
        let names = lines.compactMap { line -> String? in
            if case .narration(.mark(let name)) = line.command { name } else { nil }
        }
        throw .noSuchMark(name, among: names)
    }
}

extension Command {
    fileprivate var isLastingLook: Bool {
        guard case .narration(.look(let target)) = self else { return false }
        switch target {
        case .focus, .branches, .pane(.why), .zoom(.why): return false
        case .node, .log, .pane, .zoom, .picture: return true
        }
    }

    /// Whether the command is pure narration; assertions and exercises are not.
    fileprivate var isPureNarration: Bool {
        switch self {
        case .narration(.say), .narration(.mark), .narration(.wait), .narration(.ask),
            .narration(.look), .narration(.unsay):
            true
        default: false
        }
    }
}
