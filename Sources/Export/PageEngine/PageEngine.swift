/// The engine as `engine.js` sees it: a request is a list of strings, a reply one JSON object.
struct PageEngine {
    /// How many steps can be undone.
    private static let undoLimit = 200

    private var rows: [[String]] = []
    private var l10n = Localizer()
    private var cluster = LiveCluster()
    private var undoStack: [LiveCluster] = []
    /// Runs the scripts that the tests use to compare this engine with the program.
    private var testRunner = SessionRunner()

    /// In the cluster's own wording.
    private var view: LiveView {
        let own = cluster.runner.history.map { Localizer(of: $0.world, catalog: l10n.catalog) }
        return LiveView(cluster: cluster, l10n: own ?? l10n)
    }

    mutating func answer(_ request: [String], to json: inout JSONText) {
        func number(_ index: Int) -> Microseconds { Microseconds(request[index]) ?? 0 }
        switch request[0] {
        case "learn": rows.append(Array(request[1...]))
        case "speak": l10n.catalog = MessageCatalog(code: "", rows: rows)
        case "begin":
            (cluster, undoStack) = (LiveCluster(), [])
            testRunner = SessionRunner()
        case "run":
            if let problem = cluster.run(request[1], l10n) {
                json.field("problem", TextMetrics.escaped(problem))
            }
        case "reach": cluster.reach(step: Int(number(1)), at: VirtualTime(microseconds: number(2)))
        case "play": json.field("isAtMainEvent", cluster.play(for: number(1)))
        case "step": cluster.step()
        case "rest":
            let rest = cluster.rest
            json.field("isAtRest", rest != nil)
            if case .unchanged(let span) = rest { json.field("span", span.roundedDown.description) }
        case "keep": undoStack = undoStack.suffix(PageEngine.undoLimit - 1) + [cluster]
        case "back": cluster = undoStack.popLast() ?? cluster
        case "look":
            view.write(to: &json)
            json.field("kept", undoStack.count)
        case "headlines": view.writeHeadlines(since: Int(number(1)), to: &json)
        case "legend": DiagramWriter.writeLegend(view.l10n, to: &json)
        case "examine":
            guard let world = cluster.runner.history?.world else { break }
            LiveDetails(world: world, l10n: view.l10n).write(to: &json)
        case "digest": json.field("digest", cluster.runner.history?.world.digest.description ?? "")
        case "recording": json.field("text", cluster.recording)
        case "events": writeEvents(of: request[1], to: &json)
        default: preconditionFailure()
        }
    }

    /// The events of a line, as `raftarium run --json -` reports them.
    private mutating func writeEvents(of text: String, to json: inout JSONText) {
        do throws(ParseError) {
            guard let line = try SessionParser().parseLine(text, number: 1) else { return }
            let outcome = testRunner.run(line)
            json.array("events", of: testRunner.events(since: outcome)) { $1.write(to: &$0) }
            testRunner.forgetTold()
        } catch {
            json.field("problem", ParseErrorFormatter(l10n).messageWithoutLocation(error))
        }
    }
}

// Safe because the module has only one thread.
nonisolated(unsafe) private var engine = PageEngine()

/// Answers a request whose strings are separated by zero bytes.
/// - Returns: the zero-terminated reply; the caller frees it.
@_cdecl("ask")
public func ask(_ bytes: UnsafePointer<UInt8>, _ count: Int) -> UnsafeMutablePointer<UInt8> {
    let request = UnsafeBufferPointer(start: bytes, count: count)
        .split(separator: 0, omittingEmptySubsequences: false)
        .map { String(decoding: $0, as: UTF8.self) }
    var json = JSONText()
    json.object { engine.answer(request, to: &$0) }
    let reply = Array(json.text.utf8) + [0]
    let pointer = UnsafeMutablePointer<UInt8>.allocate(capacity: reply.count)
    pointer.initialize(from: reply, count: reply.count)
    return pointer
}
