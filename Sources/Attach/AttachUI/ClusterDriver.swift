import AttachCore
import AttachReports
import Debugger
import Localization
import Narrators
import RaftSim
import Visualizer

/// Runs commands on the user's code at the cursor of a session, and adds the steps to its history.
///
/// Steps are added only at the cursor, of the session or of a copy that looks ahead. They enter the
/// history in the same way as a recording's steps.
final class ClusterDriver {
    /// Why a command has left no steps, or only some.
    enum Failure: Error {
        case session(SessionRunner.Failure)
        /// The adapter itself is broken, so its answers say nothing about the code.
        case adapter(String)
        case canceled
    }

    /// The cluster right after a step.
    private enum Point {
        /// - Parameter burst: how many commands in a row have delivered messages.
        case afterCommand(AttachedCluster, burst: Int)
        case withinCommand(ClusterCommand, from: AttachedCluster, progress: Int)
    }

    let code: AttachedCode
    let setup: AttachSetup
    let ignoredRules: Set<String>

    private let tree: AnswerTree
    private let narrator: AttachNarrator
    /// By the number of the step's `observe` line minus one, which is unique across branches.
    private var points: [Point] = []
    /// For each of those, the step's requests and its finding.
    private(set) var details: [(requests: [NodeStep], finding: AttachFinding?)] = []
    /// If set, each recorded step includes its source. That works only without branches.
    var sourceRecorder: SourceRecorder?
    var longTask: LongTask?
    /// The `AttachedCluster.drawShift` of new steps.
    private var drawShift = 0

    /// After this many deliveries without a tick, `settle` finds out whether they ever end.
    private static let longestBurst = 200

    init(_ code: AttachedCode, _ setup: AttachSetup, ignoring rules: Set<String>, _ l10n: Localizer)
    {
        (self.code, self.setup, ignoredRules) = (code, setup.fitting(code.adapter.greeting), rules)
        tree = AnswerTree(code.adapter)
        narrator = AttachNarrator(l10n)
    }

    /// A driver that knows the same steps, and keeps its new ones to itself.
    init(copying other: ClusterDriver, shift: Int) {
        (code, setup, ignoredRules) = (other.code, other.setup, other.ignoredRules)
        (tree, narrator, points) = (other.tree, other.narrator, other.points)
        (details, drawShift) = (other.details, shift == 0 ? other.drawShift : shift)
    }

    var greeting: Greeting { code.adapter.greeting }
    /// How many steps have been added, on all branches.
    var stepCount: Int { points.count }
    /// How often a node has answered differently when its requests were repeated.
    var departures: Int { tree.departures }

    /// A recorded session whose nodes have started, and have then run some commands.
    func newSession(after commands: [ClusterCommand] = []) throws(Failure) -> SessionRunner {
        var plan = ClusterPlan(nodes: setup.nodeCount, seed: 1, pace: .observed)
        plan.names = NodeSet(first: setup.nodeCount).map(\.description)
        plan.options.tick = .milliseconds(min(greeting.tick, 1_000))
        (plan.isStrict, plan.options.detail) = (true, .messages)
        if greeting.faults == .tinykv { plan.options.words = .tinykv }
        var runner = SessionRunner(history: History(setup: plan.setup(defaultSeed: 1)))
        runner.beginRecord()
        try start(in: &runner)
        try run(commands.map(SessionCommand.run), in: &runner)
        return runner
    }

    // MARK: Running

    /// The cluster at the cursor. Before the first step, the cursor moves there.
    func cluster(in runner: inout SessionRunner) throws(Failure) -> AttachedCluster {
        switch try point(in: &runner) {
        case .afterCommand(let cluster, _): return cluster
        case .withinCommand(let command, var cluster, let progress):
            // The answer tree knows all of these answers.
            cluster.run(.partial(command, steps: progress))
            _ = cluster.takeEvents()
            return cluster
        }
    }

    /// Runs a command at the cursor, and moves the cursor to its end. In the past, this starts a
    /// branch.
    /// - Parameter aim: the line that the user gave, if another branch may resolve it differently.
    func run(_ command: SessionCommand, aim: String? = nil, in runner: inout SessionRunner)
        throws(Failure)
    {
        var before = try cluster(in: &runner)
        before.drawShift = drawShift
        var (after, header, burst) = (before, command.lines, 0)
        if let aim { header.append("AIM \(aim)") }
        switch try point(in: &runner) {
        case .withinCommand(_, _, let progress): header.insert("STOP \(progress)", at: 0)
        case .afterCommand(_, let count): burst = count
        }
        var whole: ClusterCommand?
        switch command {
        case .start: return
        case .resume: after.resume()
        case .run(let command):
            after.run(command)
            whole = if case .partial(let inner, _) = command { inner } else { command }
        }
        burst =
            after.nextTickTime == before.nextTickTime
                && [.step, .settle(among: [])].contains(whole) ? burst + 1 : 0
        let steps = StepWriter(after.takeEvents(), from: before, to: after, narrator).steps
        if let problem = code.problem() { throw .adapter(problem) }
        try branchIfInPast(&runner)
        for (offset, step) in steps.enumerated() {
            var point = Point.afterCommand(after, burst: burst)
            if let whole, offset < steps.count - 1 {
                point = .withinCommand(whole, from: before, progress: step.progress)
            }
            try add(offset == 0 ? header : [], [step], at: step.time, point, to: &runner)
        }
    }

