import Localization
import RaftSim

extension Localizer {
    /// Why a goal doesn't count, as a clause such as "a bug was injected".
    package func reason(_ foul: Foul) -> String {
        switch foul {
        case .forbidden(let name): say("exercise.withForbidden", "command" => name)
        case .injectedBug: say("exercise.withBug")
        case .wipedDisk: say("exercise.withWipe")
        case .violation(let invariant): say("exercise.violates", "invariant" => name(invariant))
        }
    }
}
