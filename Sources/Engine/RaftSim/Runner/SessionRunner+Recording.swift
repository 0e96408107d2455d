/// The lines of a recording that have not been written out yet.
///
/// Lines are only appended, so the file can be written incrementally.
struct RecordingBuffer: Sendable {
    var lines: [String] = []
    /// The branch that a replay will be on at the next line.
    var branch: BranchID = 0
    /// The newest branch that the recording has created.
    var newest: BranchID = 0
    /// Where violations were recorded.
    var violated: [Place] = []
    /// Where the last digest was recorded.
    var checkedAt = Place(branch: 0, moves: 0)
    /// The size of the whole recording so far.
    var commandCount = 0
    var byteCount = 0

    /// - Parameter time: The time of the line, added as a comment for human readers.
    mutating func append(_ line: SessionLine, at time: VirtualTime? = nil) {
        let text = line.written + (time.map { "  # \($0)" } ?? "")
        lines.append(text)
        commandCount += 1
        byteCount += text.utf8.count + 1
    }
}

extension SessionRunner {
    /// Moves between two digests in a recording.
    private static let checkInterval = 512

    /// Starts recording, beginning with the cluster.
    /// - Parameters:
    ///   - isContinued: Whether an existing recording already contains the history so far.
    ///   - commands: The number of commands in that recording.
    ///   - bytes: Its size in bytes.
    public mutating func beginRecord(isContinued: Bool = false, commands: Int = 0, bytes: Int = 0) {
        var record = RecordingBuffer()
        (record.commandCount, record.byteCount) = (commands, bytes)
        if let history {
            record.branch = history.current
            record.newest = history.branches.map({ $0.id }).max() ?? 0
            record.checkedAt = history.place
            self.history?.remainingMoves = SessionLimits.recordedSteps - history.movesMade
        }
        self.record = record
        guard !isContinued else { return }
        self.record?.append(SessionLine(.header))
        recordCluster()
    }

    /// The comment that separates an opened script from what the user has added to it.
    package static let endOfOpenedScript = "# end of the opened script"

    package mutating func recordEndOfOpenedScript() {
        recordViolation()
        record?.lines.append(SessionRunner.endOfOpenedScript)
    }

    /// Whether the session is being recorded.
    public var isRecorded: Bool { record != nil }

    /// Returns the lines recorded since the last call, without newlines. A version line among them
    /// starts a new recording.
    public mutating func takeRecord() -> [String] {
        defer { record?.lines = [] }
        return record?.lines ?? []
    }

    /// Returns whether anything remains to be recorded, or to be fetched with `takeRecord`.
    /// - Parameter now: Whether the recording is ending.
    public func owesRecord(now: Bool) -> Bool {
        record?.lines.isEmpty == false || isViolationDue || isDigestDue || now
    }

    /// Records the step count and digest of the current branch. This happens every few hundred
    /// moves, or immediately if `now` is set.
    public mutating func noteProgress(now: Bool = false) {
        guard let history, record != nil else { return }
        recordViolation()
        guard isDigestDue || now else { return }
        recordCurrentBranch()
        recordTip(of: history.current)
    }

    private var isDigestDue: Bool {
        guard let history, let checked = record?.checkedAt else { return false }
        let start = history.current == checked.branch ? checked.moves : history.branch.forkMoves
        let passed = history.tipMoves - start
        // Also record the tip when the cursor has left it, so that what was seen there is kept.
        return passed >= SessionRunner.checkInterval || (passed > 0 && !history.isAtTip)
    }

    private var isViolationDue: Bool {
        guard let history, history.world.violation != nil, history.isAtTip else { return false }
        return record?.violated.contains(history.place) == false
    }

    /// Records `expect violation`, so that a replay continues past the violation.
    mutating func recordViolation() {
        guard let history, isViolationDue else { return }
        recordCurrentBranch()
        record?.violated.append(history.place)
        record?.append(
            SessionLine(moment: .step(history.world.steps), .narration(.expect(.violation))),
            at: history.world.now)
    }