    /// Runs commands until a finding stops the cluster and the next command does not continue.
    func run(_ commands: [SessionCommand], in runner: inout SessionRunner) throws(Failure) {
        for command in commands {
            guard try cluster(in: &runner).failure == nil || command == .resume else { return }
            try run(command, in: &runner)
        }
    }

    /// Lets the cluster do what it does next by itself: deliver a message, or let time pass.
    /// - Parameter end: if nil, time passes until something happens.
    /// - Returns: false if a finding has stopped the cluster, or nothing is due by `end`.
    func advance(_ runner: inout SessionRunner, until end: VirtualTime?) throws(Failure) -> Bool {
        let cluster = try cluster(in: &runner)
        let burst =
            if case .afterCommand(_, let burst) = try point(in: &runner) { burst } else { 0 }
        let delivers = cluster.hasDueMessage && burst <= ClusterDriver.longestBurst
        let time = delivers ? cluster.nextDeliveryTime : cluster.nextTickTime
        guard cluster.failure == nil, time <= end?.microseconds ?? .max else { return false }
        let command: ClusterCommand =
            if delivers {
                burst < ClusterDriver.longestBurst ? .step : .settle(among: [])
            } else {
                end == nil && !cluster.hasDueMessage ? .step : .tick(nil, count: 1)
            }
        try run(.run(command), in: &runner)
        return true
    }

    // MARK: The history

    /// Forgets the steps that were added to a copy of the session that is not kept.
    func discardSteps(after count: Int) {
        points.removeSubrange(count...)
        details.removeSubrange(count...)
    }

    private func start(in runner: inout SessionRunner) throws(Failure) {
        var cluster = AttachedCluster(setup, on: tree, ignoring: ignoredRules, recordsEvents: true)
        let steps = StepWriter(cluster.takeEvents(), from: nil, to: cluster, narrator).steps
        if let problem = code.problem() { throw .adapter(problem) }
        let name = PrintedOutput.line(greeting.name, limit: 40)
        let header = ["ATTACH \(name)"] + SessionCommand.start(setup, ignoring: ignoredRules).lines
        try add(header, steps, at: 0, .afterCommand(cluster, burst: 0), to: &runner)
    }

    private func point(in runner: inout SessionRunner) throws(Failure) -> Point {
        while runner.history?.stepCount == 0, runner.history?.stepForward() == true {}
        if runner.history?.stepCount == 0 { try start(in: &runner) }
        guard let step = runner.history?.stepCount,
            let number = runner.history?.world.logLine(ofStep: step)?.number,
            points.indices.contains(number - 1)
        else { throw .session(.noCluster) }
        return points[number - 1]
    }

    private func branchIfInPast(_ runner: inout SessionRunner) throws(Failure) {
        guard let history = runner.history, !history.isAtTip else { return }
        let fork = BranchCommand.branch(
            history.freeName(), from: history.branch.name, at: history.stepCount, inputs: nil)
        try runner.require(.branch(fork))
    }

    private func add(
        _ header: [String], _ steps: [StepWriter.Step], at microseconds: Int, _ point: Point,
        to runner: inout SessionRunner
    ) throws(Failure) {
        let progress = { self.narrator.l10n.say("live.running", "step" => self.stepCount + 1) }
        guard longTask?.proceeds(progress()) != false else { throw .canceled }
        let (requests, finding) = (steps.flatMap(\.requests), steps.last?.finding)
        details.append((requests, finding))
        let source = sourceRecorder?.parts(of: requests, finding, step: details.count)
        let lines = header + steps.flatMap(\.lines) + (source ?? [])
        let time = max(
            VirtualTime(microseconds: Int64(microseconds)),
            runner.history?.branch.tip.time ?? .start)
        // A line of a script is limited, and quoting may make it several times longer.
        var room = SessionLimits.lineBytes / 4
        let text = lines.filter { line in
            guard ["ENTRY ", "PRINT "].contains(where: line.hasPrefix) else { return true }
            room -= line.utf8.count
            return room > 0
        }.joined(separator: "\n")
        points.append(point)
        let step = Command.observe(line: points.count, "\(WorldReport.milliseconds(time)) \(text)")
        try runner.require(step)
    }
}

extension SessionRunner {
    mutating func require(_ command: Command) throws(ClusterDriver.Failure) {
        if let failure = run(SessionLine(command)).failure { throw .session(failure) }
    }
}
