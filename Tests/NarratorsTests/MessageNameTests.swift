import RaftSim
import Testing

@testable import Narrators

@Suite("History names a message as its wire does")
struct MessageNameTests {
    @Test("a vote request that is sent again")
    func resentVoteRequest() {
        for l10n in [
            Localizer(wording: .paper), Localizer(wording: .etcd), Localizer(wording: .tinykv),
        ] {
            let sentence: String = EventNarrator(l10n).sentence(
                .timer(.resendDue(term: 2)), at: NodeID(1))
            #expect(sentence.contains(" \(l10n.name(MessageKind.vote)) "))
        }
    }
}
