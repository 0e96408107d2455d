import RaftSim
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

extension ScriptErrorTests {
    @Test("a nonexistent node is reported before anything runs")
    func absentNodes() throws {
        let text = """
            raftarium 1
            cluster nodes=3
            crash n9
            partition n1 n2 | n3..n4
            run until n4.role == leader
            look n9
            expect not n9.alive == yes
            propose n1 put n9 n9
            """
        let stranger = "which does not exist; expected nodes up to n3"
        #expect(
            errors(text) == [
                "lesson.raft:3:7: \"n9\" names n9, \(stranger)",
                "lesson.raft:4:19: \"n3..n4\" names n4, \(stranger)",
                "lesson.raft:5:11: \"n4\" names n4, \(stranger)",
            ])
        // With `admitsAbsentNodes`, the line is refused at run time instead.
        let patient = SessionParser(admitsAbsentNodes: true)
        let lines = Array("raftarium 1\ncluster nodes=3\ncrash n9\n".utf8)
        let refusals = try Walkthrough(try patient.parse(lines)).refusals
        #expect(refusals.map { "\($0.line.number) \($0.reason)" } == ["3 noSuchNode"])
    }
}
