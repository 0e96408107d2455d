import Localization
import Narrators
import RaftSim

/// The stages of a request, a compaction or a snapshot, with the time that each took.
struct StageChart {
    enum Progress { case passed, here, blocked, ahead, skipped }

    struct Stage {
        let kind: StageKind
        /// The node that does the work.
        let node: NodeID
        let progress: Progress
        /// Nil if it has not begun, or if its times are unknown.
        var span: ClosedRange<VirtualTime>?
        /// The longest form first.
        var details: [String] = []
    }

    let title: String
    var subtitle = ""
    let stages: [Stage]
    /// A sentence on where it stands.
    var status: String?
    /// Whether the stages would mislead without that sentence.
    var needsStatus = false

    var isUnderWay: Bool { stages.contains { [.here, .blocked].contains($0.progress) } }

    /// The time from a start to an end; nil if either is unknown.
    static func span(_ start: VirtualTime?, _ end: VirtualTime?) -> ClosedRange<VirtualTime>? {
        guard let start, let end else { return nil }
        return min(start, end)...end
    }

    /// The chart as linear mode reads it: the stages that have begun.
    func spoken(_ l10n: Localizer) -> [String] {
        let format = LinearFormatter(l10n)
        let heading: [String] = [title, subtitle.capitalizedFirst].filter { !$0.isEmpty }.map(
            format.punctuated)
        let lines: [String] = stages.filter { ![.ahead, .skipped].contains($0.progress) }.map {
            let (stage, node) = ($0.kind.name(l10n), $0.node)
            let state: String =
                switch $0.progress {
                case .passed: l10n.say("chart.spokenDone", "stage" => stage, "node" => node)
                case .blocked: l10n.say("chart.spokenBlocked", "stage" => stage, "node" => node)
                default: l10n.say("chart.spokenOpen", "stage" => stage, "node" => node)
                }
            return format.punctuated(([state] + $0.details.prefix(1)).joined(separator: ": "))
        }
        return [heading.joined(separator: " ")] + lines
            + (status.map { [format.line(.now, $0)] } ?? [])
    }
}

enum StageKind: CaseIterable {
    case propose, persist, replicate, commit, apply, reply
    case proposeCompaction, truncate, delete
    case generate, send, receive, install, load

    func name(_ l10n: Localizer) -> String {
        switch self {
        case .propose, .proposeCompaction: l10n.say("chart.stage.propose")
        case .persist: l10n.say("chart.stage.persist")
        case .replicate, .send: l10n.say("chart.stage.send")
        case .commit: l10n.say("chart.stage.commit")
        case .apply: l10n.say("chart.stage.apply")
        case .reply: l10n.say("chart.stage.reply")
        case .truncate: l10n.say("chart.stage.truncate")
        case .delete: l10n.say("chart.stage.delete")
        case .generate: l10n.say("chart.stage.generate")
        case .receive: l10n.say("chart.stage.receive")
        case .install: l10n.say("chart.stage.install")
        case .load: l10n.say("chart.stage.load")
        }
    }

    /// Its function, task, message or field in TinyKV's skeleton, which is never translated.
    var tinyKVName: String {
        switch self {
        case .propose: "proposeRaftCommand"
        case .persist: "SaveReadyState"
        case .replicate: "Send"
        case .commit: "RaftLog.committed"
        case .apply: "CommittedEntries"
        case .reply: "Callback.Done"
        case .proposeCompaction: "onRaftGCLogTick"
        case .truncate: "TruncatedState"
        case .delete: "RaftLogGCTask"
        case .generate: "RegionTaskGen"
        case .send: "MsgSnapshot"
        case .receive: "recvSnapTask"
        // ApplySnapshot schedules RegionTaskApply, and its batch is written by its caller.
        case .install: "SaveReadyState"
        case .load: "RegionTaskApply"
        }
    }
}
