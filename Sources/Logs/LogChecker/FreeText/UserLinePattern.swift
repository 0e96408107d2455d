/// A line pattern from the user: `leader=[{server}] is becoming the leader at term #{term}`.
package struct UserLinePattern: Sendable {
    /// What a matching line reports.
    package enum Kind: String, Sendable, CaseIterable {
        case leader, candidate, follower, vote, commit

        /// The placeholders that the pattern must contain.
        package var placeholders: [String] {
            switch self {
            case .leader, .candidate, .follower: ["server", "term"]
            case .vote: ["server", "candidate", "term"]
            case .commit: ["server", "index"]
            }
        }
    }

    /// Why a string is not a valid pattern.
    package enum Problem: Error, Sendable {
        case kind(String)
        /// A required placeholder is missing.
        case part(String, of: Kind)
        /// Two placeholders have nothing between them.
        case adjacent
    }

    private enum Piece: Equatable {
        case text([UInt8])
        case part(String)
    }

    private let kind: Kind
    private let pieces: [Piece]

    package init(_ text: String) throws(Problem) {
        let halves = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
        let word = halves[0].trimmingSpaces
        guard halves.count == 2, let kind = Kind(rawValue: word) else { throw .kind(word) }
        var pieces: [Piece] = []
        var rest = halves[1][...]
        while let open = rest.firstIndex(of: "{"), let close = rest[open...].firstIndex(of: "}") {
            let name = String(rest[rest.index(after: open)..<close])
            guard kind.placeholders.contains(name) || name == "any" else {
                // Not a placeholder: labs print braces of their own.
                let next = rest.index(after: open)
                pieces.append(.text(Array(rest[..<next].utf8)))
                rest = rest[next...]
                continue
            }
            if open > rest.startIndex { pieces.append(.text(Array(rest[..<open].utf8))) }
            if case .part = pieces.last { throw .adjacent }
            pieces.append(.part(name))
            rest = rest[rest.index(after: close)...]
        }
        if !rest.isEmpty { pieces.append(.text(Array(rest.utf8))) }
        for part in kind.placeholders where !pieces.contains(.part(part)) {
            throw .part(part, of: kind)
        }
        self.kind = kind
        self.pieces = pieces
    }

    // MARK: Reading

    func read(_ line: LogLineSplitter.Line, _ names: inout ServerNames) -> [ObservedEvent]? {
        guard let values = captures(of: line.bytes),
            let server = values["server"].map({ name($0, &names) })
        else { return nil }
        var state = ServerState(term: values["term"]?.number)
        switch kind {
        case .leader: state.role = .leader
        case .candidate: state.role = .candidate
        case .follower: state.role = .follower
        case .commit: state.commit = values["index"]?.number
        case .vote:
            guard let candidate = values["candidate"].map({ name($0, &names) }),
                let term = state.term
            else { return nil }
            let reply = ObservedMessage(
                kind: .voteReply, from: server, to: candidate, term: term, success: true)
            return [.received(reply, line: line.number)]
        }
        guard kind == .commit ? state.commit != nil : state.term != nil else { return nil }
        return [.state(state, of: server, line: line.number)]
    }

    private func name(_ text: ArraySlice<UInt8>, _ names: inout ServerNames) -> ServerID {
        if let number = text.number, number < 1000 { return names.server(number) }
        return names.server(named: text.string)
    }

    /// The values of the placeholders, by name. The pattern may begin anywhere in the line.
    private func captures(of line: ArraySlice<UInt8>) -> [String: ArraySlice<UInt8>]? {
        var start = line.startIndex
        guard case .text(let first)? = pieces.first else { return captures(of: line, from: start) }
        while let found = line.firstIndex(of: first, from: start) {
            if let parts = captures(of: line, from: found) { return parts }
            start = found + 1
        }
        return nil
    }

    private func captures(
        of line: ArraySlice<UInt8>, from start: Int
    ) -> [String: ArraySlice<UInt8>]? {
        var parts: [String: ArraySlice<UInt8>] = [:]
        var index = start
        for (number, piece) in pieces.enumerated() {
            switch piece {
            case .text(let text):
                guard line[index...].starts(with: text) else { return nil }
                index += text.count
            case .part(let name):
                var end = line[index...].firstIndex { !$0.isNameByte } ?? line.endIndex
                if number + 1 < pieces.count, case .text(let next) = pieces[number + 1] {
                    guard let found = line.firstIndex(of: next, from: index) else { return nil }
                    end = found
                }
                guard end > index, name == "any" || line[index..<end].allSatisfy(\.isNameByte)
                else { return nil }
                parts[name] = line[index..<end]
                index = end
            }
        }
        return parts
    }
}

extension Substring {
    fileprivate var trimmingSpaces: String {
        String(drop { $0 == " " }.reversed().drop { $0 == " " }.reversed())
    }
}

extension UInt8 {
    /// Whether the byte can be part of a name or a number.
    fileprivate var isNameByte: Bool {
        self >= 0x30 && self <= 0x3A || self | 0x20 >= 0x61 && self | 0x20 <= 0x7A || self == 0x2D
            || self == 0x2E || self == 0x5F
    }
}
