import RaftCore
import RaftStore

extension Simulation {
    /// When the next step is due; nil if nothing will happen by itself.
    public mutating func nextStepTime() -> VirtualTime? {
        if isObserved { return nextObservation }
        return violation == nil && !isClockStopped && hasNext() ? queue.first?.time : nil
    }

    /// Takes one step: handles the earliest scheduled event.
    /// - Parameter trace: what happened is appended here.
    /// - Returns: false if nothing is due, or an invariant is violated.
    @discardableResult
    public mutating func step(into trace: inout [Event]) -> Bool {
        if isObserved { return observe(into: &trace) }
        guard violation == nil, !isClockStopped else { return false }
        guard hasNext(), let next = queue.removeFirst() else { return false }
        isNextKnown = false
        if !network.droppedAtCut.isEmpty { network.droppedAtCut = [] }
        now = max(now, next.time)
        lastStepAt = now
        steps += 1
        handle(next, into: &trace)
        if !openElections.isEmpty { reportSplitVotes(into: &trace) }
        discardObsoleteEvents()
        return true
    }

    @inline(__always)
    mutating func handle(_ next: ScheduledEvent, into trace: inout [Event]) {
        cause = next.cause
        switch next.kind {
        case .timer(let server, _): fireTimer(of: server, into: &trace)
        case .phase(let server, _): endPhase(of: server, into: &trace)
        case .flight(let slot, _, _): land(slot: slot, into: &trace)
        case .regionTask(let server, _):
            catchUp(server)
            endRegionTask(of: server, into: &trace)
            settle(server, into: &trace)
        case .deletion(let server, _):
            catchUp(server)
            finishDeletion(of: server, into: &trace)
            settle(server, into: &trace)
        case .write(let server, _): completeWrite(of: server, into: &trace)
        case .gcTick(let server, _): fireGCTick(of: server, into: &trace)
        case .files(let server, _): collectFiles(of: server, into: &trace)
        case .transferWait(let server, let transfer, _):
            endTransferWait(of: transfer, at: server, into: &trace)
        case .request(let number): landRequest(number, into: &trace)
        case .answer(let number): landAnswer(to: number, into: &trace)
        case .client(let clientIndex, _): fireClientTimer(clientIndex, into: &trace)
        }
        settleReports(into: &trace)
    }

    /// Advances the clock to `time`, taking all steps that are due by then.
    /// - Returns: false if an invariant was violated.
    @discardableResult
    public mutating func advance(to time: VirtualTime, into trace: inout [Event]) -> Bool {
        while let due = nextStepTime(), due <= time { step(into: &trace) }
        guard violation == nil else { return false }
        moveClock(to: time)
        return true
    }

    /// Moves the clock toward `time` without taking a step, stopping at the next step that is due.
    mutating func moveClock(to time: VirtualTime) {
        guard time > now, !isClockStopped else { return }
        if let due = nextStepTime(), due < time { now = max(now, due) } else { now = time }
    }

    /// Whether a valid scheduled event is left. Obsolete ones at the front of the queue are
    /// discarded.
    private mutating func hasNext() -> Bool {
        while !isNextKnown, let next = queue.first {
            isNextKnown = isValid(next)
            if !isNextKnown { queue.removeFirst() }
        }
        return isNextKnown
    }

    /// Discards obsolete scheduled events right away. If that were left to the next lookup, a
    /// replay would differ from a session without that lookup.
    mutating func discardObsoleteEvents() {
        guard !engine.mistakes.contains(.lookingCounts) else { return }
        _ = hasNext()
    }

