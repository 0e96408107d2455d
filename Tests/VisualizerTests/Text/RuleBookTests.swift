import RaftSim
import ContentLibrary
import Testing

@testable import Narrators

@Suite("The rule book")
struct RuleBookTests {
    @Test("every lesson that it names exists")
    func lessons() {
        let names = Set(ScenarioLibrary.all.map(\.name))
        for rule in Rule.allCases {
            if let lesson = rule.row.lesson { #expect(names.contains(lesson), "\(rule)") }
        }
    }

    @Test("every invariant belongs to a rule, and every injected bug's rule has a lesson")
    func complete() {
        let watched = Set(Rule.allCases.flatMap(\.checks))
        #expect(watched == Set(Invariant.allCases))
        for bug in Bug.allCases { #expect(bug.rule.row.lesson != nil, "\(bug)") }
    }
}
