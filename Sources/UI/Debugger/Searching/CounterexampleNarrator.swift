import Localization
import Narrators
import RaftSim
import RaftTrials

/// Turns what a search found into a narrated script.
package struct CounterexampleNarrator: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// Turns a counterexample into a script that opens like a lesson.
    package func script(of story: Counterexample) -> String {
        var runner = SessionRunner(limits: nil)
        _ = runner.run(SessionLine(.cluster(story.cluster)))
        let ending =
            if case .broken(let violation) = story.failure { violation } else { Violation?.none }
        // A search that was interrupted early leaves a long story, so only its end is narrated.
        let isReadable = story.commands.count <= 100 && story.steps <= 5_000
        let bugs = story.commands.injectedBugs
        var narrator = ScriptAnnotator(
            runner, l10n: l10n, story: isReadable ? story.commands : [], ending: ending)
        for text in BugNarrator(l10n).opening(with: bugs, under: story.cluster.options.rules) {
            narrator.narrate([text])
            narrator.turnPage()
        }
        narrator.narrate(setting(of: story.cluster))
        for command in story.commands {
            narrator.run(command, isTold: isReadable)
            if case .breakRule = command { narrator.turnPage() }
        }
        narrator.turnPage()
        narrator.narrateVerdict()
        if case .neverAtRest(let failure) = story.failure {
            narrator.run(.narration(.expect(story.ending)), isTold: false)
            narrator.narrate([say("tale.unrest", "reason" => failure.map(plainReason) ?? "")])
        }
        for text in BugNarrator(l10n).closing(with: bugs, after: ending) {
            narrator.turnPage()
            narrator.narrate([text])
        }
        let title =
            bugs.count == 1
            ? say("tale.titleBug", "name" => bugs[0].name)
            : ending.map { say("tale.title", "invariant" => l10n.name($0.invariant)) }
                ?? say("tale.titleUnrest")
        let length = SearchFormatter(l10n).length(
            commands: story.commands.count, steps: story.steps)
        let note = say(
            story.isDeterministic ? "shorten.certain" : "shorten.byChance",
            "length" => length, "weight" => story.cost)
        let head: [String] = [
            "\(Command.header)", "\(Narration.title(title))", "# " + note,
            "\(Command.cluster(story.cluster))",
        ]
        return (head + narrator.lines.map { $0.description }).joined(separator: "\n") + "\n"
    }

    /// Describes the cluster, and the options that a reader needs to know about.
    private func setting(of cluster: ClusterPlan) -> [String] {
        let options = cluster.options
        let outsiders = NodeSet(first: cluster.nodes).subtracting(cluster.configuration.members)
        var sentences = [say("tale.cluster", count: cluster.nodes)]
        sentences += cluster.learners.map { say("tale.isLearner", "node" => $0) }
        sentences += outsiders.map { say("tale.isOutside", "node" => $0) }
        let voters = cluster.configuration.voters
        if voters.count < cluster.nodes {
            sentences.append(
                say(
                    "tale.majority",
                    "count" => Quorum(of: Configuration(voters: voters)).needed,
                    "voters" => l10n.series(voters)))
        }
        if options.rules != .default {
            sentences.append(say(.member(options.rules.rawValue, of: "tale.rules")))
        }
        let names = [
            "noop", "checkquorum", "sticky", "resend", "writes", "entries", "inflight", "machine",
            "sessions", "reads",
        ]
        // Each sentence describes a departure from the default rules. No limit needs no mention.
        for row in names.compactMap(OptionRow.named) {
            let value = row.text(in: options)
            guard value != row.defaultText, value != "0" else { continue }
            sentences.append(
                say(.member(row.name, of: "tale.option"), count: Int(value), "value" => value))
        }
        return sentences
    }

    private func plainReason(_ failure: LivenessFailure) -> String {
        switch failure {
        case .leaders(0): say("tale.noLeader")
        case .notDeleted(let node): say("tale.notDeleted", "node" => node)
        default: SearchFormatter(l10n).reason(failure)
        }
    }

    /// Replays a path to the condition as ordinary commands, with a sentence for each step.
    /// - Throws: the reason why the replay did not reach the condition.
    package func commands(
        of path: Explorer.Path, to condition: Condition, from runner: SessionRunner
    )
        throws(SessionRunner.Failure) -> [Command]
    {
        var runner = runner
        // The search's commands stand for things that happen by themselves, such as timeouts.
        runner.forbidden = []
        var narrator = ScriptAnnotator(runner, l10n: l10n)
        // `sent` counts from the last mark.
        for command in [.narration(.mark("can"))] + path.preparation {
            narrator.run(command, isTold: false)
        }
        for (index, step) in path.steps.enumerated() {
            narrator.begin(
                with: say("explore.step", "number" => index + 1, "all" => path.steps.count))
            for command in step { narrator.run(command) }
            narrator.turnPage()
        }
        narrator.narrateVerdict()
        let end = Command.narration(.expect(condition))
        if !narrator.lines.contains(end) { narrator.run(end, isTold: false) }
        if let failure = narrator.failure { throw failure }
        return narrator.lines
    }
}