    mutating func isValid(_ event: ScheduledEvent) -> Bool {
        switch event.kind {
        case .timer(let server, let number):
            guard nodes[server].timerGeneration == number else { return false }
            nodes[server].timerScheduledAt = nil
            guard let due = timerDue(of: server) else { return false }
            guard due > event.time else {
                nodes[server].timerScheduledAt = due
                return true
            }
            scheduleTimer(of: server)
            return false
        case .phase(let server, let number):
            guard nodes[server].phaseGeneration == number, nodes[server].isUp else { return false }
            if nodes[server].isFrozen { nodes[server].isPhaseOverdue = true }
            return !nodes[server].isFrozen
        case .flight(let slot, let message, let number):
            return network.isDue(slot: slot, message: message, appointment: number)
        case .regionTask(let server, let number):
            return nodes[server].isRunning && nodes[server].workerEvents.region == number
        case .deletion(let server, let number):
            return nodes[server].isRunning && nodes[server].workerEvents.deletion == number
                && nodes[server].peer.logGC.current != nil
        case .write(let server, let number):
            return nodes[server].isRunning && nodes[server].workerEvents.write == number
        case .gcTick(let server, let number):
            return nodes[server].isRunning && nodes[server].workerEvents.gcTick == number
        case .files(let server, let number):
            return nodes[server].isRunning && nodes[server].workerEvents.files == number
                && keepsFileCollection(of: server, at: event.time)
        case .transferWait(let server, let transfer, let number):
            return nodes[server].isRunning
                && nodes[server].peer.isWaiting(transfer, number: number)
        case .request, .answer: return true
        case .client(let clientIndex, let number):
            return clients[clientIndex].timerGeneration == number
        }
    }

    // MARK: Clocks

    /// When the node's next timer fires.
    @inline(__always)
    private func timerDue(of server: Int) -> VirtualTime? {
        guard isTimed, nodes[server].isRunning, !nodes[server].peer.holdsTicks else {
            return nil
        }
        let ticks = nodes[server].peer.raft.ticksUntilAction
        guard ticks < .max else { return nil }
        return nodes[server].tickAnchor
            + Duration(microseconds: Int64(ticks) * tickLength(of: server))
    }

    mutating func scheduleTimer(of server: Int) {
        guard let due = timerDue(of: server) else { return }
        if let scheduled = nodes[server].timerScheduledAt, scheduled <= due { return }
        nodes[server].timerGeneration += 1
        nodes[server].timerScheduledAt = due
        schedule(.timer(node: server, number: nodes[server].timerGeneration), at: due)
    }

    /// Gives a node the ticks that have passed since it was last updated. The tick that fires a
    /// timer is left out: it has its own scheduled event.
    mutating func catchUp(_ server: Int) {
        guard isTimed, nodes[server].isRunning else { return }
        let passed = now.microseconds - nodes[server].tickAnchor.microseconds
        let tick = tickLength(of: server)
        guard passed >= tick else { return }
        // Ticks that the peer holds back cannot fire a timer yet.
        let isQuiet = nodes[server].peer.holdsTicks
        let limit = isQuiet ? .max : nodes[server].peer.raft.ticksUntilAction - 1
        let count = min(Int(clamping: passed / tick), limit)
        guard count > 0 else { return }
        let kept =
            isQuiet && engine.limitsQueuedTicks
            ? min(count, nodes[server].peer.roomForTicks) : count
        checker.ticked(kept, at: server)
        nodes[server].peer.tick(kept)
        nodes[server].tickAnchor.microseconds += Int64(count) * tick
    }

    private mutating func fireTimer(of server: Int, into trace: inout [Event]) {
        let count = nodes[server].peer.raft.ticksUntilAction
        nodes[server].timerScheduledAt = nil
        nodes[server].tickAnchor.microseconds += Int64(count) * tickLength(of: server)
        recordTimer(of: server, after: count, into: &trace)
        let first = trace.endIndex
        let isLeading = nodes[server].peer.raft.role == .leader
        checker.ticked(count, at: server)
        nodes[server].peer.tick(count)
        drainFacts(of: server, into: &trace)
        blameSilence(at: server, since: first, in: &trace)
        if isLeading, nodes[server].peer.raft.role != .leader, violation == nil {
            stop(checker.steppedDown(server, in: nodes), into: &trace)
        }
        settle(server, into: &trace)
    }

    // MARK: The ready loop

    /// Follows up after a node has handled something: collects its facts, runs its ready loop and
    /// workers, checks the invariants, delivers its answers and schedules its timers.
    mutating func settle(_ server: Int, into trace: inout [Event]) {
        drainFacts(of: server, into: &trace)
        // A write in progress keeps its duration, even if the disk has since been made instant.
        if isDiskInstant(of: server), nodes[server].peer.phase == .idle {
            runUntilIdle(server, into: &trace)
        } else {
            if beginReady(of: server, into: &trace) { schedulePhase(of: server) }
            runWorkers(server, into: &trace)
        }
        finishStep(server, into: &trace)
    }

