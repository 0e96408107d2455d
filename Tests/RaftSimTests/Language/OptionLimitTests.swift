import RaftSim
import TestSupport
import Testing

@Suite("Limits of options")
struct OptionLimitTests {
    /// The smallest and the largest value; none for a choice among words.
    private static func limits(of kind: OptionKind) -> [String] {
        switch kind {
        case .duration(let low, let high): ["\(low)", "\(high)"]
        case .range: ["0", "\(Duration.max)", "0..\(Duration.max)"]
        case .number(let range): ["\(range.lowerBound)", "\(range.upperBound)"]
        case .size(let range): ["\(range.lowerBound)B", "\(range.upperBound)B"]
        case .share: ["0.0001%", "100%"]
        case .start: ["\(NumberLimit.typed)/\(NumberLimit.typed)", "\(NumberLimit.inBrowser)/1"]
        case .speed: ["1/100000", "1000x"]
        case .machine, .keys, .flag, .reads, .engine, .detail, .words, .timeouts, .pace: []
        }
    }

    @Test("the list for the browser engine has every option's limits")
    func list() throws {
        let rows: [(place: String, row: OptionRow)] =
            OptionRow.table.map { ("cluster", $0) } + LinkOption.table.map { ("link", $0.row) }
        let lines: [String] = rows.flatMap { place, row in
            Self.limits(of: row.kind).map { "\(place) \(row.name)=\($0)" }
        }
        // A heartbeat has to be shorter than the election timeout.
        let usable: [String] = lines.map { $0.replacing("heartbeat=1000000", with: "heartbeat=9") }
        try expectSnapshot(
            usable.joined(separator: "\n") + "\n", at: "Tests/EndToEnd/option_limits.txt")
    }

    @Test(
        "a typed line has a lower limit than a stored script",
        arguments: ["cluster nodes=3 start=#/1", "drop m#", "propose n1 term=# put x 1"])
    func typed(line: String) throws {
        func text(_ number: Int) -> String { line.replacing("#", with: "\(number)") }
        var prompt = SessionParser()
        prompt.numberLimit = NumberLimit.typed
        #expect(try prompt.parseLine(text(NumberLimit.typed)) != nil)
        #expect(throws: ParseError.self) { try prompt.parseLine(text(NumberLimit.typed + 1)) }
        #expect(try SessionParser().parseLine(text(1_000_000_000_000_000)) != nil)
    }
}
