import Narrators
import RaftSim
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Script errors")
struct ScriptErrorTests {
    let parser = SessionParser()

    private func message(_ line: String) -> String {
        do throws(ParseError) {
            let read = try parser.parseLine(line)
            return "no error: \(String(describing: read))"
        } catch {
            return String(
                ParseErrorFormatter(Localizer()).message(error).dropFirst("column ".count))
        }
    }

    @Test(
        "a wrong word is reported with its column and the closest valid word",
        arguments: [
            ("partion n1 | n2", #"1: "partion" is not a command; did you mean "partition"?"#),
            ("client n1 put x 1", #"8: "n1" is not a client; expected a client from c1 to c99"#),
            (
                "client c1 raw 1",
                "11: a client cannot send raw bytes; expected put, get, delete, scan or batch"
            ),
            (
                "workload clients=0",
                #"18: "0" is out of range; expected a number from 1 to 99"#
            ),
            (
                "workload rate=20",
                #"15: "20" is not a rate; expected a request rate such as 20/s"#
            ),
            (
                "workload client=2",
                #"10: "client" does not belong here; did you mean "clients"?"#
            ),
            (
                "disk n1 latancy=2ms",
                #"9: "latancy" is not a disk fault; "#
                    + #"expected latency=RANGE, full or ok; did you mean "latency"?"#
            ),
            (
                "clock n1 rate=2",
                #"15: "2" is not a clock rate; "#
                    + "expected a speed from 1% to 1000%, such as rate=50%"
            ),
            (
                "\"step\"",
                #"1: "\"step\"" is in quotes, so it is treated as data; "#
                    + "expected a command such as \"run\" or \"propose\""
            ),
            (
                "@x step",
                #"1: "@x" is not a position; expected an event count such as @231 or "#
                    + #"@231+340us, @mark "NAME" or @when (CONDITION)"#
            ),
            (
                "@when (leader) crash n1",
                #"16: "crash" would change the cluster; expected an event count such as @231 "#
                    + "as its position, or no position"
            ),
            (
                "@when leader say x",
                #"7: "leader" is not valid here; expected a condition in parentheses"#
            ),
            (
                "look n0",
                #"6: "n0" is not a valid target for "look"; "#
                    + "expected a node such as n3, a pane name, or one of the keywords "
                    + "zoom, rows, and ring"
            ),
            ("check 123", #"7: "123" is not a digest; expected 16 hexadecimal digits"#),
            (
                "forbid crsh",
                #"8: "crsh" is not a command; expected the name of a command such as "crash"; "#
                    + #"did you mean "crash"?"#
            ),
            (
                "@7",
                "3: unexpected end of line; expected a command such as \"run\" or \"propose\""
            ),
            (
                "raftarium 3",
                #"11: "3" is not a version that Raftarium supports; expected version 2"#
            ),
            (
                "step 3 tik",
                #"8: "tik" does not belong here; expected one of event, tick; "#
                    + #"did you mean "tick"?"#
            ),
            ("step 0", #"6: "0" is out of range; expected a count from 1 to 1000000000"#),
            (
                "run fast",
                #"5: "fast" is not a duration; "#
                    + "expected a duration such as 10ms, or the keyword until"
            ),
            (
                "run untl leader",
                #"5: "untl" is not a duration; expected a duration such as 10ms, "#
                    + #"or the keyword until; did you mean "until"?"#
            ),
            ("run 10ms 5", #"10: "5" is an unexpected extra word; expected the end of the line"#),
            (
                "run 1.2us",
                #"5: "1.2us" is not a duration; "#
                    + "expected a duration such as 10ms, or the keyword until"
            ),
            (
                "crash",
                "6: unexpected end of line; "
                    + "expected a node such as n2 (n1 to n63), or the keyword leader"
            ),
            (
                "crash n64",
                #"7: "n64" is not a node; expected a node such as n2 (n1 to n63), "#
                    + "or the keyword leader"
            ),
            (
                "crash n0",
                #"7: "n0" is not a node; "#
                    + #"expected a node such as n2 (n1 to n63), or the keyword leader"#
            ),
            (
                "crash leder",
                #"7: "leder" is not a node; expected a node such as n2 (n1 to n63), "#
                    + #"or the keyword leader; did you mean "leader"?"#
            ),
            (
                "crash n1 kep=2",
                #"10: "kep" does not belong here; "#
                    + "expected keep=K, the number of unsynced records that survive; "
                    + #"did you mean "keep"?"#
            ),
            (
                "change n1 x4",
                #"11: "x4" does not belong here; "#
                    + "expected v4 (voter), l4 (learner), r4 (remove), or the keyword leave"
            ),
            (
                "change n1 v4 transition=fast",
                #"25: "fast" does not belong here; expected one of auto, implicit, explicit"#
            ),
            (
                "transfer n1",
                "12: unexpected end of line; "
                    + "expected a node such as n2 (n1 to n63), or the keyword leader"
            ),
            (
                "cut n1 -> n1",
                #"11: "n1" is at both ends of the link; expected two different nodes"#
            ),
            (
                "cut n1 | n2",
                #"8: "|" does not belong here; "#
                    + "expected a node such as n2 (n1 to n63), or the keyword leader"
            ),
            ("deliver 7", #"9: "7" is not a message; expected a message such as m7"#),
            (
                "break duoble-vote",
                #"7: "duoble-vote" is not an injectable bug; did you mean "double-vote"?"#
            ),
            (
                "partition n1 n2..n0",
                #"14: "n2..n0" is not a node; "#
                    + "expected nodes such as n1 or n1..n3 (n1 to n63)"
            ),
            ("partition n1 n5..n3", #"14: "n5..n3" is in reverse order; expected n3..n5"#),
            (
                "partition n1 | n2 n1..n3",
                #"19: "n1..n3" names n1 again; expected each node only once"#
            ),
            (
                "partition n1 n2,n9x",
                #"17: "n9x" is not a node; "#
                    + "expected nodes such as n1 or n1..n3 (n1 to n63)"
            ),
            ("partition n1,, n2", "14: a node is missing; expected nodes such as n1,n3..n5"),
            (
                "partition n1 |",
                "15: unexpected end of line; "
                    + "expected nodes such as n1 n3..n5, "
                    + "or one of the keywords all, followers, majority or minority"
            ),
            (
                "propose n1 putt x 1",
                #"12: "putt" is not a client command; "#
                    + #"expected one of put, get, delete, scan, batch, raw; did you mean "put"?"#
            ),
            (
                "propose n1 put x",
                "17: unexpected end of line; expected a value such as 1, "
                    + #""two words" or @64KiB"#
            ),
            (
                "propose n1 put within 1",
                #"16: "within" must be in quotes to be treated as data; "#
                    + "expected a key"
            ),
            (
                "propose n1 put x @64KB",
                #"18: "@64KB" is not a size; "#
                    + "expected a size such as @64KiB, up to @64MiB, or a quoted value"
            ),
        ])
    func words(line: String, expected: String) {
        #expect(message(line) == expected)
    }

    @Test(
        "a wrong option or value is reported with its column",
        arguments: [
            ("set los=5%", #"5: "los" is not an option; did you mean "loss"?"#),
            (
                "set loss=101%",
                #"10: "101%" is not a valid value for this option; "#
                    + "expected a percentage from 0% to 100%, such as 5%"
            ),
            (
                "set prevote=yes",
                #"13: "yes" is not a valid value for this option; expected on or off"#
            ),
            ("set loss", #"5: "loss" has no value; expected an option such as loss=5%"#),
            ("set loss=", #"5: "loss=" has no value; expected a value immediately after the ="#),
            (
                "set loss=1% tick=1ms loss=2%",
                #"22: "loss" is given twice; "#
                    + "expected each option only once"
            ),
            (
                "set start=1/1",
                #"5: "start" cannot change once the cluster exists; "#
                    + "expected it in the cluster line"
            ),
            (
                "set nodes=3",
                #"5: "nodes" cannot change once the cluster exists; "#
                    + "expected it in the cluster line"
            ),
            (
                "set chunk=0",
                #"11: "0" is not a valid value for this option; "#
                    + "expected a size from 1B to 64MiB such as 64KiB"
            ),
            (
                "set machine=volatile",
                #"5: "machine" cannot change once the cluster exists; "#
                    + "expected it in the cluster line"
            ),
            (
                "set heartbeat=15 election=15",
                #"27: "15" causes a conflict: heartbeat=15 must be "#
                    + "less than election=15, or followers would time out before the next heartbeat"
            ),
            (
                "cluster nodes=3 election=5",
                #"26: "5" causes a conflict: heartbeat=5 must be "#
                    + "less than election=5, or followers would time out before the next heartbeat"
            ),
            ("cluster nodes=64", #"15: "64" is out of range; expected a number from 1 to 63"#),
            ("cluster seed=1", "9: the number of nodes is missing; expected nodes=N"),
            (
                "cluster nodes=3 voters=n1..n4",
                #"24: "n1..n4" names n4, which does not exist; "#
                    + "expected nodes up to n3"
            ),
            (
                "cluster voters=n1 learners=n2,n1 nodes=3",
                #"28: "n2,n1" names n1 again; "#
                    + "expected either \"voter\" or \"learner\""
            ),
            (
                "cluster nodes=2 learners=n1,n2",
                #"26: "n1,n2" leaves no voters; "#
                    + "expected at least one voter"
            ),
            (
                "cluster nodes=3 voters=n1,leader",
                #"27: "leader" is not known before the "#
                    + "cluster runs; expected nodes such as n1,n3..n5"
            ),
            (
                "cluster nodes=3 seed=18446744073709551616",
                #"22: "18446744073709551616" is not a seed; expected a number from 0 to 2^64 - 1"#
            ),
            (
                "cluster nodes=3 pace=manul",
                #"22: "manul" is not a pace; expected auto, manual or observed; "#
                    + #"did you mean "manual"?"#
            ),
            (
                "cluster nodes=3 latency=8ms..2ms",
                #"25: "8ms..2ms" is not a valid value for this option; "#
                    + "expected a duration or a range such as 2ms..8ms"
            ),
            (
                "cluster nodes=3 start=0/1",
                #"23: "0/1" is not a valid value for this option; "#
                    + "expected an index and a term such as 5/5, both 0 or both positive"
            ),
            ("link n1 -> n2 disk=1ms", #"15: "disk" is not a link fault"#),
            (
                "link n1 -> n2",
                "14: unexpected end of line; expected latency=, loss=, duplicate=, "
                    + "bandwidth=, corrupt= or ordered="
            ),
        ])
    func options(line: String, expected: String) {
        #expect(message(line) == expected)
    }

    @Test(
        "a wrong condition is reported with its column",
        arguments: [
            (
                "expect",
                "7: unexpected end of line; "
                    + "expected a condition such as \"leader\" or \"n2.term >= 3\""
            ),
            (
                "expect agre",
                #"8: "agre" is not a condition; "#
                    + #"expected a condition such as "leader" or "n2.term >= 3"; "#
                    + #"did you mean "agree"?"#
            ),
            (
                "expect n2.trem == 3",
                #"11: "trem" is not a node field; expected one of role, term, "#
                    + "commit, applied, first, last, truncated, deleted, snapshot, "
                    + "vote, lead, alive, match, next; "
                    + #"did you mean "term"?"#
            ),
            (
                "expect n2.term = 3",
                #"16: "=" is not valid here; expected ==, !=, <, <=, >, >= or changes"#
            ),
            (
                "expect n2.role == leadr",
                #"19: "leadr" does not belong here; expected one of "#
                    + "follower, precandidate, candidate, leader, down; "
                    + #"did you mean "leader"?"#
            ),
            ("expect n2.vote < n1", #"16: "<" is not valid here; expected ==, != or changes"#),
            (
                "expect n2.vote == nobody",
                #"19: "nobody" is not a node; "#
                    + "expected a node such as n2, or the keyword none"
            ),
            (
                "expect leader and",
                "18: unexpected end of line; "
                    + "expected a condition such as \"leader\" or \"n2.term >= 3\""
            ),
            ("expect (leader", "15: unexpected end of line; expected a closing parenthesis"),
            (
                "expect leader)",
                #"14: ")" is an unexpected extra word; expected the end of the line"#
            ),
            (
                "expect sent MsgSnapp",
                #"13: "MsgSnapp" is not a message; "#
                    + #"expected a message such as MsgApp; did you mean "MsgSnap"?"#
            ),
            (
                "expect value x == on on n1",
                #"19: "on" must be in quotes to be treated as data; "#
                    + #"expected a value such as 1, "two words" or @64KiB"#
            ),
            (
                "stop whn leader",
                #"6: "whn" does not belong here; expected one of when, off; "#
                    + #"did you mean "when"?"#
            ),
        ])
    func conditions(line: String, expected: String) {
        #expect(message(line) == expected)
    }

    func errors(_ text: String) -> [String] {
        let parser = SessionParser(file: "lesson.raft")
        do throws(ParseErrors) {
            let session = try parser.parse(Array(text.utf8))
            return ["no error: \(session.lines.count) lines"]
        } catch {
            return ParseErrorFormatter(Localizer()).messages(error)
        }
    }

    @Test("a file's errors are reported together, each with file, line and column")
    func file() {
        let text = "raftarium 1\ncluster nodes=3\n\npartion n1\nstep\n  run fast\n"
        #expect(
            errors(text) == [
                #"lesson.raft:4:1: "partion" is not a command; did you mean "partition"?"#,
                #"lesson.raft:6:7: "fast" is not a duration; "#
                    + "expected a duration such as 10ms, or the keyword until",
            ])
    }

    @Test("a file of another kind gets one error, but a script with a wrong first line its own")
    func otherKind() {
        let problem = "this is not a recording or a script; expected raftarium 2 as the first line"
        let page = "<!doctype html>\n<script>\nstep\n" + String(repeating: "f();\n", count: 200)
        #expect(errors(page) == ["lesson.raft:1:1: \(problem)"])
        #expect(errors("raftarum 2\ncluster nodes=3\nstep\n").joined().contains("did you mean"))
        #expect(errors("# mine\ncluster nodes=x\nstpe\n").count == 2)
    }

    @Test("a file must begin with its version")
    func version() {
        let missing =
            "the script does not start with a version line; expected raftarium 2 as the first line"
        #expect(errors("") == ["lesson.raft:1:1: \(missing)"])
        #expect(errors("# only this\n") == ["lesson.raft:1:1: \(missing)"])
        #expect(errors("\n cluster nodes=3\nstep\n") == ["lesson.raft:2:2: \(missing)"])
        #expect(
            errors("raftarium 1\nraftarium 1\n")
                == [#"lesson.raft:2:1: "raftarium" belongs only on the first line"#])
        #expect(errors("raftarium 3\ncluster nodes=3\nstep").count == 1)
    }

    @Test("exactly one cluster line must come first, and a missing one is reported once")
    func cluster() {
        let lack = #""step" needs a cluster; expected a line such as "cluster nodes=5" before it"#
        #expect(errors("raftarium 1\nsay \"x\"\n step\nstep\n") == ["lesson.raft:3:2: \(lack)"])
        #expect(
            errors("raftarium 1\ncluster nodes=3\nstep\ncluster nodes=5\n") == [
                #"lesson.raft:4:1: "cluster" appears a second time; "#
                    + "expected only one cluster per session"
            ])
        #expect(errors("raftarium 1\ncluster nods=3\nstep\n").count == 1)
    }
}
