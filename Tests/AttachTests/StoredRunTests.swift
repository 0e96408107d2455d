import AttachCore
import AttachGo
import AttachTrials
import Foundation
import RaftCore
import TestSupport
import Testing

@testable import AttachProcess

/// Runs the checks and the choice of evidence on what the Go fixtures really answered, without Go.
///
/// `StoredRuns/FIXTURE/BUG.txt` has commands, `----`, and the expected finding with its lines.
/// `BUG.gz` has the requests and their traced answers. `UPDATE=1` rewrites the expected text, and
/// records the answers if their file is missing.
/// The runs named `*-without-facts` are from an adapter that reports no facts, so keep their files.
@Suite("Stored runs of attached code")
struct StoredRunTests {
    private static let folder = "Tests/AttachTests/StoredRuns"
    private static let runs: [(GoFixture, String)] = GoFixture.allCases.flatMap { fixture in
        Repository.fileNames(in: "\(folder)/\(fixture.rawValue)", suffix: ".txt").map {
            (fixture, String($0.dropLast(".txt".count)))
        }
    }

    @Test("each fixture has stored runs")
    func coverage() { #expect(Set(StoredRunTests.runs.map(\.0)) == Set(GoFixture.allCases)) }

    @Test("an injected bug gives the expected finding and lines", .slow, arguments: runs)
    func finding(fixture: GoFixture, bug: String) throws {
        let path = "\(StoredRunTests.folder)/\(fixture.rawValue)/\(bug)"
        let commands = try Repository.text(path + ".txt").components(separatedBy: "----\n")[0]
        let schedule = try ScheduleParser.schedule(commands, defaultSetup: AttachSetup())
        let answers = Repository.url(path).path
        if isUpdatingSnapshots, !FileManager.default.fileExists(atPath: answers + ".gz") {
            let recorder = try RecordingAdapter(fixture, bug: bug)
            _ = try failure(of: schedule, on: recorder)
            try Data(recorder.transcript).write(to: URL(fileURLWithPath: answers))
            try #require(ChildProcess.run(["gzip", "-9n", answers]).code == 0)
        }
        let adapter = try StoredAdapter(ChildProcess.run(["gzip", "-dc", answers + ".gz"]).output)
        let (finding, run) = try failure(of: schedule, on: adapter)
        try #require(!adapter.hasDeparted, "delete \(path).gz, and record it again with UPDATE=1")
        try expectSnapshot(commands + "----\n" + listing(finding, in: run), at: path + ".txt")
    }

    /// The first failure, and the requests that led to it.
    private func failure(of schedule: Schedule, on adapter: any Adapter) throws
        -> (AttachFinding, TracedRun)
    {
        var cluster = AttachedCluster(schedule.setup, on: AnswerTree(adapter), recordsEvents: true)
        _ = cluster.run(schedule.commands)
        let run = TracedRun(on: adapter)
        run.requests = cluster.takeEvents().compactMap {
            if case .step(let step, _) = $0.kind { TracedRun.Request(step) } else { nil }
        }
        return (try #require(cluster.failure), run)
    }

    /// The rule and the chosen lines. `>` marks the line at which the finding opens.
    private func listing(_ finding: AttachFinding, in run: TracedRun) -> String {
        let evidence = Evidence(of: finding, in: run, through: run.requests.count - 1)
        let rows: [String] = evidence.places.compactMap { place in
            let (mark, node) = (
                place == evidence.focus ? ">" : " ", run.requests[place.request].node
            )
            return run[place].map { "\(mark) \(node) \($0.location) \($0.function): \($0.text)\n" }
        }
        let waits: Set<String> = Set(
            (evidence.goroutines?.waits ?? []).map { "  waits at \(run[$0]?.location ?? "")\n" })
        return "\(finding.ruleName) after \(run.requests.count) requests\n"
            + (rows + waits.sorted()).joined()
    }
}

/// Runs a fixture with tracing, and keeps its greeting and then each request and answer as lines.
private final class RecordingAdapter: Adapter {
    private(set) var transcript: [UInt8]
    private let built: GoAdapter
    private let process: AdapterProcess

    init(_ fixture: GoFixture, bug: String) throws {
        let built = try fixture.project().build()
        func launch(_ command: [String]) throws -> AdapterProcess {
            try AdapterProcess(
                command: ["env", "\(fixture.bugVariable)=\(bug)"] + command,
                sourceFolder: built.sourceFolder, isBuiltIn: true)
        }
        // As in `attach`, the untraced adapter greets first and detects the fields.
        transcript = try launch(built.command).answer
        (self.built, process) = (built, try launch(built.buildTraced().command))
    }

    var greeting: Greeting { process.greeting }
    var generation: Int { process.generation }

    func stop() { process.stop() }

    func ask(_ request: NodeRequest) -> NodeAnswer {
        request.encode(into: &transcript)
        var traced = request
        traced.isTraced = true
        let answer = process.ask(traced)
        // The traces of ticks without any effect would make up much of the file.
        let isIdle = request.action == .tick && process.answer.starts(with: #"{"trace":"#.utf8)
        transcript += isIdle ? Array("{}\n".utf8) : process.answer
        return answer
    }
}

/// Answers from a transcript. A node that starts again gives its answers again.
private final class StoredAdapter: Adapter {
    let greeting: Greeting
    let generation = 0
    /// Whether it has been asked something that the transcript lacks.
    private(set) var hasDeparted = false
    private let lines: [[UInt8]]
    /// The line of each node's latest request.
    private var positions: [NodeID: Int] = [:]

    init(_ transcript: String) throws {
        lines = transcript.components(separatedBy: "\n").map { Array($0.utf8) }
        greeting = try lines[0].withUnsafeBufferPointer(Greeting.init)
    }

    func stop() {}

    func ask(_ request: NodeRequest) -> NodeAnswer {
        var (plain, line): (NodeRequest, [UInt8]) = (request, [])
        plain.isTraced = false
        plain.encode(into: &line)
        if case .start = request.action { positions[request.node] = nil }
        let node = Array(#""node":\#(request.node.rawValue),"#.utf8)
        let next = stride(from: positions[request.node, default: -1] + 2, to: lines.count, by: 2)
            .first { lines[$0].suffix(40).contains(node) }
        guard let next, lines[next] == line.dropLast(),
            let answer = try? lines[next + 1].withUnsafeBufferPointer(NodeAnswer.init)
        else {
            hasDeparted = true
            return NodeAnswer(problems: [NodeProblem(.invalid)])
        }
        positions[request.node] = next
        return answer
    }
}