    /// Starts the workers. If the disk was made instant during a round, their tasks end at once,
    /// and any work that this unblocks starts too.
    private mutating func runWorkers(_ server: Int, into trace: inout [Event]) {
        let endsUnseen = engine.mistakes.contains(.instantEndsUnseen)
        while startWorkers(of: server, into: &trace), !endsUnseen {
            if nodes[server].peer.phase == .idle { return runUntilIdle(server, into: &trace) }
        }
    }

    private mutating func finishStep(_ server: Int, into trace: inout [Event]) {
        if keepsRecords { noteOutline(of: server, in: &trace) }
        // The checker must learn what is committed before it sees the answers.
        check(server, into: &trace)
        nodes[server].peer.noteRole()
        let role = nodes[server].peer.raft.role
        if role == .candidate || (role == .leader && !openElections.isEmpty) {
            recordElection(server)
        }
        settleAnswers(of: server, into: &trace)
        if keepsRecords, !stages.unawaited.pending.isEmpty { noteUnawaitedEntries(at: server) }
        if nodes[server].peer.raft.failure != nil { return end(server, into: &trace) }
        scheduleTimer(of: server)
        scheduleGCTick(of: server)
        scheduleFileCollection(of: server)
    }

    private mutating func runUntilIdle(_ server: Int, into trace: inout [Event]) {
        var isMoving = true
        while isMoving, !nodes[server].isStalled {
            isMoving = false
            while nodes[server].peer.phase != .idle || beginReady(of: server, into: &trace) {
                guard finishPhase(of: server, into: &trace) else { return }
                isMoving = true
            }
            if startWorkers(of: server, into: &trace) { isMoving = true }
        }
    }

    /// Starts the next round of an idle ready loop, after stepping the Raft module with what was
    /// queued.
    private mutating func beginReady(of server: Int, into trace: inout [Event]) -> Bool {
        guard nodes[server].peer.phase == .idle, hasRoomForReady(server, into: &trace) else {
            return false
        }
        nodes[server].peer.answerIfDeposed()
        proposeCompactionIfDue(at: server, into: &trace)
        let waiting = nodes[server].peer.queue.count
        let hasWaited = waiting > 0 || nodes[server].peer.hasWaitingTicks
        if waiting > 0 { record(.stepped(count: waiting), at: nodes[server].id, into: &trace) }
        if hasWaited { attend(server) }
        while !nodes[server].peer.drainQueue() {
            drainFacts(of: server, into: &trace)
            recordTimer(of: server, after: 1, into: &trace)
            let first = trace.endIndex
            nodes[server].peer.ringTimer()
            drainFacts(of: server, into: &trace)
            blameSilence(at: server, since: first, in: &trace)
        }
        // Sent messages may have added events since the peer was told which event it is handling.
        if !hasWaited { nodes[server].peer.resume(after: eventCount) }
        var hasBegun = false
        if !nodes[server].peer.raft.isKnownIdle {
            exchangeResults(with: server)
            hasBegun = nodes[server].peer.startReady()
            exchangeResults(with: server)
        }
        if hasWaited || hasBegun { drainFacts(of: server, into: &trace) }
        if hasBegun, nodes[server].peer.hasReads { settleReads(of: server, into: &trace) }
        if hasBegun, nodes[server].peer.phase == .install {
            recordLoadInLoop(of: server, into: &trace)
        }
        return hasBegun
    }

    mutating func endPhase(of server: Int, into trace: inout [Event]) {
        catchUp(server)
        guard finishPhase(of: server, into: &trace) else { return }
        if nodes[server].peer.phase != .idle || beginReady(of: server, into: &trace) {
            schedulePhase(of: server)
        }
        runWorkers(server, into: &trace)
        finishStep(server, into: &trace)
    }

