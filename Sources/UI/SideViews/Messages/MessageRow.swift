import Localization
import Narrators
import RaftSim
import Scenes
import TerminalUI

/// What the Messages pane lists: messages in flight in the order sent, so that a row moves only
/// when one above it disappears, and below them the recently lost messages.
struct MessageList {
    /// The numbers of the messages in flight, ascending.
    let numbers: [Int]
    /// Newest first.
    let losses: [LostMessage]

    init(_ history: History) {
        numbers = history.world.network.numbersInFlight
        // At the manual pace, the list has only what the user can choose.
        losses = history.world.pace == .manual ? [] : LostMessage.recent(in: history)
    }

    var count: Int { numbers.count + losses.count }

    /// The message in a row.
    func number(at index: Int) -> Int {
        index < numbers.count ? numbers[index] : losses[index - numbers.count].number
    }

    /// The row of a message.
    func rowIndex(of number: Int?) -> Int? {
        guard let number else { return nil }
        if let index = numbers.firstIndex(of: number) { return index }
        return losses.firstIndex { $0.number == number }.map { numbers.count + $0 }
    }
}

/// A row of the Messages pane, in words and symbols.
struct MessageRow {
    let number: Int
    let from: NodeID
    let to: NodeID
    /// The names of the sender and the receiver.
    private let ends: (from: String, to: String)
    /// The message's kind in short, as on the ladder; `name` is its full name.
    let shortName: String
    let name: String
    /// A brief description of the payload; `shortPayloads` are even shorter forms.
    let payload: String
    let shortPayloads: [String]
    let style: StyleRole
    let path: MessagePath
    /// The time to arrival, or a word in its place if the message is held, waiting or lost.
    let eta: String
    /// One letter for what was done to it: delayed, or a copy.
    let mark: String
    /// The same in words.
    let remark: String

    init(_ flight: Flight, in world: Simulation, fate: LossReason?, _ l10n: Localizer) {
        number = flight.number
        from = flight.message.from
        to = flight.message.to
        ends = (l10n.name(from), l10n.name(to))
        shortName = MessageFormatter(l10n).shortName(flight)
        name = MessageFormatter(l10n).name(flight)
        payload = MessageFormatter(l10n).payload(flight)
        shortPayloads = MessageFormatter(l10n).shortPayloads(flight)
        let progress = FlightProgress(flight, at: world.now)
        style =
            flight.isHeld || flight.isWaiting || flight.isBehind ? .messageDelayed : flight.style
        let course: MessagePath.Course =
            if let fate { .doomed(progress, fate) } else if flight.isHeld {
                .held(progress)
            } else { .flying(progress) }
        path = MessagePath(course: course, style: style)
        eta = Self.eta(flight, progress, fate: fate, hasTime: world.pace == .auto, l10n)
        mark = flight.isDelayed ? "d" : flight.original != nil ? "c" : ""
        remark = Self.remark(flight, fate: fate, l10n)
    }

    init(_ lost: LostMessage, _ l10n: Localizer) {
        number = lost.number
        from = lost.from
        to = lost.to
        ends = (l10n.name(from), l10n.name(to))
        shortName = MessageFormatter(l10n).shortName(lost.cargoKind)
        name = MessageFormatter(l10n).name(lost.cargoKind)
        payload = MessageFormatter(l10n).lossReason(lost.reason)
        shortPayloads = [MessageFormatter(l10n).shortLossReason(lost.reason)]
        style = .messageLost
        path = MessagePath(course: .lost(lost.reason), style: .messageLost)
        eta = l10n.say("network.lost")
        mark = ""
        remark = ""
    }

    func link(_ glyphs: Glyphs) -> String { "\(ends.from)\(glyphs.arrow)\(ends.to)" }

    /// The last column: the time until a message arrives, or why it does not arrive.
    private static func eta(
        _ flight: Flight, _ progress: FlightProgress, fate: LossReason?, hasTime: Bool,
        _ l10n: Localizer
    ) -> String {
        if flight.isHeld { return l10n.say("network.held") }
        if flight.isWaiting || flight.isBehind { return l10n.say("network.waits") }
        if fate != nil { return l10n.say("network.lost") }
        return hasTime ? LinkFormatter(l10n).shortDuration(progress.left) : ""
    }

    /// What `mark` shows, in words, and why the message will be lost if `fate` is given.
    private static func remark(_ flight: Flight, fate: LossReason?, _ l10n: Localizer) -> String {
        var parts: [String] = []
        if let original = flight.original {
            parts.append(l10n.say("network.copyOf", "original" => original))
        }
        if flight.isDelayed { parts.append(l10n.say("network.delayed")) }
        if let fate {
            parts.append(
                l10n.say("network.lost2", "fate" => MessageFormatter(l10n).shortLossReason(fate)))
        }
        return l10n.typeset(parts.joined(separator: ", "))
    }
}

extension Flight {
    /// The color of the message's kind; it only repeats what the letters already say.
    var style: StyleRole {
        switch cargo {
        case .chunk, .reply: .messageSnapshot
        case .message:
            // A heartbeat's answer says neither yes nor no.
            message.kind.isResponse && message.kind != .heartbeatResponse
                ? message.reject ? .messageReplyNo : .messageReplyOK : message.kind.style
        }
    }
}

extension History {
    /// Whether the Messages pane has a row for this message.
    package func lists(message: Int) -> Bool {
        world.network.flight(message) != nil
            || LostMessage.recent(in: self).contains { $0.number == message }
    }
}
