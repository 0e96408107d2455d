import Localization
import Narrators
import RaftSim

/// What the history knows about one message up to the cursor: its contents, when it was sent, what
/// the user did to it, and what became of it.
package struct MessageHistory {
    package enum Missing: Error, Hashable {
        /// No message has this number at the end of the branch.
        case neverSent(count: Int)
        /// The message is sent only after the cursor.
        case sentLater(step: Int)
    }

    /// How a message's flight ended: in delivery or loss.
    struct End {
        let step: Int
        let time: VirtualTime
        /// The event that ended it.
        let event: Event
        /// The events it caused: the rest of its move, and the receiver's round of the ready loop.
        let consequences: [Event]
    }

    let number: Int
    let sentStep: Int
    let sentAt: VirtualTime
    /// Nil if its contents are no longer known.
    package let flight: Flight?
    /// The inputs that acted on the message, with their times.
    let inputs: [JournalEntry]
    /// Nil while the message is in flight.
    let end: End?
    /// The world just before the message was delivered or lost; the current one if it is in flight.
    /// If the message was lost as soon as it was sent, this world's clock can be before `sentAt`.
    @Shared var world: Simulation

    package init(of number: Int, in history: History) throws(Missing) {
        guard number > 0, let sent = history.move(of: .sent(message: number)) else {
            throw .neverSent(count: history.world.network.sentCount)
        }
        let sentStep = history.branch.steps(atMove: sent)
        guard sent <= history.moves else { throw .sentLater(step: sentStep) }
        self.number = number
        self.sentStep = sentStep
        let inputCount = history.moves - history.stepCount
        inputs = history.journal.prefix(inputCount).filter { $0.input.message == number }
        if let flight = history.world.network.flight(number) {
            self.flight = flight
            sentAt = flight.sentAt
            end = nil
            world = history.world
            return
        }
        var past = history
        past.go(toMove: sent)
        sentAt = past.world.now
        flight =
            past.world.network.flight(number)
            ?? past.world.endedFlights.first { $0.number == number }
            ?? past.world.network.droppedAtCut.first { $0.number == number }
        let last =
            history.firstMove(of: history.current, from: sent, limit: history.moves - sent) {
                world, _ in world.network.flight(number) == nil
            } ?? history.moves
        past.go(toMove: last - 1)
        world = past.world
        end = MessageHistory.end(of: number, withMove: last, upTo: history.moves, in: past)
    }

    /// - Parameter past: a history one move before the end.
    private static func end(
        of number: Int, withMove move: Int, upTo cursor: Int, in past: History
    ) -> End? {
        var past = past
        past.go(toMove: move)
        let events = past.events[past.lastMove]
        guard let index = events.firstIndex(where: { $0.kind.endsFlight(of: number) }) else {
            return nil
        }
        let event = events[index]
        let step = past.world.steps
        var effects = DeliveryEffects(at: event.node)
        if event.node != .none {
            effects.take(Array(events[(index + 1)...]), in: past.world)
            while effects.isOpen, past.moves < cursor {
                past.go(toMove: past.moves + 1)
                effects.take(Array(past.events[past.lastMove]), in: past.world)
            }
        }
        return End(step: step, time: event.time, event: event, consequences: effects.events)
    }
}

/// Collects the events that a delivery causes: how the receiver handles the message, at once or
/// after queueing it, and the round of the ready loop that follows.
private struct DeliveryEffects {
    let node: NodeID
    private(set) var events: [Event] = []
    /// Whether more events may follow.
    private(set) var isOpen = true
    /// Whether the message is queued until the current round of the ready loop ends.
    private var isQueued = false
    private var moves = 0

    /// The maximum number of moves to follow.
    private static let limit = 64

    init(at node: NodeID) { self.node = node }

    mutating func take(_ move: [Event], in world: borrowing Simulation) {
        moves += 1
        if moves == 1, let wait = move.first(where: { $0.kind.isQueueing && $0.node == node }) {
            events.append(wait)
            isQueued = true
        } else {
            for event in move where event.node == node && isOpen { take(event) }
        }
        let isIdle = world.node(node)?.simulatedPeer?.phase ?? .idle == .idle
        if moves >= DeliveryEffects.limit || (isIdle && !isQueued) { isOpen = false }
    }

    private mutating func take(_ event: Event) {
        switch event.kind {
        case .store(.stepped): isQueued = false
        case .store(.queued): return
        case .order(.crashed): isOpen = false
        case .loop(.advanced) where !isQueued: isOpen = false
        default: break
        }
        if !isQueued { events.append(event) }
    }
}

extension Event.Kind {
    fileprivate var isQueueing: Bool {
        if case .store(.queued) = self { true } else { false }
    }

    /// Whether this event is the delivery or loss of the given message.
    fileprivate func endsFlight(of message: Int) -> Bool {
        switch self {
        case .observed(.lostSight(message)), .network(.delivered(message, _, _)),
            .network(.lost(message, _, _, _, _)),
            .transfer(.chunkDelivered(message, _, _, _)),
            .transfer(.replyDelivered(message, _, _, _)):
            true
        default: false
        }
    }
}

extension Input {
    /// The number of the message that this input acts on.
    fileprivate var message: Int? {
        if case .message(let number, _) = self { number } else { nil }
    }
}

extension MessageHistory.Missing {
    /// Why a message cannot be shown.
    package func message(_ number: Int, _ l10n: Localizer) -> String {
        switch self {
        case .neverSent(let count):
            count == 0
                ? l10n.say("inspect.noMessageWasSent")
                : l10n.say("inspect.thereIsNoTo", count: count, "number" => number)
        case .sentLater(let step):
            l10n.say("inspect.isSentAtStep", "number" => number, "step" => step)
        }
    }
}