    mutating func schedulePhase(of server: Int) {
        var end = now
        if nodes[server].peer.isWaitingForDisk { end = end + draw(diskLatency(of: server)) }
        nodes[server].phaseGeneration += 1
        nodes[server].phaseStartedAt = now
        nodes[server].phaseEndsAt = end
        schedule(.phase(node: server, number: nodes[server].phaseGeneration), at: end)
    }

    /// Ends the current phase, unless it waits for room on its disk.
    private mutating func finishPhase(of server: Int, into trace: inout [Event]) -> Bool {
        let id = nodes[server].id
        if nodes[server].isDiskFull, nodes[server].peer.isWaitingForDisk {
            if !nodes[server].isStalled {
                record(.diskFull(phase: nodes[server].peer.phase), at: id, into: &trace)
            }
            nodes[server].isStalled = true
            return false
        }
        attendNext(server)
        let isApplying = nodes[server].peer.ready.committed != nil
        if isApplying { exchangeResults(with: server) }
        let result = nodes[server].peer.finishPhase(outbox: &outbox)
        if isApplying { exchangeResults(with: server) }
        note(result, of: server, because: nodes[server].peer.ready.cause, into: &trace)
        return true
    }

    /// Lends a node the shared cache of apply results, or takes it back.
    private mutating func exchangeResults(with server: Int) {
        swap(&results, &nodes[server].peer.results)
    }

    /// Records the result of a finished phase or write, and sends the messages that it releases.
    /// - Parameter cause: the number of the event that caused the work.
    mutating func note(
        _ result: PhaseResult, of server: Int, because cause: Int, into trace: inout [Event]
    ) {
        let id = nodes[server].id
        switch result {
        case .installed(let snapshot):
            if nodes[server].peer.installsWithData {
                let keys = nodes[server].peer.machine.data.count
                record(.snapshotApplied(snapshot, keys: keys), at: id, because: cause, into: &trace)
            }
            record(.installed(snapshot: snapshot), at: id, because: cause, into: &trace)
        case .persisted(let entries, let last, let hardState):
            record(
                .persisted(
                    entries: entries, last: last, term: hardState?.term ?? 0,
                    vote: hardState?.vote ?? .none), at: id, because: cause, into: &trace)
            if last > 0, requests.openCount > 0 {
                notePositions(at: server)
                let log = nodes[server].peer.disk.raft.durable.entries
                requests.recordPersisted(by: id, log, at: now)
            }
        case .sent:
            notePositions(at: server)
            record(.sending, at: id, because: cause, into: &trace)
        case .applied(let from, let to, let truncated):
            record(
                .applied(from: from, to: to), at: id,
                because: nodes[server].peer.ready.committedBy, into: &trace)
            nodes[server].appliedBy = eventCount
            drainFacts(of: server, into: &trace)
            if truncated > 0 {
                record(.truncated(upTo: truncated), at: id, into: &trace)
                nodes[server].truncatedBy = eventCount
            }
            if requests.openCount > 0 {
                let applied = nodes[server].peer.machine.position.index
                let log = nodes[server].peer.raft.log.entries
                requests.recordApplied(by: id, log, through: applied, at: now)
            }
        case .advanced:
            record(.advanced, at: id, because: cause, into: &trace)
        }
        drainFacts(of: server, into: &trace)
        if isTimed { sendOutbox(into: &trace) }
        if options.destroy { settleMembership(of: server, into: &trace) }
    }

    mutating func check(_ server: Int, into trace: inout [Event]) {
        guard violation == nil, isChecked else { return }
        // Using `??` here would copy the world, even when nothing is found.
        if let found = checker.check(server, in: nodes) { return stop(found, into: &trace) }
        if let found = checkLiveness(at: server) { stop(found, into: &trace) }
    }

    /// Stops the world on a violation, until the user lets it continue.
    mutating func stop(_ found: Violation?, into trace: inout [Event]) {
        guard let found, isChecked else { return }
        violation = found
        record(.violated(found), at: found.node, into: &trace)
    }

    mutating func draw(_ range: DurationRange) -> Duration {
        let low = range.low.microseconds
        let high = max(low, range.high.microseconds)
        guard low < high else { return Duration(microseconds: low) }
        return Duration(microseconds: random.next(in: low...high))
    }
}
