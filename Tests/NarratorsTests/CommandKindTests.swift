import AttachCore
import RaftSim
import Testing

@testable import Debugger

@Suite("Commands are classified and edited as values")
struct CommandKindTests {
    private func command(_ line: String) throws -> Command {
        try #require(try SessionParser().parseLine(line)).command
    }

    @Test("every command's name is the keyword of its row")
    func names() throws {
        for row in Grammar.table { #expect(try command(row.example).name == row.name) }
    }

    @Test(
        "a line that both languages have is of the same kind in both",
        arguments: [
            "crash n1", "restart n1", "isolate n1", "heal", "cut n1 -> n2", "heal n1 -> n2",
            "partition n1 | n2", "propose n1 put x 1", "run 5ms", "step",
        ])
    func sharedLines(line: String) throws {
        #expect(try ParsedLine(parsing: line, isAttached: true).kind == command(line).kind)
    }

    @Test("every command for attached code has a kind")
    func attachedKeywords() {
        let unknown = ScheduleParser.commandNames.filter {
            CommandKind(attachedKeyword: $0[...]) == nil
        }
        #expect(unknown == [])
    }

    @Test(
        "the commands that only attached code has are classified too",
        arguments: [
            ("pause n1 lock", CommandKind.fault), ("drop n1 -> n2", .fault), ("resume", .repair),
            ("burst leader 3", .proposal), ("first 2 of elect", .time),
        ])
    func attachedLines(line: String, kind: CommandKind) {
        #expect(ParsedLine(parsing: line, isAttached: true).kind == kind)
        #expect(ParsedLine(parsing: line, isAttached: false).kind == nil)
    }

    @Test(
        "aiming at the leader changes only the node that a command is addressed to",
        arguments: [
            ("crash n1 keep=0", "crash leader keep=0"), ("crash n2", "crash n2"),
            ("transfer n1 n2", "transfer leader n2"), ("transfer n2 n1", "transfer n2 n1"),
            ("propose n1 put n1 n1", "propose leader put n1 n1"), ("heal n1", "heal leader"),
        ])
    func aiming(line: String, aimed: String) throws {
        #expect(try command(line).aimed(atLeader: NodeID(1)) == command(aimed))
    }
}
