import AttachCore

/// The line that wrote the value that a warning is about.
///
/// A warning has no listing, so its reader takes a single line for the one to edit. A warning about
/// something that the code has left out therefore names none.
package struct WrongWrite {
    package typealias Place = TracedRun.Place

    package let place: Place
    /// As the code names it, such as `rf.commitIndex`.
    package let field: String

    /// - Parameter end: the last request before the finding.
    init?(behind finding: AttachFinding, in run: TracedRun, through end: Int) {
        func writes(of variable: RaftVariable, onlyChanges: Bool = true) -> [WrongWrite] {
            let fields =
                run.trace(end)?.fields(holding: variable, for: Suspicion(finding).peer) ?? []
            return Self.latest(of: fields, onlyChanges: onlyChanges, in: run, through: end)
        }
        let found: WrongWrite?
        switch finding.kind {
        case .violation(.commit(.decreased)):
            found = writes(of: .commit).first { $0.place.request == end }
        case .observed(.matchIndexTooHigh):
            // A value from an earlier term was right when it was written.
            let promotion: Int = writes(of: .role).first?.place.request ?? end
            let recent = writes(of: .match) + writes(of: .match, onlyChanges: false)
            found = recent.first { $0.place.request >= promotion }
        case .violation(.vote(.twice)):
            // The last change is the second vote. One between the two votes has made room for it.
            found = writes(of: .vote).dropFirst().first { write in
                let request: TracedRun.Request = run.requests[write.place.request]
                return write.place.request == end || !request.votes && request.delivered != nil
            }
        default: found = nil
        }
        guard let found, run.requests[end].node == finding.node else { return nil }
        self = found
    }

    private init(place: Place, field: String) { (self.place, self.field) = (place, field) }

    /// The last two writes of some fields, latest first.
    private static func latest(
        of fields: [Trace.Value], onlyChanges: Bool, in run: TracedRun, through end: Int
    )
        -> [WrongWrite]
    {
        func field(writtenBy line: Trace.Line) -> String? {
            fields.first { field in
                line.writes.contains { $0.overlaps(field) && ($0.isChange || !onlyChanges) }
            }?.name
        }
        let places: [Place] = run.lines(before: Place(end, .max), limit: 2) { line, _ in
            field(writtenBy: line) != nil
        }
        return places.compactMap { place in
            run[place].flatMap(field).map { WrongWrite(place: place, field: $0) }
        }
    }
}

extension TracedRun.Request {
    /// Whether the node asks for votes in it, or grants one.
    fileprivate var votes: Bool {
        let sent: [NodeMessage] = exchange?.sent.map(\.message) ?? []
        let grants: Bool = sent.contains { $0.kind == .voteReply && $0.isSuccess == true }
        return grants || sent.contains { $0.kind == .vote }
    }
}
