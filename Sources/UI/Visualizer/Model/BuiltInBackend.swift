import Narrators
import RaftSim
import TerminalUI

/// The backend of a session that runs none of the user's code: a simulation, a log or a recording.
struct BuiltInBackend: ClusterBackend {
    func refusal(of action: Action, _ l10n: Localizer) -> String? {
        action == .rebuild ? l10n.say("live.notAttached") : nil
    }

    func step(to level: Detail, at node: NodeID?, stopsAtStages: Bool, in model: inout Model) {
        let failure = model.player.stepForward(
            to: .init(level: level, node: node), awaiting: model.why.request,
            stopsAtStages: stopsAtStages, model.l10n)
        switch failure {
        case .blocked(let notice): model.showNotice(notice)
        case .idle(let advice):
            model.showNotice(
                TextMetrics.fitting(advice, columns: model.size.width - 2, glyphs: model.glyphs))
        case nil: break
        }
    }

    func run(until condition: Condition, in model: inout Model) {
        model.showNotice(model.player.run(until: condition, model.l10n))
    }

    func endOfForecast(in world: Simulation, _ l10n: Localizer) -> String? {
        world.source.phrases.endOfRecord.map { l10n.say($0) }
    }

    var nodes: (any AttachedNodes)? { nil }
    var isBuilding: Bool { false }
    func takes(_ word: String) -> Bool { false }
    func refusal(ofCommand name: String, _ l10n: Localizer) -> String? { nil }
    func perform(_ line: String, in model: inout Model) -> Bool { false }
    func announce(in model: inout Model) -> Bool { false }
    func catchUp(_ model: inout Model) -> Bool { false }
    func cancelBuild(in model: inout Model) {}
}
