import Narrators
import RaftSim
import Testing

@testable import Controls
@testable import Debugger
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("A chain of causes without a UI")
struct CauseChainTests {
    @Test("it leads from a new leader to the crash of the old one, along the same rows as w")
    func election() throws {
        var model = modelAfter("campaign n1\nrun 50ms\ncrash n1\nrun until leader", nodes: 3)
        let headline = model.state.story.events[try #require(model.state.explainedRow).headline]
        let win = try #require(model.history.event(numbered: headline.number))
        var chain = try #require(
            CauseChain(from: win, in: model.history, model.state.commands, model.l10n))
        while chain.extend() {}

        let end = try #require(chain.end)
        #expect(model.history.action(atMove: end.moves.lowerBound)?.given.description == "crash n1")
        for link in chain.links {
            press("w", on: &model)
            while model.state.isSearching { model.advanceSearch() }
            let shown = WhyViewModel(try #require(model.state.explainedRowNumber), in: model.state)
            #expect(WhyViewModel(link).sentence == shown.sentence)
            #expect(WhyViewModel(link).causeSentence == shown.causeSentence)
        }
        #expect(model.state.hasConfirmedCause)
    }
}
