import Localization
import Narrators
import RaftSim
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Event descriptors")
struct EventDescriptorTests {
    /// Scripts that produce many otherwise rare events.
    private static let sessions = [
        """
        set loss=5% duplicate=5% gc-limit=8 gc-tick=20ms
        run until leader
        workload clients=3 rate=100/s
        run 300ms
        crash leader
        run 300ms
        partition n1 n2 | n3 n4 n5
        run 500ms
        heal
        run 1s
        """,
        """
        set checkquorum=on prevote=on async=on chunk=1KiB gc-limit=4 gc-tick=20ms
        run until leader
        isolate n2
        workload clients=2 rate=200/s
        run 400ms
        heal
        run 500ms
        change leader l2
        run 200ms
        transfer leader n3
        run 300ms
        read n4 "x"
        run 200ms
        """,
    ]

    @Test("every placeholder in an event's message is filled", arguments: sample(1, of: sessions))
    func places(_ session: String) {
        let model = modelAfter(session)
        var kinds: Set<String> = []
        for event in model.history.events {
            let told = event.kind.descriptor
            kinds.insert(told.name)
            let sentence = EventNarrator(model.l10n).sentence(event.kind, at: event.node)
            #expect(!sentence.contains("{"), "\(told.name): \(sentence)")
            guard let phrase = told.messageKey.map({ MessageKey(stringLiteral: $0) }) else {
                continue
            }
            let filled = Set(told.operands.map(\.placeholder) + ["node", "count"])
            let places = MessageCatalog.english.placeholders(of: phrase) ?? ["no text"]
            #expect(Set(places).isSubset(of: filled), "\(told.name)")
        }
        #expect(kinds.count > 25)
    }

    @Test("an event's level and subject match its full descriptor", arguments: sessions)
    func brief(_ session: String) {
        for event in modelAfter(session).history.events {
            let told = event.kind.descriptor
            #expect(event.kind.level == told.level && event.kind.subject == told.subject)
        }
    }
}
