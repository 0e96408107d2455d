import AttachCore
import Platform
import RaftCore

/// Why an adapter cannot be used at all.
package enum AdapterError: Error, Sendable {
    case launch(LaunchError)
    /// It failed before it answered the greeting.
    case noGreeting(NodeProblem, output: String)
    case protocolViolation(ProtocolError)
    /// Its greeting has this error message for the user.
    case refused(String)
    /// The code failed because of where or how it is run here, and not because of its Raft.
    case limit(Limit, NodeProblem)
    /// It did not answer, and the system does not report enough to tell whether it was stuck.
    case unanswered(seconds: Int)

    package enum Limit: String, Sendable {
        /// Nodes share a channel or a timer, which virtual time does not allow.
        case sharedChannel
        /// A goroutine waits for a lock or a channel that stops virtual time.
        case outsideWait
        /// A file or a folder is not where the code expects it.
        case workingFolder
        /// The machine has run out of something, or the process was killed from outside.
        case machine
        /// Our own adapter has panicked by accident.
        case adapter
    }
}

/// An adapter that runs as a child process. Whatever its code does, `ask` returns within seconds.
package final class AdapterProcess: Adapter {
    package private(set) var greeting = Greeting()
    package private(set) var generation = 0
    /// Set if the adapter itself is broken. Later answers then say nothing about the Raft code.
    package private(set) var error: AdapterError?

    private let command: [String]
    private let sourceFolder: String
    private let isBuiltIn: Bool
    private let stackTraces: GoStackTraces
    private var child: ChildProcess?
    private var endedCPUNanoseconds = 0
    private var requestCount = 0
    /// The bytes of requests that the pipe has not taken yet.
    private var unsent: [UInt8] = []
    /// The latest answer, as the adapter wrote it.
    private(set) var answer: [UInt8] = []
    /// The requests that were sent ahead, and what has been read of their answers.
    private var announced: ArraySlice<NodeRequest> = []
    private var laterAnswers: [UInt8] = []
    private var output = CapturedOutput()
    private var startedNodes = NodeSet()
    /// The bytes that the process had after its greeting.
    private var initialSize = (resident: 0, mapped: 0)

    /// By how many bytes a process may have grown when it replaces a node. A large buffer is mapped
    /// long before it is resident.
    package var growthLimit = (resident: 128 << 20, mapped: 512 << 20)

    /// Starts the program and greets it.
    /// - Parameters:
    ///   - sourceFolder: stack traces are reduced to the files in this folder.
    ///   - isBuiltIn: whether it is one of our own adapters.
    package init(command: [String], sourceFolder: String, isBuiltIn: Bool) throws(AdapterError) {
        (self.command, self.sourceFolder, self.isBuiltIn) = (command, sourceFolder, isBuiltIn)
        stackTraces = GoStackTraces(sourceFolder: sourceFolder)
        _ = try launch()
    }

    /// Starts another process of the same program.
    package func sibling() throws(AdapterError) -> AdapterProcess {
        try AdapterProcess(command: command, sourceFolder: sourceFolder, isBuiltIn: isBuiltIn)
    }

    /// The CPU time of all the adapter's processes so far.
    package var cpuNanoseconds: Int { endedCPUNanoseconds + (child?.cpuNanoseconds ?? 0) }

    /// Returns the error, and lets the next request try again in a new process.
    package func takeError() -> AdapterError? {
        defer { error = nil }
        return error
    }

    package func stop() {
        guard child != nil else { return }
        endedCPUNanoseconds = cpuNanoseconds
        (child, announced, laterAnswers) = (nil, [], [])
        generation += 1
    }

    package func makeRoom(for node: NodeID) {
        guard startedNodes.contains(node), let size = child?.usage.size else { return }
        if size.resident - initialSize.resident > growthLimit.resident
            || size.mapped - initialSize.mapped > growthLimit.mapped
        {
            stop()
        }
    }

    package func announce(_ requests: [NodeRequest]) {
        guard isBuiltIn, announced.isEmpty, child != nil else { return }
        for request in requests { request.encode(into: &unsent) }
        announced = requests[...]
    }

    package func ask(_ request: NodeRequest) -> NodeAnswer {
        while let abandoned = announced.first, abandoned != request { _ = ask(abandoned) }
        do throws(AdapterError) {
            if let error { throw error }
            let child = if let child { child } else { try launch() }
            if !isBuiltIn { try checkSilence(of: child) }
            if announced.popFirst() == nil { request.encode(into: &unsent) }
            startedNodes.insert(request.node)
            var result: NodeAnswer
            let watchdog = Watchdog(
                isStarting: false, isTraced: request.isTraced && !request.isLast)
            if let problem = try exchange(with: child, watchdog) {
                result = NodeAnswer(problems: [problem])
            } else {
                result = try parseAnswer(NodeAnswer.init)
            }
            if let reason = result.abortReason { throw .refused(reason) }
            for problem in result.problems { try checkLimits(problem) }
            result.output = output.text
            return result
        } catch {
            self.error = error
            stop()
            return NodeAnswer(problems: [NodeProblem(.invalid)])
        }
    }

    private func launch() throws(AdapterError) -> ChildProcess {
        let child: ChildProcess
        do { child = try ChildProcess(command) } catch { throw .launch(error) }
        self.child = child
        unsent = Greeting.request
        if let problem = try exchange(with: child, Watchdog(isStarting: true)) {
            try checkLimits(problem)
            throw .noGreeting(problem, output: output.text)
        }
        greeting = try parseAnswer(Greeting.init)
        if let refusal = greeting.refusal { throw .refused(refusal) }
        (startedNodes, initialSize) = ([], child.usage.size ?? (0, 0))
        return child
    }

    /// - Throws: if the problem is none of the Raft code.
    private func checkLimits(_ problem: NodeProblem) throws(AdapterError) {
        guard problem.kind == .panic || problem.kind == .exit else { return }
        if isBuiltIn, problem.kind == .panic, problem.locations.isEmpty {
            if problem.message.hasPrefix("attach can't call") { throw .refused(problem.message) }
            if isAccident(problem.message) { throw .limit(.adapter, problem) }
        }
        // Our adapters give a Raft no files, but another adapter's Raft may keep its log in some.
        // A store answers for its snapshot files.
        let signs: [(AdapterError.Limit, [String])] = [
            (.sharedChannel, isBuiltIn ? ["synctest"] : []),
            (
                .workingFolder,
                isBuiltIn && !(greeting.hasStore && problem.message.contains("snap"))
                    ? ["no such file", "permission denied", "read-only file"] : []
            ),
            (
                .machine,
                ["no space left", "too many open files", "disk quota", GoStackTraces.killed]
            ),
        ]
        let message = problem.message.lowercased()
        for (limit, phrases) in signs where phrases.contains(where: { message.contains($0) }) {
            throw .limit(limit, problem)
        }
    }

    /// Whether a panic outside the user's code is our mistake. The adapters for Rafts with a ready
    /// loop use what those return as a store would, so there a bad index or pointer is the user's.
    private func isAccident(_ message: String) -> Bool {
        let wrongTypes: [String] = ["reflect", "interface conversion"]
        let wrongValues: [String] = [
            "index out of range", "slice bounds", "invalid memory address",
            "assignment to entry in nil map",
        ]
        let text: Substring = message.trimmingPrefix("runtime error: ")
        return (wrongTypes + (greeting.isMITLab ? wrongValues : [])).contains(where: text.hasPrefix)
    }

    /// A line that nobody asked for would otherwise pass for the next node's answer.
    private func checkSilence(of child: ChildProcess) throws(AdapterError) {
        var stream = pollfd(fd: child.output, events: Int16(POLLIN), revents: 0)
        guard poll(&stream, 1, 0) > 0, answer.appendRead(from: child.output) > 0 else { return }
        throw .protocolViolation(ProtocolError(reason: .surplus, bytes: answer))
    }

    private func parseAnswer<Value>(
        _ parse: (UnsafeBufferPointer<UInt8>) throws(ProtocolError) -> Value
    ) throws(AdapterError) -> Value {
        do { return try answer.withUnsafeBufferPointer(parse) } catch {
            throw .protocolViolation(error)
        }
    }

    /// Sends `unsent`, and reads the answer and the output.
    /// - Returns: the problem, if the process has ended or had to be ended.
    private func exchange(with child: ChildProcess, _ watchdog: consuming Watchdog)
        throws(AdapterError) -> NodeProblem?
    {
        answer.removeAll(keepingCapacity: true)
        answer += laterAnswers
        output.reset()
        requestCount += 1
        // A slow leak never makes a single request take long.
        if requestCount % 1_024 == 0, Watchdog.usesTooMuchMemory(child.usage) {
            return try interrupt(child, for: .memory)
        }
        // Standard error comes second, so that it has everything that was printed before an answer.
        var streams = [child.output, child.errors].map {
            pollfd(fd: $0, events: Int16(POLLIN), revents: 0)
        }
        streams.append(pollfd(fd: child.input, events: Int16(POLLOUT), revents: 0))
        while !takeAnswer() {
            if !unsent.isEmpty {
                let count = unsent.withUnsafeBytes { write(child.input, $0.baseAddress, $0.count) }
                unsent.removeFirst(max(0, count))
            }
            let isReady = poll(&streams, unsent.isEmpty ? 2 : 3, Watchdog.interval) > 0
            if isReady, streams[1].revents != 0, !output.read(from: child.errors) {
                streams[1].fd = -1
            }
            if isReady, streams[0].revents != 0 {
                guard answer.appendRead(from: child.output) != 0 else {
                    return try collectExit(of: child)
                }
                if answer.last == UInt8(ascii: "\n") { continue }
            }
            switch watchdog.check(child.usage, printed: output.total + answer.count) {
            case .problem(let kind): return try interrupt(child, for: kind)
            case .cannotTell(let seconds): throw .unanswered(seconds: seconds)
            case nil: break
            }
            if watchdog.hasJustBecomeIdle, child.isWaitingForInput {
                throw .protocolViolation(ProtocolError(reason: .unflushed, bytes: answer))
            }
        }
        guard output.total > Watchdog.outputLimit else { return nil }
        stop()
        return NodeProblem(.flood, locations: stackTraces.locationInLastLine(of: output.text))
    }

    /// Whether `answer` is complete. What follows it belongs to the announced requests.
    private func takeAnswer() -> Bool {
        laterAnswers.removeAll(keepingCapacity: true)
        let newline = UInt8(ascii: "\n")
        guard !announced.isEmpty else { return answer.last == newline }
        guard let end = answer.firstIndex(of: newline) else { return false }
        laterAnswers += answer[(end + 1)...]
        answer.removeSubrange((end + 1)...)
        return true
    }

    /// Ends a process that has stopped answering. SIGQUIT makes Go print where each goroutine is.
    private func interrupt(_ child: ChildProcess, for kind: NodeProblem.Kind)
        throws(AdapterError) -> NodeProblem
    {
        let isBusy = kind != .deadlock
        let thread = isBusy ? RunningThread(of: child.id) : nil
        if thread?.send(SIGQUIT) != true { child.send(SIGQUIT) }
        let trace = String(decoding: readRemainingErrors(of: child), as: UTF8.self)
        stop()
        if kind == .deadlock { try checkVirtualTime(inDump: trace) }
        return NodeProblem(kind, locations: stackTraces.locations(inDump: trace, isBusy: isBusy))
    }

    private func collectExit(of child: ChildProcess) throws(AdapterError) -> NodeProblem {
        output.append(readRemainingErrors(of: child))
        // The clock of a process goes away with its exit code.
        endedCPUNanoseconds = cpuNanoseconds
        let wasKilled = child.exitCodeIfEnded() == 128 + SIGKILL
        let code = child.end()
        stop()
        let problem = stackTraces.problem(in: output.text, exitCode: code, wasKilled: wasKilled)
        if problem.kind == .deadlock { try checkVirtualTime(inDump: output.text) }
        return problem
    }

    /// - Throws: if the process is stuck only because virtual time can't advance.
    private func checkVirtualTime(inDump text: String) throws(AdapterError) {
        guard let locations = stackTraces.waitThatStopsTime(inDump: text) else { return }
        throw .limit(.outsideWait, NodeProblem(.deadlock, locations: locations))
    }

    /// Reads standard error until it is closed, for at most two seconds.
    private func readRemainingErrors(of child: ChildProcess) -> [UInt8] {
        var text: [UInt8] = []
        var stream = pollfd(fd: child.errors, events: Int16(POLLIN), revents: 0)
        let end = ContinuousClock.now + .seconds(2)
        while ContinuousClock.now < end, text.count < Watchdog.outputLimit {
            if poll(&stream, 1, Watchdog.interval) > 0, text.appendRead(from: child.errors) == 0 {
                break
            }
        }
        return text
    }
}

/// What a process printed during one request. Of a long text, only the start and the end are kept.
private struct CapturedOutput {
    /// How many bytes were printed.
    private(set) var total = 0
    private var bytes: [UInt8] = []

    private static let kept = 16 << 10

    var text: String { bytes.isEmpty ? "" : String(decoding: bytes, as: UTF8.self) }

    mutating func reset() {
        total = 0
        bytes.removeAll(keepingCapacity: true)
    }

    /// - Returns: false at the end of the stream.
    mutating func read(from descriptor: Int32) -> Bool {
        var more: [UInt8] = []
        defer { append(more) }
        return more.appendRead(from: descriptor) != 0
    }

    mutating func append(_ more: [UInt8]) {
        total += more.count
        bytes += more
        let kept = CapturedOutput.kept
        guard bytes.count > 3 * kept else { return }
        bytes.replaceSubrange(kept..<bytes.count - kept, with: "\n…\n".utf8)
    }
}
