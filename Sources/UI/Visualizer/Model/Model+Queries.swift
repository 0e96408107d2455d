import Controls
import Debugger
import Localization
import Narrators
import RaftSim
import RaftTrials
import TerminalUI
import UIState

/// Runs queries, and the searches that they start.
extension Model {
    /// - Returns: false if the arguments are invalid.
    package mutating func run(_ query: Query, _ arguments: Query.Arguments) -> Bool {
        let (words, line) = arguments
        return switch query {
        case .goto: goTo(words, line)
        case .time: words.count == 1 && goToTime(words[0])
        case .back: goBack(words, line)
        case .breakpoint: toggleBreakpoint(words)
        case .retake: retake(words)
        case .move: moveCaption(containing: words)
        case .export: requestExport(String(line.after(words: 1)))
        case .branches: words.isEmpty && apply(valid: [.open(BranchTree(in: state))])
        case .marks: words.isEmpty && apply(valid: [.open(PageOverlay(player.marksPage(l10n)))])
        case .why: askWhy(words)
        case .can: explore(line)
        // A pasted table may have tabs and line breaks, but no space between words.
        case .logs: runLogs(String(line.after(words: 1)))
        case .shortest: runShortest(words)
        case .entry: apply(valid: Inspector(state: state).open(entryNamed: words))
        case .inspect: apply(valid: Inspector(state: state).open(named: words))
        case .present: present(words)
        case .tour: runTour(words)
        case .layout: layOut(words)
        case .filter: runFilter(words)
        case .rules: runRules(words)
        case .theme: apply(valid: ThemePicker.choose(named: words, in: state))
        case .compare:
            words.count <= 2 && apply(valid: ComparisonOverlay.compare(named: words, in: state))
        case .lessons: runLessons(words)
        }
    }

    /// - Parameter effects: nil if the arguments are invalid.
    private mutating func apply(valid effects: [Effect]?) -> Bool {
        apply(effects ?? [])
        return effects != nil
    }

    private mutating func toggleBreakpoint(_ words: [String]) -> Bool {
        if source == nil { state.showError(l10n.say("live.notAttached")) }
        guard words.count <= 1 else { return false }
        source?.toggleBreakpoint(words.first, in: &self)
        return true
    }

    private mutating func runLogs(_ logs: String) -> Bool {
        guard !logs.allSatisfy({ $0.isWhitespace }) else { return false }
        let refusal: String? =
            world.isObserved ? l10n.say("logs.notSimulated") : start(fromLogs: logs)
        if let refusal { state.showError(refusal) }
        return true
    }

    /// `:retake`: starts a branch right before the last input. After a plain step back, the
    /// mistaken input would be replayed as soon as time moves on.
    mutating func retake(_ arguments: [String]) -> Bool {
        guard arguments.isEmpty else { return false }
        let branch = history.branch
        guard let last = branch.journal.last else {
            state.showError(l10n.say("notice.nothingToForget"))
            return true
        }
        let earlier = branch.journal.count { $0.step == last.step } - 1
        let name = history.unusedBranchName("take", from: 2)
        playback.isPlaying = false
        perform(.branch(.branch(name, from: branch.name, at: last.step, inputs: earlier)))
        guard history.current != branch.id else { return true }
        runner.history?.moveClock(to: last.time)
        let result = l10n.say("notice.forgotten", "branch" => branch.name)
        state.showNotice(
            result, of: l10n.nodeNames.displaying(last.input.line(changing: world.options)))
        return true
    }

    package mutating func rename(_ name: String, to new: String) {
        guard name != new, runOrShowError(.branch(.renameBranch(name, to: new))) else { return }
        state.showNotice(l10n.say("notice.renamed", "name" => name, "new" => new))
    }

    mutating func prune(_ name: String) {
        guard runOrShowError(.branch(.pruneBranch(name))) else { return }
        state.showNotice(l10n.say("notice.branchGone", "name" => name))
    }

