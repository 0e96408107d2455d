import Narrators
import RaftSim

/// Names the fields of the state records, in plain words or in TinyKV's.
struct StateFormatter: Localizing {
    struct Field: Equatable {
        let name: String
        let value: String

        var text: String { "\(name) \(value)" }
    }

    let l10n: Localizer

    func fields(of state: RaftLocalState) -> [Field] {
        let hard = state.hardState
        return [term(hard.term), vote(hard.vote), commit(hard.commit), last(state.last.index)]
    }

    func fields(of state: RaftApplyState) -> [Field] {
        [applied(state.applied.index), truncated(state.truncated.index)]
    }

    func fields(of state: RegionLocalState) -> [Field] {
        let members = l10n.list(state.region.configuration.members)
        return [
            status(state.status),
            Field(name: l10n.name(say("disk.members"), lab: "Peers"), value: members),
        ]
    }

    /// `Term 6, Vote n1`.
    func termAndVote(of state: HardState) -> Field {
        let term = term(state.term)
        return Field(name: term.name, value: "\(term.value), \(vote(state.vote).text)")
    }

    func term(_ term: Term) -> Field {
        Field(name: l10n.name(say("disk.term"), lab: "Term"), value: "\(term)")
    }

    func vote(_ node: NodeID) -> Field {
        Field(
            name: l10n.name(say("disk.vote"), lab: "Vote"),
            value: node == .none ? "--" : l10n.name(node)
        )
    }

    func commit(_ index: LogIndex) -> Field {
        Field(name: l10n.name(say("disk.commit"), lab: "Commit"), value: "\(index)")
    }

    func last(_ index: LogIndex) -> Field {
        Field(name: l10n.name(say("disk.last"), lab: "LastIndex"), value: "\(index)")
    }

    func applied(_ index: LogIndex) -> Field {
        Field(name: l10n.name(say("disk.applied"), lab: "AppliedIndex"), value: "\(index)")
    }

    func truncated(_ index: LogIndex) -> Field {
        Field(name: l10n.name(say("disk.truncated"), lab: "TruncatedState"), value: "\(index)")
    }

    func entries(_ range: ClosedRange<LogIndex>?) -> Field {
        let indexes = range.map(LoopFormatter(l10n).indexes)
        return Field(name: say("disk.entries"), value: indexes ?? say("disk.none"))
    }

    func status(_ status: RegionLocalState.Status) -> Field {
        guard l10n.wording == .tinykv else {
            return Field(name: say("disk.status"), value: DiskRecordFormatter(l10n).name(status))
        }
        return Field(name: "RegionLocalState", value: "\(status)".capitalizedFirst)
    }
}
