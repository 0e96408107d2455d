import Localization
import Narrators
import RaftSim

extension Simulation {
    /// Why nothing happens by itself, and which key goes on; the longest form first.
    package func adviceAtManualPace(_ l10n: Localizer) -> [String] {
        guard network.isEmpty else { return l10n.forms("pace.choose", "key" => l10n.key(.deliver)) }
        let hasLeader: Bool = leader.map(runningNodes.contains) == true
        return hasLeader
            ? l10n.forms("pace.beat", "key" => l10n.key(.beat))
            : l10n.forms("pace.campaign", "key" => l10n.key(.campaign))
    }
}