    /// Shows help on a topic or a script keyword, or else searches help for the word.
    mutating func showHelp(about word: String) {
        if let topic = HelpTopic(rawValue: word) {
            let title = word.prefix(1).uppercased() + word.dropFirst()
            open(PageOverlay(TextPage(title: title, lines: topic.lines(glyphs, l10n))))
        } else if !help.explains(word, l10n),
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
        state.pin(choice)
        if choice != .panes, state.layout?.arrangement != choice {
            state.showNotice(
                self.l10n.say(
                    "screen.needsThisIsIt",
                    "arrangement" => choice.rawValue, "smallest" => choice.smallest, "size" => size)
            )
        }
        state.applyHallLayout()
        return true
    }

    /// `:rules`, and `:rules NAME`, which keeps only the cluster's size and seed.
    mutating func runRules(_ words: [String]) -> Bool {
        guard let name = words.first else {
            open(PageOverlay(RuleSetFormatter(l10n).page(running: world.ruleSet)))
            return true
        }
        guard words.count == 1, let rules = RuleSet(rawValue: name) else { return false }
        if let reason = state.backend.refusal(ofCommand: "rules", l10n) {
            state.showError(reason)
            return true
        }
        preferences.rules = rules
        let options = preferences.newClusterOptions.ofNewCluster(under: rules)
        restart(ClusterPlan(nodes: world.setup.nodeCount, seed: world.setup.seed, options: options))
        return true
    }

    mutating func runFilter(_ words: [String]) -> Bool {
        state.setFilter(to: words.joined(separator: " "))
        return true
    }

    /// `:shortest`, `:shortest BUG`.
    mutating func runShortest(_ arguments: [String]) -> Bool {
        guard arguments.count <= 1 else { return false }
        if let name = arguments.first ?? world.missteps.first?.violatedRule?.bugWithStory?.name {
            guard let script = Bug(name: name).flatMap(state.searches.storedStory) else {
                return false
            }
            open(story: script)
        } else if let shrinker = Shrinker(history) {
            state.searches.start(shrinker)
            playback.isPlaying = false
        } else {
            state.showError(l10n.say(world.source.phrases.nothingToShorten))
        }
        return true
    }

    /// `:can CONDITION [BOUND=N]…`.
    mutating func explore(_ line: String) -> Bool {
        do {
            let query = line.trimmed.after(words: 1)
            guard try state.searches.start(exploring: query, in: player, l10n) else { return false }
            playback.isPlaying = false
        } catch {
            state.showNotice(error)
        }
        return true
    }

    // MARK: A running search

    /// Advances the search for a few hundredths of a second, and shows its progress.
    package mutating func advanceSearch() {
        if !state.searches.isRunning, state.isCheckingCause { return advanceCauseCheck() }
        if let progress = state.searches.advance(l10n) {
            state.showNotice(progress)
        } else {
            endSearch()
        }
    }

    /// Ends the search and shows what it has found so far.
    mutating func endSearch() {
        switch state.searches.finish(in: player, l10n) {
        case .story(let script): open(story: script)
        case .notice(let notice): state.showNotice(notice)
        case .whatIf(let whatIf): adopt(whatIf)
        case .page(let page):
            state.clearNotice()
            open(PageOverlay(page))
        case .path(let session, let start, let stops, let answer):
            runner = session
            lessonState.presentation?.pause()
            synchronize()
            state.travel(to: start)
            player.addSearchStops(stops)
            let (branch, key) = (history.branch.name, l10n.key(.stepForward))
            state.showNotice(
                l10n.say("explore.onBranch", "answer" => answer, "branch" => branch, "key" => key))
        case nil: break
        }
        updateForecast()
    }

    private mutating func open(story text: String) {
        open(Lesson(name: "shortest", summary: "", text: { text }))
        if input.notice == nil {
            state.showNotice(l10n.say("shorten.opened", "key" => l10n.key(.nextStop)))
        }
    }
}
