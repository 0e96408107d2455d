import Debugger
import Localization
import Narrators
import RaftSim
import RaftTrials
import TerminalUI

/// Runs typed lines: script commands, queries and searches.
extension Model {
    /// Acts on what the user has entered at a prompt.
    mutating func accept(_ prompt: Prompt) {
        let text = prompt.enteredText
        switch prompt.kind {
        case .command:
            let isMistyped: Bool = acceptLines(text)
            if prompt.keepsTypo, isMistyped, input.prompt == nil {
                var kept: Prompt = prompt
                kept.isRejected = true
                open(kept)
            }
        case .search:
            input.search = text
            dispatch(.searchPrevious)
        case .propose(let node):
            guard !text.isEmpty else { return }
            let text: String = withPut(text)
            let line = propose(text, at: node)
            // Keep a mistyped command for correction.
            if line.script == nil { open(prompt) }
        case .edit(let entry): change(entry, to: text)
        case .node: break
        case .mark: setMark(text)
        case .filter: filter(by: l10n.nodeNames.resolving(text, as: .words))
        case .goToMark: if !text.isEmpty { goToMark(text) }
        case .rename(let name): rename(name, to: text)
        case .partition(let side):
            let rest = NodeSet(first: world.nodes.count).subtracting(side)
            guard !side.isEmpty, !rest.isEmpty else {
                return showError(l10n.say("notice.partitionNeedsBoth"))
            }
            perform(.partition([NodeSetReference(side), NodeSetReference(rest)]))
        }
        synchronize()
    }

    /// Reads `x=1`, as a log cell shows it, as `put x 1`.
    private func withPut(_ typed: String) -> String {
        let pair: Substring = typed.hasPrefix("put ") ? typed.after(words: 1) : typed[...]
        let parts: [String] = pair.split(separator: "=").map { String($0).trimmed }
        let isPair: Bool =
            parts.count == 2 && !parts.contains { $0.contains(" ") || $0.contains("\"") }
        return isPair && !world.isObserved ? "put \(parts[0]) \(parts[1])" : typed
    }

    /// Runs the lines of a paste in order. It stops at the first line that fails, and puts
    /// that line and the remaining ones back into the prompt.
    /// - Returns: whether a line was mistyped.
    @discardableResult
    mutating func acceptLines(_ text: String) -> Bool {
        let lines: [String] = Prompt.commands(in: text)
        var rest = lines[...]
        while let line = rest.first {
            let isMistyped: Bool = acceptCommand(line)
            guard !input.hasError else {
                if lines.count > 1 {
                    open(Prompt(.command, text: rest.joined(separator: "\n")))
                }
                return isMistyped
            }
            rest = rest.dropFirst()
            if hasQuit || input.overlay != nil || input.prompt != nil { break }
        }
        // If a line has opened a page, the others wait in the prompt while the user reads it.
        if !rest.isEmpty, !hasQuit, input.prompt == nil {
            open(Prompt(.command, text: rest.joined(separator: "\n")))
        }
        return false
    }

    /// Runs one typed line; extra leading colons are skipped, as in vi.
    /// - Returns: whether it has failed because it is wrong in itself, rather than just not
    ///   possible now.
    @discardableResult
    mutating func acceptCommand(_ typed: String) -> Bool {
        let text = String(typed.drop { $0 == ":" || $0 == " " })
        if !text.isEmpty { input.remember(text) }
        switch TypedLine(text, in: self) {
        case .blank: break
        case .step(let step): _ = goToStep(step)
        case .quit: hasQuit = true
        case .help(let subject): showHelp(about: subject)
        case .query(let query, let arguments):
            // A query's other errors are answers, such as that a node is still the leader.
            guard query.show?(&self, arguments) == false else { break }
            let example = l10n.nodeNames.displaying(query.example, as: .words)
            showNotice(
                l10n.say("notice.expectedUsage", "usage" => query.usage, "example" => example),
                of: text, isError: true)
            return !arguments.words.isEmpty
        case .command(let line):
            if text.hasPrefix("run") || text.hasPrefix("step") { playback.isPlaying = false }
            performTyped(line)
        case .guess(let guess):
            perform(guess)
            return input.hasError
        case .invalid(let line):
            performTyped(line)
            return input.hasError
        }
        return false
    }

    // MARK: Script commands

    func parse(_ text: String) -> ParsedLine {
        ParsedLine(parsing: text, isAttached: world.source.isAttached, isTyped: true)
    }

