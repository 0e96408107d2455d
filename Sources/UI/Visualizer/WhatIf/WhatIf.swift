import Narrators
import RaftSim

/// Builds a branch in which one action is removed, replaced or inserted, and all later actions and
/// narration happen again at their virtual times.
///
/// It works on a copy of the session and in short slices, so it can be canceled.
struct WhatIf: Sendable {
    /// Something to replay after a move of the original branch.
    private enum Cue {
        case action, end
        case narration(Narration)
    }

    /// The copy of the session, whose current branch is the new one.
    private(set) var model: Model
    /// What was changed, and then the actions that were skipped or went to another target.
    private(set) var notes: [String]
    private let source: History
    private var original: BranchReader
    /// When the new branch ends.
    private var end: VirtualTime
    private var cues: ArraySlice<(after: Int, cue: Cue)>

    /// The steps of one slice, which takes a few hundredths of a second.
    private static let slice = 4_096

    /// - Parameters:
    ///   - moves: the moves of the current branch to leave out; empty to insert after a move.
    ///   - time: when `line` is given; nil is right after the preceding move.
    /// - Throws: if there is no room for a branch, or if `line` has no effect.
    init(
        replacing moves: Range<Int>, with line: String?, at time: VirtualTime?, in session: Model,
        title: String
    ) throws(Notice) {
        let fork = moves.lowerBound - 1
        (source, original, notes) = (session.history, BranchReader(session.history.branch), [title])
        end = session.history.branch.tip.time
        var runner = session.runner
        do { try runner.fork(afterMove: fork) } catch {
            throw .error(ErrorFormatter(session.l10n).message(error))
        }
        model = Model(runner: runner, otherwise: ClusterSetup())
        (model.l10n, model.live) = (session.l10n, session.live)
        (model.playback.isForecastShown, model.size) = (false, Arrangement.large.smallest)
        let narration = session.narrationHere.filter { $0.place.moves > fork && $0.isReplayed }
        let actions = source.actionMoves.filter { $0 >= moves.upperBound }
        // The sort is stable, so narration stays before the action that followed it.
        cues =
            (narration.map { ($0.place.moves, .narration($0.narration)) }
            + actions.map { ($0 - 1, .action) } + [(source.tipMoves, .end)])
            .sorted { $0.0 < $1.0 }[...]
        guard let line else { return }
        if let time { model.runner.history?.moveClock(to: time) }
        if let problem = perform(line) { throw .error(problem) }
    }

    var isDone: Bool { cues.isEmpty }

    /// How much of the virtual time is replayed, in percent.
    var percentage: Int {
        100 * model.world.now.microseconds / max(1, original.branch.tip.time.microseconds)
    }

    mutating func advance() {
        var budget = WhatIf.slice
        while budget > 0, let (after, cue) = cues.first {
            let before = original.world(after: after)
            var (time, action) = (before.now, PastAction?.none)
            if case .action = cue { action = source.action(atMove: after + 1) }
            if case .end = cue { time = end }
            time = action?.time ?? time
            guard run(until: time, steps: before.steps(at: time), &budget) else { break }
            if let action { replay(action, givenIn: before, at: time) }
            if action != nil, model.world.now > end {
                // Attached code may take longer to time out. Leave it the time that followed.
                let done = original.world(after: after + 1).now.microseconds
                let rest = original.branch.tip.time.microseconds - done
                end = VirtualTime(microseconds: model.world.now.microseconds + rest)
            }
            if case .narration(let line) = cue {
                _ = model.runner.run(SessionLine(.narration(line)))
            }
            cues.removeFirst()
            budget -= 32
        }
        model.runner.noteProgress()
    }

    /// Takes the steps before `time`, and at most `steps` of those at that very instant.
    /// - Returns: false if the budget ran out first.
    private mutating func run(until time: VirtualTime, steps: Int, _ budget: inout Int) -> Bool {
        while budget > 0 {
            let end =
                model.world.steps(at: time) < steps
                ? time : VirtualTime(microseconds: time.microseconds - 1)
            if let live = model.live {
                guard live.extend(&model.runner, until: end) else { break }
                budget -= 64
            } else {
                guard let due = model.runner.history?.nextStepTime(), due <= end,
                    model.runner.history?.stepForward() == true
                else { break }
                budget -= 1
            }
        }
        guard budget > 0 else { return false }
        if !model.world.verdict.isStopped { model.runner.history?.moveClock(to: time) }
        return true
    }

    private mutating func replay(
        _ action: PastAction, givenIn old: Simulation, at time: VirtualTime
    ) {
        let (l10n, moves) = (model.l10n, model.history.moves)
        var (line, problem) = (action.line, String?.none)
        // Message numbers differ between branches, so find the message by its contents.
        if case .message(let number, let order)? = (try? SessionParser().parseLine(line))?.command {
            let twin = old.network.flight(number).flatMap(model.world.network.twin)
            line = "\(Command.message(twin ?? number, order))"
            if twin == nil { problem = l10n.say("whatIf.noMessage", ["line": line]) }
        }
        if let problem = problem ?? perform(line) {
            notes.append(l10n.say("whatIf.skipped", ["time": l10n.time(time), "problem": problem]))
        } else if let new = model.history.action(atMove: moves + 1), new.resolved != action.resolved
        {
            let (line, new) = (
                action.line.withoutDefaults.prefix(60), new.resolved.withoutDefaults.prefix(60)
            )
            notes.append(
                l10n.say("whatIf.redirected", ["time": l10n.time(time), "line": line, "new": new]))
        }
    }

    /// - Returns: why the line had no effect; nil if it had one.
    private mutating func perform(_ line: String) -> String? {
        let moves = model.history.moves
        model.clearNotice()
        model.perform(line)
        guard model.history.moves == moves else { return nil }
        // The advice after a semicolon is for someone who is typing.
        let reason = String(model.input.notice?.text.prefix { $0 != ";" } ?? "")
        return reason.hasPrefix(line.prefix(4)) ? reason : "\(line): \(reason)"
    }
}

extension Simulation {
    /// How many steps have been taken at an instant.
    fileprivate func steps(at time: VirtualTime) -> Int {
        lastStepAt == time ? simultaneousSteps : 0
    }
}

extension Network {
    /// The number of the message in flight that equals one of another branch; nil if there is none,
    /// or if several are equally good.
    fileprivate func twin(of old: Flight) -> Int? {
        let wanted = old.message
        let equal = flights.filter { flight in
            let new = flight.message
            return (new.kind, new.from, new.to) == (wanted.kind, wanted.from, wanted.to)
                && (new.term, new.position, new.reject) == (
                    wanted.term, wanted.position, wanted.reject
                )
                && new.entries == wanted.entries && flight.fields?.count == old.fields?.count
        }.map(\.number)
        return equal.contains(old.number)
            ? old.number : equal.count == 1 && old.isWholeMessage ? equal[0] : nil
    }
}

extension Narrated {
    /// Whether the line is presentation. Assertions and goals are about the original branch.
    fileprivate var isReplayed: Bool {
        switch narration {
        case .say, .mark, .ask, .wait, .look: true
        case .title, .teaches, .unsay, .goal, .forbid, .expect, .check: false
        }
    }
}