    /// Records an input that was applied.
    mutating func recordCommand(_ command: Command, at moment: Moment, _ time: VirtualTime) {
        guard record != nil else { return }
        // If this input caused a violation, that is recorded later, after the input.
        recordCurrentBranch()
        record?.append(SessionLine(moment: moment, command), at: time)
    }

    /// Records narration as it was given.
    mutating func recordNarration(_ item: Narrated) {
        guard record != nil else { return }
        if case .check = item.narration { return }
        guard let history, let branch = history.branch(item.place.branch) else {
            record?.append(SessionLine(repeating: item))
            return
        }
        if item.place.branch == history.current {
            recordCurrentBranch()
        } else {
            recordSwitch(on: branch)
        }
        record?.append(SessionLine(repeating: item, on: branch))
    }

    /// Records an `unsay`; `step` refers to the cursor's branch.
    mutating func recordUnsay(_ text: String?, step: Int?) {
        guard record != nil else { return }
        if step != nil { recordCurrentBranch() }
        record?.append(SessionLine(moment: step.map { .step($0) }, .narration(.unsay(text))))
    }

    /// Records the cluster with its actual seed and all its options, so that the recording keeps
    /// its meaning when a default changes.
    mutating func recordCluster() {
        guard let setup = history?.world.setup else { return }
        record?.append(SessionLine(.cluster(ClusterPlan(setup).withAllOptionsExplicit)))
    }

    /// Records a branch command.
    mutating func recordCommand(_ command: BranchCommand) {
        guard record != nil else { return }
        switch command {
        case .branch:
            if let fork = history?.branch, let parent = fork.parent, hasNarrationAfter(fork) {
                // Force a digest here, or a replay would move that narration before the inputs.
                record?.checkedAt = Place(branch: parent, moves: 0)
            }
            recordCurrentBranch()
        // A switch is recorded only when something is done on that branch.
        case .switchBranch: break
        case .pruneBranch:
            // The recording must first leave the branch that is being pruned.
            recordCurrentBranch()
            record?.append(SessionLine(.branch(command)))
        // Recorded at once, before any line that uses the new name.
        case .renameBranch: record?.append(SessionLine(.branch(command)))
        }
    }

    /// Starts a branch after a move of the current one. Unlike the `branch` command, this never
    /// moves narration of the parent.
    package mutating func fork(afterMove move: Int) throws(Failure) {
        guard let parent = history?.branch, let name = history?.freeName() else { throw .noCluster }
        guard !forbidden.contains("branch") else { throw .forbidden("branch") }
        let step = parent.steps(atMove: move)
        let inputs = move - parent.moves(atStep: step, inputs: 0)
        recordViolation()
        recordCurrentBranch()
        do {
            try history?.branch(named: name, from: parent.name, atStep: step, inputs: inputs)
        } catch {
            throw .branch(error)
        }
        // Force a digest, which keeps a replay from moving that narration.
        record?.checkedAt = Place(branch: parent.id, moves: 0)
        recordCurrentBranch()
    }

    /// Whether the user added narration at a fork's step, after inputs that the fork leaves out.
    private func hasNarrationAfter(_ fork: Branch) -> Bool {
        narration.contains { item in
            item.line == 0 && item.place.branch == fork.parent && item.step == fork.forkStep
                && item.place.moves > fork.forkMoves
        }
    }

    /// Records a `switch` or `branch` line if the recording is not on the cursor's branch.
    mutating func recordCurrentBranch() {
        guard let history, let known = record, known.branch != history.current else { return }
        let branch = history.branch
        guard branch.id > known.newest, let parent = branch.parent.flatMap(history.branch) else {
            return recordSwitch(on: branch)
        }
        recordSwitch(on: parent)
        recordTip(of: parent.id)
        let inputs = branch.forkMoves - parent.moves(atStep: branch.forkStep, inputs: 0)
        let isAll = branch.forkMoves == parent.moves(atStep: branch.forkStep)
        self.history?.chargeJump(toMove: branch.forkMoves, on: parent, isFork: true)
        record?.append(
            SessionLine(
                .branch(
                    .branch(
                        branch.name, from: parent.name, at: branch.forkStep,
                        inputs: isAll ? nil : inputs))))
        record?.newest = branch.id
        record?.branch = branch.id
    }