    /// Runs a line, and reports the result.
    /// - Parameter echo: what the notice calls the line.
    mutating func perform(_ line: ParsedLine, echo: String? = nil) {
        if let text = line.text, backend.perform(text, in: &self) { return }
        let (branch, parent) = (history.current, history.branch.name)
        let (options, requestCount) = (world.options, world.requests.count)
        let echo = echo ?? l10n.nodeNames.displaying(line.description)
        let delivery = OrderedDelivery(line.script, in: world)
        let (oldStop, origin) = (runner.stopCondition, history.moves)
        let selecting = MessageSelectionChange(by: line.script, in: self)
        var watch: ConditionWatch? = watch(during: line.script)
        guard let outcome = player.run(line, with: commands) else { return }
        moveOn(after: selecting)
        if options.pace != .manual, isClockStoppedAtTip, line.script?.name == "set" {
            startChoosing()
        }
        if world.requests.count > requestCount, case .propose = line.script {
            why.request = world.requests.count
        }
        applyOptions(changedFrom: options)
        // Playback would replace the headline before it is read.
        if isClockStoppedAtTip || history.moves > origin && world.handDelivery != nil {
            pause()
            selectedRow = nil
        }
        // Naming the speed that is already set undoes the speed keys.
        if case .set(let settings) = line.script, settings.contains(where: { $0.name == "speed" }) {
            playback.speed = world.options.speed
        }
        switch outcome {
        case .done(let line):
            let detail: String? =
                delivery?.sentence(l10n) ?? describeStop(line, replacing: oldStop, after: origin)
            confirm(line, text: echo, branchedFrom: history.current > branch ? parent : nil)
            if let detail { extendNotice(with: detail, after: echo) }
        case .advanced(let stop):
            pause()
            if let stop { show(stop) }
        case .newCluster(let plan): restart(typed: plan)
        case .refused(let reason): showNotice(reason, of: echo, isError: true)
        case .failed(let message):
            if case .runUntil? = line.script, isClockStoppedAtTip, !world.verdict.isStopped {
                showNotice(NoStop.nothingLeft)
            } else {
                showError(message)
            }
        }
        if let oldStop, history.moves > origin, watch?.fires(in: world) == true {
            show(history.stop(at: oldStop, since: origin))
        }
        backend.announce(in: &self)
        synchronize()
    }

    /// Runs a command, and reports the result.
    package mutating func perform(_ command: Command) {
        var echo: String?
        // A key's crash always loses the unsynced writes, so its echo need not say so.
        if case .crash(let node, keep: 0, _) = command {
            let target: String = l10n.nodeNames.displaying("\(node)", as: .words)
            echo = l10n.say("status.crash", "target" => target)
        }
        perform(ParsedLine(command), echo: echo)
    }

    /// Runs the command of a key or a menu item. If the user meant the leader rather than a
    /// particular node, the recording says `leader`.
    mutating func performAimed(_ command: Command) {
        let isChosenByRole = selectedNode == nil || selection.isLeaderChosen
        var aimed = command
        if let leader = world.leader, isChosenByRole || command.isMeantForLeader {
            aimed = command.aimed(atLeader: leader)
        }
        perform(ParsedLine(aimed), echo: l10n.nodeNames.displaying("\(command.withoutDefaults)"))
    }

    /// Proposes what the user typed. It stays text, because attached code takes any words.
    @discardableResult
    mutating func propose(_ typed: String, at node: NodeID) -> ParsedLine {
        let target: NodeReference = node == world.leader ? .leader : .node(node)
        let line = parse("propose \(target) \(typed)")
        perform(line, echo: "propose \(l10n.name(node)) \(typed)")
        return line
    }

    private mutating func restart(typed plan: ClusterPlan) {
        var plan = plan
        do {
            if !plan.namesRules, let rules = preferences.rules { try plan.adopt(rules) }
        } catch {
            return showError(ErrorFormatter(l10n).message(error))
        }
        plan.adopt(defaults: preferences.newClusterOptions.ofNewCluster(under: plan.options.rules))
        restart(plan)
    }

    /// Runs a command without confirming it, and returns whether it succeeded.
    mutating func runOrShowError(_ command: Command) -> Bool {
        guard let failure = runner.run(SessionLine(command)).failure else { return true }
        showError(ErrorFormatter(l10n).message(failure))
        return false
    }

    /// Adds to the confirmation of a line, which is just its echo unless it has started a branch.
    private mutating func extendNotice(with detail: String, after echo: String) {
        if let text = input.notice?.text, text != echo { return showNotice("\(text); \(detail)") }
        // A long detail takes several rows anyway, so cutting the echo for it would gain nothing.
        guard TextMetrics.width(detail, glyphs: glyphs) > size.width / 2 else {
            return showNotice(detail, of: echo)
        }
        let line: String = TextMetrics.truncated(echo, columns: size.width, glyphs: glyphs)
        input.show(Notice(line + ": " + l10n.typeset(detail)))
    }

