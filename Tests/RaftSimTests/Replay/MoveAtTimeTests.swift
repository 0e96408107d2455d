import RaftSim
import Testing

@Suite("Finding the move at a time")
struct MoveAtTimeTests {
    @Test("a later move without events is not taken for an earlier one")
    func moveWithoutEvents() throws {
        let script = """
            run until leader; run 30ms; propose leader put k0 1; run 7ms; propose leader put k1 1
            run 7ms; isolate n1; run 1ms; propose leader put k3 1; run 1ms; client c5 put k4 1
            run 40ms; isolate n2; run 40ms; partition leader | followers; run 607ms; heal; run 600ms
            """
        let setup = ClusterSetup(nodeCount: 3, seed: 39, options: Options(rules: .tinykv))
        var runner = SessionRunner(history: History(setup: setup))
        for line in script.split(whereSeparator: ";\n".contains) {
            _ = runner.run(try #require(try SessionParser().parseLine(String(line))))
        }
        let end: History = try #require(runner.history)
        var reader: History = end
        reader.go(toMove: 0)
        var silentMoves = 0
        while !reader.isAtTip {
            let (moves, time) = (reader.moves, reader.world.now)
            _ = reader.stepForward()
            guard reader.lastMove.isEmpty, reader.world.lastStepAt > time else { continue }
            silentMoves += 1
            #expect(end.move(at: time) == moves)
        }
        #expect(silentMoves > 0)
    }
}
