import RaftSim
import Testing

@testable import Scenes

@Suite("Old news leaves a scene")
struct NewsTests {
    private let n1 = NodeID(1)
    private let answered = "campaign n1; run 50ms; propose n1 put x 1; run until answered == 1"

    @Test(
        "an answer leaves when its node crashes or another leader is elected",
        arguments: ["crash n1", "crash n1; restart n1", "campaign n2; run until leader == n2"])
    func answer(event: String) throws {
        #expect(try sceneAfter(answered + "; run 25ms")[n1].request?.isSuccess == true)
        #expect(try sceneAfter("\(answered); \(event)")[n1].request == nil)
    }

    @Test("a request that a crash has ended is still news")
    func unknownOutcome() throws {
        let scene = try sceneAfter("campaign n1; run 50ms; propose n1 put x 1; crash n1")
        #expect(scene[n1].request?.isWaiting == false)
    }

    @Test("ballots leave when the winner appends a command, unless the page is about them")
    func ballots() throws {
        let won = "campaign n1; run until leader; isolate n1"
        let writing = won + "; propose n1 put x 1; run 10ms"
        #expect(try sceneAfter(won + "; run 10ms").ballots != nil)
        #expect(try sceneAfter(writing).ballots == nil)
        #expect(try sceneAfter(writing, focus: "ballots").ballots != nil)
    }
}
