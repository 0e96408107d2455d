import RaftSim

/// Runs commands, and inserts sentences between them that describe their effects.
package struct ScriptAnnotator {
    package private(set) var runner: SessionRunner
    /// Why a command failed.
    package private(set) var failure: SessionRunner.Failure?
    /// The same cluster without the bugs, run alongside until the two diverge.
    private var control: SessionRunner?
    /// Whether a sentence has pointed at a bug. What goes wrong after that is only a consequence.
    private var hasShownBug = false
    /// The node at which the events of the two clusters first differed.
    private var culprit: NodeID?
    private var context = StoryContext()
    private var cues: [Cue] = []
    /// The sentences of all commands, including asides, which are normally left out.
    private var parts: [StoryMoment.Part] = []
    private let l10n: Localizer

    private enum Cue {
        case command(Command, during: ClosedRange<VirtualTime>, breaksRule: Bool)
        case text(String)
        case heading(String)
        case pageTurn
    }

    /// Creates an annotator that reports every event.
    package init(_ runner: SessionRunner, l10n: Localizer) {
        self.runner = runner
        self.l10n = l10n
    }

    /// Creates an annotator for a story, which omits what does not affect the ending and points out
    /// bugs.
    /// - Parameter commands: all the commands that it will run.
    package init(
        _ runner: SessionRunner, l10n: Localizer, story commands: [Command], ending: Violation?
    ) {
        self.init(runner, l10n: l10n)
        control = runner
        context = StoryContext(story: commands, from: runner, ending: ending)
    }

    /// The sentences about the commands' effects, each with its claim.
    var sentences: [StoryMoment.Part] {
        (context.isStory ? StoryCondenser.condensed(parts, context, in: l10n) : parts).filter {
            !$0.isAside
        }
    }

    /// The commands with their sentences.
    package var lines: [Command] {
        let byCue = Dictionary(grouping: sentences, by: { $0.cue })
        var pages = StoryPaginator()
        for (index, cue) in cues.enumerated() {
            switch cue {
            case .command(let command, let span, let breaksRule):
                pages.write(command, during: span, byCue[index] ?? [], breaksRule: breaksRule)
            case .text(let text): pages.add(text)
            case .heading(let text): pages.heading = text
            case .pageTurn: pages.turnPage()
            }
        }
        pages.turnPage()
        return pages.lines
    }

    /// - Parameter isTold: false for a command that gets no sentences.
    package mutating func run(_ command: Command, isTold: Bool = true) {
        guard let before = runner.history?.world else { return }
        let outcome = runner.run(SessionLine(command))
        if case .invariantBroken = outcome.failure {} else { failure = failure ?? outcome.failure }
        guard let after = runner.history?.world else { return }
        if isTold, let access = before.access {
            let events = Array(runner.events(since: outcome))
            var moments = StoryNarrator(l10n, context: context, access).moments(
                events, before, after)
            compare(&moments, and: events, of: command, from: before, to: after, access)
            let order = StoryNarrator(l10n, context: context, access).part(
                ordering: command, in: before)
            for var part in [order].compactMap({ $0 }) + moments.flatMap({ $0.parts }) {
                part.cue = cues.count
                parts.append(part)
            }
        }
        context.noteLateMessages(by: command, in: before)
        let breaksRule = before.violation == nil && after.violation != nil
        cues.append(.command(command, during: before.now...after.now, breaksRule: breaksRule))
    }

    /// Points out where a bug first shows: in a node's actions, or else in its damaged state.
    private mutating func compare(
        _ moments: inout [StoryMoment], and events: [Event], of command: Command,
        from before: Simulation, to after: Simulation, _ access: SimulatorAccess
    ) {
        if case .breakRule = command { return }
        let same: Command =
            if case .runUntil = command { .run(after.now - before.now) } else { command }
        guard let start = control?.history?.world, let outcome = control?.run(SessionLine(same)),
            let other = control, let end = other.history?.world
        else { return }
        let difference = zip(events, other.events(since: outcome)).first { $0.kind != $1.kind }
        culprit = culprit ?? difference.map { $0.step <= $1.step ? $0.node : $1.node }
        var divergence: BugDivergence?
        // A difference in how many writes a crash loses is not worth reporting.
        if case .crash = command {
        } else {
            divergence = moments.divergence(
                from: StoryNarrator(l10n, context: context, access).moments(
                    other.events(since: outcome), start, end),
                stop: after.violation == nil ? .max : after.steps)
        }
        if !hasShownBug {
            let damage =
                after.steps > before.steps
                ? SilentEffectFinder(l10n: l10n, access: access).firstEffect(
                    in: before, beside: start, upToStep: after.steps)
                : SilentEffectFinder(l10n: l10n, access: access).firstEffect(in: after, beside: end)
            if let damage, damage.step < divergence?.step ?? .max {
                // The verdict that follows at once says the same.
                let isEnding =
                    after.violation != nil && damage.time == after.now && context.bug != nil
                moments.insert(
                    BugNarrator(l10n).blame(
                        context.bug, on: damage.node, adding: isEnding ? nil : damage.sentence),
                    behindStep: damage.step,
                    at: damage.time, of: damage.node)
                hasShownBug = true
            }
        }
        guard let divergence else { return }
        let actor = (divergence.extra ?? divergence.missing)?.node
        let remark = BugNarrator(l10n).remark(
            on: divergence, of: context.bug, culprit: actor == culprit ?? actor ? actor : nil)
        moments.show(divergence, hasShownBug ? nil : remark)
        (control, hasShownBug) = (nil, true)
    }

    package mutating func narrate(_ texts: [String]) { cues += texts.map(Cue.text) }

    /// Puts a heading before the next sentence.
    package mutating func begin(with heading: String) { cues.append(.heading(heading)) }

    package mutating func turnPage() { cues.append(.pageTurn) }

    /// If an invariant is violated, explains what is wrong on separate pages.
    package mutating func narrateVerdict() {
        guard let world = runner.history?.world, let violation = world.violation,
            let access = world.access
        else { return }
        var pages = VerdictNarrator(l10n: l10n, violation: violation, world: world, access: access)
            .pages(context)
        if !hasShownBug, let bug = context.bug {
            let node = violation.node == culprit ? culprit : nil
            let narrator = BugNarrator(l10n)
            pages.insert(
                [narrator.blame(bug, on: node, adding: narrator.text(bug, .instead))], at: 0)
        }
        for texts in pages {
            turnPage()
            narrate(texts)
        }
        turnPage()
    }
}