    /// Switches the recording to a branch that it already has.
    private mutating func recordSwitch(on branch: Branch) {
        guard let here = record?.branch, here != branch.id else { return }
        recordTip(of: here)
        history?.chargeJump(toMove: branch.tip.moves, on: branch)
        record?.append(SessionLine(.branch(.switchBranch(branch.name))))
        record?.branch = branch.id
    }

    /// Records a digest at the tip of a branch, to show how far the branch has come.
    private mutating func recordTip(of id: BranchID) {
        guard let history, let branch = history.branch(id), let checked = record?.checkedAt,
            checked.branch != id || branch.tip.moves > checked.moves,
            branch.tip.moves > 0 || branch.tip.time > .start,
            let world = history.world(at: Place(branch: id, moves: branch.tip.moves))
        else { return }
        let moment = Moment.step(world.steps, later: world.now - world.lastStepAt)
        record?.append(SessionLine(moment: moment, .narration(.check(world.digest))), at: world.now)
        record?.checkedAt = Place(branch: id, moves: branch.tip.moves)
    }
}

extension History {
    /// The moment of the cursor, as a line names it.
    var moment: Moment { .step(world.steps, later: world.now - world.lastStepAt) }
}

extension Branch {
    /// The moment of a move, as a line names it. Between two inputs of a step, it counts inputs.
    package func moment(atMove move: Int) -> Moment {
        let step = steps(atMove: move)
        return moves(atStep: step) == move
            ? .step(step) : .amongInputs(step: step, inputs: move - moves(atStep: step, inputs: 0))
    }
}

/// Limits while recording: an action is refused if it would make the recording too big to load.
extension SessionRunner {
    /// Commands reserved for the lines that the recorder adds itself: branches and digests.
    private static let reservedCommands = SessionLimits.commands / 20
    private static let reservedBytes = SessionLimits.textBytes / 64

    /// - Throws: If the recording has reached one of its limits.
    func checkRecordingLimits(for line: SessionLine) throws(Failure) {
        guard let record else { return }
        let limit = SessionLimits.filler / (history?.world.nodes.count ?? 1)
        guard filler + line.fillerSize <= limit else {
            throw .recordingFull(.filler)
        }
        guard record.commandCount < SessionLimits.commands - SessionRunner.reservedCommands else {
            throw .recordingFull(.commands)
        }
        guard record.byteCount < SessionLimits.textBytes - SessionRunner.reservedBytes else {
            throw .recordingFull(.bytes)
        }
    }

    /// - Throws: If there is no room for an input, in the recording or for one more branch.
    func checkMoveLimits() throws(Failure) {
        guard record != nil, let history else { return }
        guard !history.isFull else { throw .recordingFull(.steps) }
        guard !history.isAtTip else { return }
        do throws(BranchError) {
            try history.checkRoom(forInputs: history.moves - history.stepCount)
        } catch {
            throw .branch(error)
        }
    }

    /// - Throws: If the clock has stopped because no further step fits into the recording.
    func checkSteps() throws(Failure) {
        guard record != nil, let history, history.isFull, history.isAtTip else { return }
        throw .recordingFull(.steps)
    }

    /// Advances toward a line's moment as running the line would, but in chunks, so that a long
    /// recording can report its progress.
    mutating func approach(_ line: SessionLine, _ progress: (Int) -> Void) {
        progress(history?.movesMade ?? 0)
        guard case .step(let count, _) = line.moment, !line.command.waitsForItsMoment else {
            return
        }
        if line.isRecorded { settleEngine() }
        while let history, history.isAtTip, history.stepCount + SessionRunner.stepsPerChunk < count
        {
            let next = history.stepCount + SessionRunner.stepsPerChunk
            guard (try? advanceToStep(to: next, later: .zero)) != nil, limitFailure == nil else {
                return
            }
            progress(self.history?.movesMade ?? 0)
        }
    }

    /// One chunk takes a fraction of a second.
    private static let stepsPerChunk = 8_192
}