    /// What `stop when` has replaced, or why `run until` has stopped if its line doesn't tell.
    /// - Parameter origin: the move count before the line ran.
    private func describeStop(_ line: SessionLine?, replacing old: Condition?, after origin: Int)
        -> String?
    {
        switch line?.command {
        case .stopWhen(let new):
            StopFormatter(l10n).confirmation(of: new, replacing: old, in: world)
        case .runUntil(let condition, _)
        where history.moves > origin
            && (condition.asksAboutMove || condition.alternatives.count > 1):
            StopFormatter(l10n).reason(history.stop(at: condition))
        default: nil
        }
    }

    /// Confirms what a line did. Most lines are just echoed.
    private mutating func confirm(_ line: SessionLine?, text: String, branchedFrom parent: String?)
    {
        switch (line?.command, world.leaderOfTimers, world.verdict) {
        case (.narration(.say(let narration)), _, _) where line?.moment == nil:
            showNotice(.echo(narration))
        case (.narration(.look(let target)), _, _) where line?.moment == nil:
            look(at: target)
            input.show(Notice(text))
        case (.run, _, _) where isClockStoppedAtTip, (.step, _, _) where isClockStoppedAtTip,
            (.timers, _, _) where isClockStoppedAtTip && parent == nil:
            showNotice(NoStop.nothingLeft)
        case (.timers, _, _) where world.options.timeouts == .manual && parent == nil:
            showNotice(l10n.say("manual.notice", "key" => l10n.key(.campaign)), of: text)
        case (.timers(.align), let leader?, _):
            let keys = (l10n.key(.fault), l10n.key(.alignTimers))
            showNotice(
                l10n.say(
                    "notice.noSplitVote", "leader" => leader, "crash" => keys.0, "align" => keys.1))
        case (.goOn, _, .overruled(let violation)):
            showNotice(l10n.say("notice.wentOn", "invariant" => l10n.name(violation.invariant)))
        case (.goOn, _, .found) where parent == nil: showNotice(l10n.say("live.wentOn"))
        case (.branch, _, _): input.show(Notice(text))
        default:
            let text =
                line.flatMap { PartialCompaction($0.command, in: world) }?.sentence(l10n) ?? text
            let isEvident: Bool =
                line?.moment == nil && line?.command.hasEvidentEffect == true
                || isChoosing && line?.command.isShownInList == true
            guard let parent else { return input.show(isEvident ? .echo(text) : Notice(text)) }
            // Acting in the past starts a branch that the user did not ask for, so say so.
            let branch = history.branch.name
            showNotice(
                l10n.say("notice.newBranch", "branch" => branch, "parent" => parent), of: text)
        }
    }

    // MARK: Queries

    /// `:retake`: starts a branch right before the last input. After a plain step back, the
    /// mistaken input would be replayed as soon as time moves on.
    mutating func retake(_ arguments: [String]) -> Bool {
        guard arguments.isEmpty else { return false }
        let branch = history.branch
        guard let last = branch.journal.last else {
            showError(l10n.say("notice.nothingToForget"))
            return true
        }
        let earlier = branch.journal.count { $0.step == last.step } - 1
        let name = history.unusedBranchName("take", from: 2)
        playback.isPlaying = false
        perform(.branch(.branch(name, from: branch.name, at: last.step, inputs: earlier)))
        guard history.current != branch.id else { return true }
        runner.history?.moveClock(to: last.time)
        let result = l10n.say("notice.forgotten", "branch" => branch.name)
        showNotice(result, of: l10n.nodeNames.displaying(last.input.line(changing: world.options)))
        return true
    }

    mutating func rename(_ name: String, to new: String) {
        guard name != new, runOrShowError(.branch(.renameBranch(name, to: new))) else { return }
        showNotice(l10n.say("notice.renamed", "name" => name, "new" => new))
    }

    mutating func prune(_ name: String) {
        guard runOrShowError(.branch(.pruneBranch(name))) else { return }
        showNotice(l10n.say("notice.branchGone", "name" => name))
    }

    /// Shows help on a topic or a script keyword, or else searches help for the word.
    private mutating func showHelp(about word: String) {
        if let topic = HelpTopic(rawValue: word) {
            let title = word.prefix(1).uppercased() + word.dropFirst()
            open(PageOverlay(TextPage(title: title, lines: topic.lines(glyphs, l10n))))
        } else if !preferences.helpExplains(word, l10n),
            let found = HelpFormatter(l10n).help(about: word)
        {
            let lines = found.split(separator: "\n", omittingEmptySubsequences: false)
            open(PageOverlay(TextPage(title: word, lines: lines.map(String.init))))
        } else {
            open(HelpOverlay(question: word))
        }
    }

