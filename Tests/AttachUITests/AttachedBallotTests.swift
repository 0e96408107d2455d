import RaftSim
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("The ballot grid for attached code")
struct AttachedBallotTests {
    @Test(
        "every cell and tally is true at every step of a random run",
        arguments: [[], [ToyRaft.Quirk.hidesLog], [.neverVotes]])
    func claims(quirks: [ToyRaft.Quirk]) throws {
        for seed in requestedSeeds("CLAIM_RUNS") ?? sample(1, of: Array(1...8)) {
            let screen = try AttachedScreen(Set(quirks))
            var (random, witness, answers) = (Random(seed: UInt64(seed)), BallotWitness(), 0)
            for _ in 0..<60 {
                let node = NodeID(1 + random.next(below: 3))
                var commands = [
                    "timeout \(node)", "timeout \(node)", "restart \(node)", "propose \(node) x=1",
                ]
                if case let flights = screen.model.world.network.numbersInFlight, !flights.isEmpty {
                    let number = flights[random.next(below: flights.count)]
                    commands += (["drop", "duplicate"] + repeatElement("deliver", count: 12)).map {
                        "\($0) m\(number)"
                    }
                }
                let start = screen.model.history.moves
                screen.model.acceptCommand(commands[random.next(below: commands.count)])
                var history = screen.model.history
                history.go(toMove: start)
                while !history.isAtTip, history.stepForward() {
                    witness.observe(Array(history.events[history.lastMove]), in: history.world)
                }
                let faults = witness.faults(in: screen.model.world, counted: screen.adapter.voters)
                try #require(faults == [], "seed \(seed)")
                answers += history.world.campaigns.all.count { $0[node].reply != nil }
            }
            #expect(answers > 0)
        }
    }

    @Test("a double vote is two yeses in one row, even after the first winner is established")
    func doubleVote() throws {
        let screen = try AttachedScreen(
            [.votesTwice],
            after: "isolate n3; timeout n1; settle; heal; timeout n3; deliver n3 -> n2")
        #expect(screen.text.contains(/n2 follower.* ! yes +! yes .*\n.* counted +in flight/))
    }

    @Test("a leader with too few votes shows its tally, and a refusal has no invented reason")
    func tooFew() throws {
        let screen = try AttachedScreen(
            [.neverVotes, .winsOnAnyReply], after: "timeout n1; deliver n1 -> n2; deliver n2 -> n1")
        #expect(screen.text.contains(/n1 LEADER.* ●○│○ .*\n.* won with too few/))
        #expect(screen.text.contains(/n2 follower.* no *\n/))
    }

    @Test("a reply that leaves in a later step with an old term is still shown in flight")
    func lateReply() throws {
        let screen = try AttachedScreen(
            [.repliesLate], after: "timeout n1; deliver n1 -> n2; tick n2")
        #expect(
            screen.text.contains(/n2 follower.* yes *\n.*◄ yes .* in flight/)
                && !screen.text.contains("not sent yet"))
    }

    @Test("a lost request is not final, because the code may resend it")
    func lostRequests() throws {
        let screen = try AttachedScreen(after: "timeout n1; drop n1 -> n2; drop n1 -> n3")
        #expect(screen.text.contains("request lost") && screen.text.contains("needs 1 more"))
    }

    @Test("a dropped request is not said to be dropped on purpose")
    func dropped() throws {
        let screen = try AttachedScreen([], after: "timeout n1; drop n1 -> n2")
        #expect(screen.text.contains("dropped"))
        #expect(!screen.text.contains("on purpose"))
    }
}
