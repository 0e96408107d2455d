import Localization
import Narrators
import RaftSim

/// Captions for a session that has none: playback's sentences about its most important events.
struct MainEventCaptions {
    private struct Moment {
        var main: MainEvent
        /// The last move at the event's instant before the next main event.
        var place: Place
        /// The index of the leg that leads there.
        var leg: Int
        var isViolation: Bool
    }

    /// A lesson has no more pages either.
    static let limit = 12

    private let script: ExportSource
    private var moments: [Moment] = []

    init(_ script: ExportSource, _ span: ExportSource.Span) {
        self.script = script
        var playhead = Playhead(script, span, reportsProgress: false)
        var pacer = Pacer(at: playhead.history)
        var isWithinEvent = false
        while let stop = playhead.next(skippingIdle: true) {
            if case .jump = stop {
                pacer = Pacer(at: playhead.history)
                isWithinEvent = false
            }
            guard case .move(let events) = stop else { continue }
            let isNew: Bool = pacer.follow(playhead.history)
            guard case .event(let main) = pacer.commentary else { continue }
            let time: VirtualTime? = playhead.history.events[events].first?.time
            isWithinEvent = isNew || isWithinEvent && time == main.event.time
            guard isWithinEvent else { continue }
            if !isNew { moments.removeLast() }
            moments.append(
                Moment(
                    main: main, place: playhead.history.place, leg: playhead.legIndex,
                    isViolation: playhead.history.world.verdict.isStopped))
        }
    }

    /// The captions in order, each with the index of the leg that leads to it.
    var captions: [(leg: Int, item: Narrated)] {
        var runner = SessionRunner(history: script.history)
        return chosen.compactMap { moment in
            runner.history?.switchBranch(to: moment.place.branch, moves: moment.place.moves)
            runner.history?.go(toMove: moment.place.moves, clock: moment.main.event.time)
            guard let history = runner.history else { return nil }
            let line = SessionLine(.narration(.say(sentence(about: moment.main, in: history))))
            guard runner.run(line).failure == nil else { return nil }
            return runner.narration.last.map { (moment.leg, $0) }
        }
    }

    /// The last event, which shows the outcome, and the most important others. If not all of equal
    /// importance fit, they are spread over the session.
    private var chosen: [Moment] {
        guard let last = moments.indices.last else { return [] }
        var indexes: [Int] = [last]
        for importance in Importance.allCases {
            let equals: [Int] = (0..<last).filter { Self.importance(of: moments[$0]) == importance }
            let count: Int = min(equals.count, Self.limit - indexes.count)
            indexes += (0..<count).map { equals[$0 * equals.count / count] }
        }
        return indexes.sorted().map { moments[$0] }
    }

    private static func importance(of moment: Moment) -> Importance {
        moment.isViolation ? .violation : Importance(of: moment.main)
    }

    private func sentence(about main: MainEvent, in history: History) -> String {
        let l10n = Localizer(of: history.world, catalog: script.catalog)
        let headline: Headline = CommentaryFormatter(l10n).headline(.event(main), in: history) {
            HeadlineFormatter(l10n).headline(of: history.world, history.events, tellsNext: false)
        }
        return l10n.say("export.eventCaption", "event" => headline.text)
    }
}