    mutating func layOut(_ words: [String]) -> Bool {
        guard words.count == 1 else { return false }
        guard let choice = words[0] == "auto" ? .rows : Arrangement(rawValue: words[0]) else {
            return false
        }
        // The hall layout hides the forecast so that the class can guess; show it again.
        if preferences.layout == .hall, choice != .hall { playback.isForecastShown = true }
        pin(choice)
        if choice != .panes, layout?.arrangement != choice {
            showNotice(
                self.l10n.say(
                    "screen.needsThisIsIt",
                    "arrangement" => choice.rawValue, "smallest" => choice.smallest, "size" => size)
            )
        }
        applyHallLayout()
        return true
    }

    /// `:rules`, and `:rules NAME`, which keeps only the cluster's size and seed.
    mutating func runRules(_ words: [String]) -> Bool {
        guard let name = words.first else {
            open(PageOverlay(RuleSetFormatter(l10n).page(running: world.ruleSet)))
            return true
        }
        guard words.count == 1, let rules = RuleSet(rawValue: name) else { return false }
        if let reason = backend.refusal(ofCommand: "rules", l10n) {
            showError(reason)
            return true
        }
        preferences.rules = rules
        let options = preferences.newClusterOptions.ofNewCluster(under: rules)
        restart(ClusterPlan(nodes: world.setup.nodeCount, seed: world.setup.seed, options: options))
        return true
    }

    mutating func filter(_ words: [String]) -> Bool {
        filter(by: words.joined(separator: " "))
        return true
    }

    /// `:shortest`, `:shortest BUG`.
    mutating func runShortest(_ arguments: [String]) -> Bool {
        guard arguments.count <= 1 else { return false }
        if let name = arguments.first ?? world.missteps.first?.violatedRule?.bugWithStory?.name {
            guard let script = Bug(name: name).flatMap(searches.storedStory) else { return false }
            open(story: script)
        } else if let shrinker = Shrinker(history) {
            searches.start(shrinker)
            playback.isPlaying = false
        } else {
            showError(l10n.say(world.source.phrases.nothingToShorten))
        }
        return true
    }

    /// `:can CONDITION [BOUND=N]…`.
    mutating func explore(_ line: String) -> Bool {
        do {
            let query = line.trimmed.after(words: 1)
            guard try searches.start(exploring: query, in: player, l10n) else { return false }
            playback.isPlaying = false
        } catch {
            showNotice(error)
        }
        return true
    }

    // MARK: A running search

    package var isSearching: Bool { searches.isRunning || isCheckingCause }

    /// Advances the search for a few hundredths of a second, and shows its progress.
    package mutating func advanceSearch() {
        if !searches.isRunning, isCheckingCause { return advanceCauseCheck() }
        if let progress = searches.advance(l10n) { showNotice(progress) } else { endSearch() }
    }

    /// Ends the search and shows what it has found so far.
    mutating func endSearch() {
        switch searches.finish(in: player, l10n) {
        case .story(let script): open(story: script)
        case .notice(let notice): showNotice(notice)
        case .whatIf(let whatIf): adopt(whatIf)
        case .page(let page):
            clearNotice()
            open(PageOverlay(page))
        case .path(let session, let start, let stops, let answer):
            runner = session
            lessonState.presentation?.pause()
            synchronize()
            travel(to: start)
            player.addSearchStops(stops)
            let (branch, key) = (history.branch.name, l10n.key(.stepForward))
            showNotice(
                l10n.say("explore.onBranch", "answer" => answer, "branch" => branch, "key" => key))
        case nil: break
        }
        updateForecast()
    }

    private mutating func open(story text: String) {
        open(Lesson(name: "shortest", summary: "", text: { text }))
        if input.notice == nil {
            showNotice(l10n.say("shorten.opened", "key" => l10n.key(.nextStop)))
        }
    }
}

extension Command {
    /// Whether the headline or the picture shows what it has done.
    fileprivate var hasEvidentEffect: Bool {
        switch self {
        case .step, .run, .runUntil, .propose, .client, .read, .workload, .campaign, .transfer,
            .timers, .crash, .restart, .freeze, .thaw, .partition, .cut, .isolate, .heal, .rejoin,
            .beat, .message(_, .deliver), .campaigns:
            true
        default: false
        }
    }

    /// Whether the list of waiting messages shows what it has done.
    fileprivate var isShownInList: Bool {
        switch self {
        case .message(_, .drop), .message(_, .duplicate): true
        case .set(let settings): settings.allSatisfy { $0.name == OptionRow.pace.name }
        default: false
        }
    }

    /// Whether only a leader can serve it, so that the user means the role and not the node.
    fileprivate var isMeantForLeader: Bool {
        if case .transfer = self { return true }
        return kind.asksForEntry
    }
}
