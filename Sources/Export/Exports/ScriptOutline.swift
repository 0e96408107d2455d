import Visualizer
import RaftSim
import Narrators

/// Everything that happened in a part of a script, in order, for exports that are read instead of
/// watched.
struct ScriptOutline {
    /// A line of narration, a command, a jump or a skip, with the point at which it occurs.
    struct Item {
        enum Content {
            case narration(Narrated)
            case page(ScriptPage)
            /// A command, as a line of script.
            case command(String)
            case jump(branch: String)
            case skip(steps: Int, Duration)
        }

        let content: Content
        /// How many events there were before it.
        let event: Int
        let step: Int
        /// The role of each node at that moment.
        let roles: [Role?]
        /// The finding that has stopped attached code by then.
        let finding: String?
    }

    /// What the observer receives, in order, while the timeline is built.
    enum Update {
        case start(Simulation)
        case item(Item, Simulation)
        /// A move: the simulation after it, its events, and the event rows that it started.
        case move(Simulation, events: Range<Int>, rows: Range<Int>)
    }

    let l10n: Localizer
    /// How many nodes existed at any point in the part.
    private(set) var nodeCount: Int
    /// The events since the start of the span, numbered consecutively across jumps.
    private(set) var events = Window<Event>()
    private(set) var items: [Item] = []
    private(set) var eventList = EventList()
    /// A message in flight.
    struct SentMessage {
        /// Its label in a ladder diagram; nil if its name says enough.
        let contents: String?
        let term: Term
        /// Its label in the article's picture; nil if it carries no news.
        let label: PageMessageLabel?
        let departure: Departure
        let kind: CargoKind
        let isRefusal: Bool

        init(_ flight: Flight, _ departure: Departure, _ l10n: Localizer) {
            label = PageMessageLabeler(l10n).label(of: flight)
            contents = flight.fields == nil ? label?.text : MessageFormatter(l10n).contents(flight)
            term = flight.message.term
            kind = flight.kind
            isRefusal = flight.message.reject
            self.departure = departure
        }
    }

    enum Departure {
        /// The message was sent with the event at this index.
        case event(Int)
        /// The message was sent before the jump with this number, counted from 0.
        case jump(Int)
    }

    /// Messages that arrive or get lost, keyed by the index of that event.
    private(set) var arrivals: [Int: SentMessage] = [:]
    /// Sent messages, keyed by message number. Different branches reuse the same numbers.
    private var departures: [Int: SentMessage] = [:]
    private var jumpCount = 0
    /// The messages in flight when the part begins.
    let firstFlights: [Flight]
    /// The messages other than heartbeats that are still in flight when the part ends.
    private(set) var undelivered = 0
    /// Roles when the part begins.
    let firstRoles: [Role?]
    /// The position in the history that has been reached so far.
    private(set) var place: Place

    /// - Parameter observe: called at the start, and then for each item and move.
    init(
        _ script: ExportSource, _ span: ExportSource.Span, skippingIdle: Bool = true,
        observe: (Update, ScriptOutline) -> Void = { _, _ in }
    ) {
        var playhead = Playhead(script, span)
        let world = playhead.history.world
        l10n = Localizer(of: world, catalog: script.catalog)
        nodeCount = world.nodes.count
        firstRoles = world.nodes.map { $0.isUp ? NodeState($0).role ?? .follower : nil }
        place = span.start
        firstFlights = Array(world.network.flights)
        observe(.start(world), self)
        while let stop = playhead.next(skippingIdle: skippingIdle) {
            let world = playhead.history.world
            place = playhead.history.place
            nodeCount = max(nodeCount, world.nodes.count)
            switch stop {
            case .switchBranch: break
            case .item(let item): add(.narration(item), world, observe)
            case .page(let page): add(.page(page), world, observe)
            case .input(let input): add(.command(input.readable(l10n)), world, observe)
            case .skip(let steps, let time): add(.skip(steps: steps, time), world, observe)
            case .jump:
                departures = [:]
                for flight in world.network.flights {
                    departures[flight.number] = SentMessage(flight, .jump(jumpCount), l10n)
                }
                jumpCount += 1
                add(.jump(branch: playhead.history.branch.name), world, observe)
            case .move(let new):
                let (start, row) = (events.endIndex, eventList.rows.endIndex)
                for event in playhead.history.events[new] { add(event, world) }
                eventList.follow(events, of: playhead.history)
                let rows = row..<eventList.rows.endIndex
                observe(.move(world, events: start..<events.endIndex, rows: rows), self)
            }
        }
        undelivered = playhead.history.world.network.flights.count { !$0.message.isHeartbeat }
    }

    private mutating func add(
        _ content: Item.Content, _ world: Simulation, _ observe: (Update, ScriptOutline) -> Void
    ) {
        let item = Item(
            content: content, event: events.endIndex, step: world.steps,
            roles: world.nodes.map { $0.isUp ? NodeState($0).role ?? .follower : nil },
            finding: world.stoppingFinding?.says)
        items.append(item)
        observe(.item(item, world), self)
    }

    private mutating func add(_ event: Event, _ world: Simulation) {
        if let message = EventRowViewModel.Arrow(event, l10n)?.message {
            arrivals[events.endIndex] = departures[message]
        }
        if let message = event.sentMessage, let flight = world.network.flight(message) {
            departures[message] = SentMessage(flight, .event(events.endIndex), l10n)
        }
        events.append(event)
    }
}

extension Event {
    /// The number of the message that this event sends, if any.
    var sentMessage: Int? {
        switch kind {
        case .network(.sent(let message, _, _)): message
        case .transfer(.chunkSent(let message, _, _, _)): message
        case .transfer(.replySent(let message, _, _, _)): message
        default: nil
        }
    }
}
