import Localization
import Narrators
import RaftSim
import RaftTrials

/// Formats the progress and results of the two searches, on the screen and on the command line.
package struct SearchFormatter: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    package func reason(_ failure: LivenessFailure) -> String {
        switch failure {
        case .leaders(let count): say("fuzz.leaders", count: count)
        case .noneElectable: say("fuzz.noneElectable")
        case .staleLeader(let node): say("fuzz.staleLeader", "node" => node)
        case .openRequests(let count): say("fuzz.openRequests", count: count)
        case .clientsAsk: say("fuzz.clientsAsk")
        case .storm(let steps): say("fuzz.storm", "steps" => steps)
        case .logDiffers(let node, let other):
            say("fuzz.logDiffers", "node" => node, "other" => other)
        case .stateDiffers(let node, let other):
            say("fuzz.stateDiffers", "node" => node, "other" => other)
        case .notApplied(let node): say("fuzz.notApplied", "node" => node)
        case .notDeleted(let node): say("fuzz.notDeleted", "node" => node)
        case .tooLate: say("fuzz.tooLate")
        case .notHandedOver(let node): say("fuzz.notHandedOver", "node" => node)
        case .readWaits(let node): say("fuzz.readWaits", "node" => node)
        }
    }

    package func length(commands: Int, steps: Int) -> String {
        l10n.series([say("shorten.commands", count: commands), counted(steps: steps)])
    }

    package func progress(of shrinker: Shrinker) -> String {
        let (commands, steps) = shrinker.length
        return say("shorten.progress", "length" => length(commands: commands, steps: steps))
    }

    // MARK: Exploring

    package func progress(of explorer: Explorer) -> String {
        if let count = explorer.randomSteps { return say("explore.shortening", count: count) }
        return say(
            "explore.progress",
            "depth" => explorer.depth + 1, "states" => counted(states: explorer.states))
    }

    /// The answer: yes, no, or how far the search got.
    package func answer(of explorer: Explorer) -> String {
        if case .yes(let path) = explorer.answer {
            if !path.isShortest { return say("explore.yesAtRandom", count: path.steps.count) }
            return path.steps.isEmpty
                ? say("explore.already") : say("explore.yes", count: path.steps.count)
        }
        let bounds = explorer.bounds
        var limits = [
            counted(steps: explorer.answer == .no ? bounds.depth : explorer.depth),
            say("explore.timeouts", count: bounds.timeouts),
            say("explore.crashes", count: bounds.crashes),
        ]
        if bounds.proposals > 0 { limits.append(say("explore.proposals", count: bounds.proposals)) }
        return say(
            explorer.answer == .no ? "explore.no" : "explore.open",
            "bounds" => l10n.series(limits), "states" => counted(states: explorer.states))
    }

    /// What follows any answer but "yes": what to try next, and what the search did not cover.
    /// - Parameter spell: Writes a bound as the user would type it.
    package func remarks(
        on explorer: Explorer, in world: Simulation, spell: (SearchBounds.Name, Int) -> String
    ) -> [String] {
        var lines: [String] = []
        if explorer.answer != .no {
            let bounds = explorer.bounds
            if world.nodes.count > 3 { lines.append(say("explore.tryThreeNodes")) }
            // Without any timeout or proposal, the answer would often be a meaningless "no".
            let minimums: [(SearchBounds.Name, Int)] = [
                (.crashes, 0), (.proposals, 1), (.timeouts, 1),
            ]
            if let (name, _) = minimums.first(where: { bounds[$0] > $1 }) {
                lines.append(say("explore.tryTighter", "bound" => spell(name, bounds[name] - 1)))
            }
            let more = min(bounds.states * 10, SearchBounds.Name.states.range.upperBound)
            if explorer.isOutOfStates, more > bounds.states {
                lines.append(say("explore.tryMoreStates", "bound" => spell(.states, more)))
            }
            lines.append(say("explore.tryWhyNot", "key" => l10n.key(.whyNot)))
        }
        return lines
            + SearchLimitation.all(in: world, of: explorer).map {
                say(.member($0.rawValue, of: "explore"))
            }
    }

    /// Names the commands that an exercise forbids among `commands`; nil if there are none.
    package func forbidden(among commands: [Command], by runner: SessionRunner) -> String? {
        let used = runner.forbidden.filter { name in commands.contains { $0.name == name } }
        return used.isEmpty ? nil : say("explore.forbidden", "commands" => l10n.series(used))
    }

    /// Why a question is not a condition, or the condition that it probably means.
    package func message(_ error: ParseError, asked text: Substring) -> String {
        Condition(guessing: text).map {
            say("explore.didYouMean", "text" => String(text).trimmed, "condition" => $0)
        } ?? ParseErrorFormatter(l10n).message(error)
    }

    private func counted(steps: Int) -> String {
        say("explore.steps", count: steps, "number" => grouped(steps))
    }

    private func counted(states: Int) -> String {
        say("explore.states", count: states, "number" => grouped(states))
    }

    /// Formats a number with its digits in groups of three.
    private func grouped(_ count: Int) -> String {
        var digits = "\(count)"
        for index in stride(from: digits.count - 3, to: 0, by: -3) {
            digits.insert(
                contentsOf: say("explore.thousands"),
                at: digits.index(digits.startIndex, offsetBy: index))
        }
        return digits
    }

    /// Why this condition cannot be searched for in this world; nil if it can.
    package func objection(to condition: Condition, in world: Simulation) -> String? {
        do {
            _ = try SimulatorAccess(to: world)
        } catch {
            return ErrorFormatter(l10n).message(error)
        }
        return condition.stranger(in: world).map {
            say("explore.noSuchNode", "node" => $0, "last" => NodeID(world.nodes.count))
        }
    }

    package func range(of bound: SearchBounds.Name, as name: String) -> String {
        say(
            "explore.range",
            "name" => name, "low" => bound.range.lowerBound, "high" => bound.range.upperBound)
    }
}

extension Condition {
    /// Parses a script condition or `two leaders`. Error columns refer to the whole line.
    package init(asked part: Substring) throws(ParseError) {
        let isTwoLeaders = part.split { $0.isWhitespace } == ["two", "leaders"]
        self = isTwoLeaders ? .leaders(.greaterOrEqual, 2) : try SessionParser.condition(in: part)
    }

    /// The first node that the condition names but `world` does not have.
    package func stranger(in world: Simulation) -> NodeID? {
        references.lazy.compactMap { item -> NodeID? in
            switch item {
            case .node(let id), .range(_, let id): id
            default: nil
            }
        }.first { $0 != .none && world.node($0) == nil }
    }
}
