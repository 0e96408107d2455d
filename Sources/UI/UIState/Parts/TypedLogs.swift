import RaftSim

/// The logs that the cluster has started from, if the user has typed any.
package struct TypedLogs: Sendable {
    /// In a recording, this mark ends the history that leads to the logs. It takes no step.
    package static let mark = "logs"

    /// Where that history ends; nil if the cluster didn't start from typed logs.
    package let end: Place?
    /// Whether other logs have been typed since, and refused.
    package var hasRefusal = false

    package init(in narration: [Narrated] = []) {
        let line: Narrated? = narration.first { item in
            item.narration == .mark(Self.mark) && item.step == 0 && item.place.moves > 0
        }
        end = line?.place
    }
}
