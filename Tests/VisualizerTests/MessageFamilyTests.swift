import Localization
import Narrators
import RaftSim
import Testing

@testable import Controls
@testable import Panes
@testable import SideViews
@testable import UIState
@testable import Visualizer

@Suite("Message families")
struct MessageFamilyTests {
    private static func keys<Cases: CaseIterable>(_: Cases.Type, in families: String...) -> [String]
    {
        families.flatMap { family in Cases.allCases.map { "\(family).\($0)" } }
    }

    @Test("every case whose name selects a message has one")
    func everyCase() {
        let families: [[String]] = [
            Self.keys(Role.self, in: "role.letter", "role.name"),
            Self.keys(MessageKind.self, in: "message.name", "message.short"),
            Self.keys(InputRefusal.self, in: "refusal"),
            Self.keys(ParseError.Counted.self, in: "parse.number"),
            Self.keys(ActionRow.Group.self, in: "action.group"),
            Self.keys(ReadyPhase.self, in: "loop.name"),
            Self.keys(LoopPhase.self, in: "loop.name", "loop.purpose", "loop.labPurpose"),
            Self.keys(CallStatus.self, in: "loop.status"),
            Self.keys(WriteBatch.Fate.self, in: "disk.fate"),
            Self.keys(SideView.self, in: "view.short"),
            Self.keys(RuleSet.self, in: "ruleSet.summary"),
            Self.keys(Detail.self, in: "screen.detail"),
            Self.keys(HelpTopic.self, in: "help.topic"),
        ]
        let known = Set(MessageCatalog.english.keys.map(\.key))
        #expect(Set(families.joined()).subtracting(known) == [])
    }
}
