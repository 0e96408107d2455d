import Localization
import Narrators
import RaftSim

extension Landmark {
    /// Parses words such as `m7 sent` or `41 t4 applied n3`.
    package init?(words: [String], among nodes: [NodeID]) {
        guard let first = words.first else { return nil }
        if first.hasPrefix("m"), let number = Int(first.dropFirst()), number > 0 {
            switch words.dropFirst() {
            case ["sent"]: self = .sent(message: number)
            case ["arrived"]: self = .arrived(message: number)
            default: return nil
            }
            return
        }
        guard let index = Int(first), index > 0 else { return nil }
        var rest = words.dropFirst()
        var term: Int?
        if let word = rest.first, word.hasPrefix("t"), let number = Int(word.dropFirst()) {
            term = number
            rest = rest.dropFirst()
        }
        switch (rest.first, rest.count) {
        case ("proposed", 1): self = .proposed(index, term: term)
        case ("committed", 1) where term == nil: self = .committed(index)
        case ("applied", 1) where term == nil: self = .applied(index, on: nil)
        case ("applied", 2) where term == nil, ("applied", 3) where term == nil:
            guard rest.count == 2 || rest.dropFirst().first == "on",
                let node = nodes.first(where: { $0.description == rest.last })
            else { return nil }
            self = .applied(index, on: node)
        default: return nil
        }
    }

    /// Describes the landmark that the user jumped to.
    package func name(_ l10n: Localizer) -> String {
        switch self {
        case .sent(let message): l10n.say("notice.wasSent", "message" => message)
        case .arrived(let message): l10n.say("notice.arrived", "message" => message)
        case .proposed(let index, let term):
            term.map { l10n.say("notice.entryWasProposed", "index" => index, "value" => $0) }
                ?? l10n.say("notice.entryWasProposed2", "index" => index)
        case .committed(let index): l10n.say("notice.entryWasCommitted", "index" => index)
        case .applied(let index, let node):
            node.map { l10n.say("notice.entryWasAppliedOn", "index" => index, "node" => $0) }
                ?? l10n.say("notice.entryWasApplied", "index" => index)
        }
    }

    /// Why there is nothing to go to.
    package func whyMissing(in history: History, _ l10n: Localizer) -> String {
        switch self {
        case .arrived(let message) where history.move(of: .sent(message: message)) != nil:
            return l10n.say("notice.isStillOnIts", "message" => message)
        case .sent(let message), .arrived(let message):
            return l10n.say("notice.noMessageWasSent", "message" => message)
        case .proposed, .committed, .applied:
            return l10n.say("notice.notOnThisBranch", "landmark" => name(l10n))
        }
    }
}

extension History {
    /// Describes a landmark that the cursor has just jumped to.
    package func describeArrival(at landmark: Landmark, _ l10n: Localizer) -> String {
        guard case .arrived(let message) = landmark else { return landmark.name(l10n) }
        let isLost = events[lastMove].contains { $0.lostMessage?.number == message }
        return isLost ? l10n.say("notice.wasLostHere", "message" => message) : landmark.name(l10n)
    }
}
