import AttachCore
import Localization
import Narrators
import RaftSim

/// A whole session, kept so that it can be run again on another build of the code.
struct SessionReplay {
    /// The session as the new code ran it, and whether a finding has ended some branch early.
    typealias Result = (runner: SessionRunner, verdict: [String], isCutShort: Bool)

    private let branches: [RecordedBranch]
    /// The branch whose finding the user has been working on, or else the one with the cursor.
    private let current: Int
    private let cursorBranch: BranchID
    private let cursorStep: Int
    private let narration: [Narrated]

    /// - Parameter opened: the branch on which the user has last been at a failure.
    init?(_ runner: SessionRunner, opened: BranchID?) {
        guard let history = runner.history else { return nil }
        let branches = history.branches.map { RecordedBranch($0, in: history) }
        let failing = branches.filter { $0.failingStep != nil }.map(\.id)
        let judged = ([history.current, opened ?? history.current] + failing).first(
            where: failing.contains)
        self.branches = branches
        current = branches.firstIndex { $0.id == judged ?? history.current } ?? 0
        cursorStep = branches[current].failingStep ?? history.stepCount
        cursorBranch = history.current
        narration = runner.narration.filter(\.narration.survivesReplay)
    }

    /// Runs every branch, and moves the cursor to the failure, or else to where it was.
    /// - Parameter arguments: what names the code on the command line of `attach`.
    func run(on driver: ClusterDriver, arguments: String, _ l10n: Localizer) throws(ClusterDriver
        .Failure) -> Result
    {
        var runner = try driver.newSession()
        var replayed: [RecordedBranch] = []
        for old in branches {
            var shared = 1
            if let offset = replayed.firstIndex(where: { $0.name == old.parent }) {
                let parent = replayed[offset]
                shared =
                    zip(old.entries, parent.entries).prefix {
                        $0.command == $1.command && $0.lastStep <= old.forkStep
                    }.count
                let step = shared > 0 ? parent.entries[shared - 1].lastStep : 0
                try runner.require(
                    .branch(.branch(old.name, from: parent.name, at: step, inputs: nil)))
            } else if old.name != History.firstName {
                try runner.require(.branch(.renameBranch(History.firstName, to: old.name)))
            }
            try driver.run(old.entries.dropFirst(shared).map(\.command), in: &runner)
            guard let history = runner.history else { throw .session(.noCluster) }
            let new = RecordedBranch(history.branch, in: history)
            for item in narration where item.place.branch == old.id {
                let moment = Moment.step(new.step(like: item.step, of: old))
                _ = runner.run(
                    SessionLine(moment: moment, repeating: item))
            }
            replayed.append(new)
        }
        // A fix doesn't count while any branch fails.
        let failing = replayed.indices.filter { replayed[$0].failingStep != nil }
        let shown = failing.contains(current) ? current : failing.first ?? current
        let (old, new) = (branches[shown], replayed[shown])
        try runner.require(.branch(.switchBranch(new.name)))
        let keepsCursor = shown == current && old.failingStep == nil
        let failure = keepsCursor ? nil : new.failingStep
        runner.history?.go(toStep: failure ?? new.step(like: cursorStep, of: old))
        let isCutShort = zip(branches, replayed).contains { $1.entries.count < $0.entries.count }
        var (lines, isGone) = verdict(on: new, after: old, l10n)
        if old.id != cursorBranch { lines.append(l10n.say("live.onBranch", "branch" => new.name)) }
        lines += otherFailures(in: replayed, than: new, l10n)
        if let sentence = departure(of: new, from: old, in: runner.history, l10n) {
            lines.append(sentence)
        }
        if isCutShort { lines.append(l10n.say("live.cutShort", "key" => l10n.key(.rebuild))) }
        if isGone { lines.append(l10n.say("live.fuzzAgain", "arguments" => arguments)) }
        return (runner, lines, isCutShort)
    }

    /// A sentence for each rule that is violated only on other branches than the shown one.
    private func otherFailures(
        in replayed: [RecordedBranch], than shown: RecordedBranch, _ l10n: Localizer
    ) -> [String] {
        var named = Set(shown.findings.map(\.name))
        return replayed.compactMap { branch in
            guard let failure = branch.lastFailure, named.insert(failure.name).inserted else {
                return nil
            }
            return l10n.say("live.failsToo", "branch" => branch.name, "finding" => failure.says)
        }
    }

    /// Says what became of a branch's finding.
    private func verdict(on new: RecordedBranch, after old: RecordedBranch, _ l10n: Localizer)
        -> (lines: [String], isGone: Bool)
    {
        let wanted = old.lastFailure ?? old.findings.last
        let known = Set(old.findings.map(\.name))
        let same = new.findings.last { $0.name == wanted?.name }
        let other = new.findings.last { !known.contains($0.name) && !$0.isDoubtful }
        // An earlier failure may remain, and hide what would have followed it.
        let candidates: [ObservedMisstep?] = [same, other, new.lastFailure]
        var named: Set<String> = []
        let found = candidates.compactMap(\.self).filter { named.insert($0.name).inserted }
        if found.isEmpty {
            let gone = wanted.map { l10n.say("live.gone", "finding" => $0.says) }
            return ([gone ?? l10n.say("live.noFinding")], gone != nil)
        }
        let lines = found.map { finding in
            branches.flatMap(\.findings).contains { $0.name == finding.name }
                ? l10n.say("live.stillThere", "finding" => finding.says)
                : l10n.say("live.newFinding", "finding" => finding.says)
        }
        return (lines, false)
    }

    /// Says where the new run differs from the old one. Finding no difference doesn't mean that
    /// there is none, because most of a node's fields are not compared.
    private func departure(
        of new: RecordedBranch, from old: RecordedBranch, in history: History?, _ l10n: Localizer
    ) -> String? {
        guard let found = new.departure(from: old), var history else { return nil }
        history.go(toStep: found.step)
        let time = l10n.time(history.world.now)
        switch new.entries[found.entry].command {
        // Playing adds such commands, which the user has never seen.
        case .start, .resume, .run(.step), .run(.tick(nil, _)):
            return l10n.say("live.departs", "time" => time)
        case .run(let command):
            return l10n.say("live.departsDuring", "time" => time, "command" => "\(command)")
        }
    }
}
