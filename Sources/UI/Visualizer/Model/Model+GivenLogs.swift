import Debugger
import Localization
import Narrators
import RaftSim
import RaftTrials

/// Starts from typed logs, and answers what can become of their entries.
extension Model {
    /// In a recording, this mark ends the history that leads to typed logs. It takes no step.
    package static let markOfGivenLogs = "logs"

    package var hasGivenLogs: Bool { givenLogs != nil }

    package static func placeOfGivenLogs(in narration: [Narrated]) -> Place? {
        let mark: Narrated? = narration.first { item in
            item.narration == .mark(markOfGivenLogs) && item.step == 0 && item.place.moves > 0
        }
        return mark?.place
    }

    package mutating func findGivenLogs(in narration: [Narrated]) {
        givenLogs = Self.placeOfGivenLogs(in: narration)
    }

    /// `:logs 1 1 4 | 1 1 | 1 2 2`. A refusal leaves the present cluster as it is.
    /// - Returns: the reason for a refusal.
    package mutating func start(fromLogs text: String) -> String? {
        var names: [String] = []
        var started: Model = self
        do throws(GivenLogs.Refusal) {
            let given = try GivenLogs(text)
            names = given.names
            let terms: [LedTerm] = try given.history()
            started.restart(try given.clusterPlan())
            started.runner = try given.play(terms, in: started.runner)
        } catch {
            hasRefusedLogs = true
            return GivenLogsFormatter(l10n, names: names).message(error)
        }
        self = started
        playback.isPlaying = false
        _ = runner.run(SessionLine(.narration(.mark(Self.markOfGivenLogs))))
        findGivenLogs(in: runner.narration)
        lessonState.scriptExtent = ScriptExtent(of: history)
        hasRefusedLogs = false
        clearNotice()
        synchronize()
        return nil
    }

    /// Whether the cursor is at typed logs. How they came about is then the user's question, so the
    /// screen doesn't tell.
    var isAtGivenLogs: Bool {
        guard let givenLogs, givenLogs.moves == history.moves else { return false }
        return history.isPast(givenLogs, of: history.branch)
    }

    var headlineOfGivenLogs: Headline {
        let keys: String = l10n.say(
            "logs.canOccurMore", "back" => l10n.key(.stepBack), "why" => l10n.key(.whyNot))
        // "These logs can occur" would seem to answer the question that was just refused.
        return Headline(
            hasRefusedLogs ? l10n.say("logs.stillEarlier") : l10n.say("logs.canOccur"),
            more: preferences.showsKeys ? keys : "")
    }

    /// Who can be the next leader, and which entries are safe.
    var pageOfNextLeaders: TextPage {
        let next: [String] = ElectionExplainer(l10n).nextLeaders(in: world)
        var page = TextPage(
            title: l10n.say("logs.whatCanFollow"), lines: next.prefix(1) + [""] + next.dropFirst())
        page.keepsLogsInView = true
        return withVerdicts(page)
    }

    /// Adds the verdicts after a page's first paragraph, if any entry is not committed.
    /// - Parameter index: the entry whose loss is offered, if it is open.
    func withVerdicts(_ page: TextPage, about index: LogIndex? = nil) -> TextPage {
        guard let outlook = EntryOutlook(world) else { return page }
        let runs: [EntryOutlook.Run] = outlook.runs
        guard !runs.isEmpty || isAtGivenLogs else { return page }
        let format = VerdictFormatter(l10n, in: world)
        var lines: [String] = format.lines(outlook)
        var judged: TextPage = page
        let open: [Position] = runs.filter { $0.verdict.isOpen }.flatMap { run in
            run.indexes.map { Position(index: $0, term: run.term) }
        }
        if let entry = open.first(where: { $0.index == index }) ?? open.first {
            judged.offer = .loss(of: entry)
            lines.append(format.offer(toLose: entry))
        }
        judged.lines.insert(
            contentsOf: lines, at: page.lines.firstIndex(of: "") ?? page.lines.count)
        return judged
    }

    /// Begins an entry's page with its verdict, unless it is committed.
    func withVerdict(on entry: Position, _ page: TextPage) -> TextPage {
        guard world.fate(of: entry) == .undecided,
            let verdict = EntryOutlook(world)?.verdict(on: entry)
        else { return page }
        let format = VerdictFormatter(l10n, in: world)
        var lines = [format.sentence(verdict, on: entry.index...entry.index, term: entry.term)]
        var judged: TextPage = page
        if verdict.isOpen {
            judged.offer = .loss(of: entry)
            lines.append(format.offer(toLose: entry))
        }
        judged.lines = lines + [""] + page.lines
        return judged
    }

    /// Plays on a new branch how an open entry is lost, and goes to the end of its first term.
    mutating func showLoss(of entry: Position) {
        do {
            let loss = try PlayedLoss(of: entry, in: player, l10n)
            playback.jumps.leave(history.exactPlace)
            runner = loss.runner
            lessonState.scriptExtent = ScriptExtent(
                lessonState.scriptExtent, adding: history.branch, after: loss.start.moves)
            lessonState.presentation?.pause()
            synchronize()
            travel(to: loss.stops.first ?? loss.start)
            player.addSearchStops(loss.stops)
            guard loss.stops.count > 1 else { return }
            showNotice(
                l10n.say(
                    "verdicts.onBranch",
                    "branch" => history.branch.name, "key" => l10n.key(.stepForward)))
        } catch {
            showNotice(error)
        }
    }
}
