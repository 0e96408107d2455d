import RaftSim
import Narrators
import TerminalUI

/// One request followed from the client to its answer: its stages, where it is now, and how long
/// each stage took.
struct RequestView: View, ModelLocalizing {
    @Shared var model: Model

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        guard let record = model.followedRequest else {
            return ParagraphView(say("request.none"), .textDim).render(in: rect, on: &buffer)
        }
        StageChartView(chart: RequestChart(record, in: model.world, l10n).chart, l10n: l10n).render(
            in: rect, on: &buffer)
    }
}

extension RequestView: SidePane {
    static func note(_ model: Model) -> String {
        model.l10n.say("screen.open", count: model.world.requests.openCount)
    }
    static func spoken(_ model: Model) -> [String] { LinearNetworkPresenter(model).request() }
    static func move(_ model: inout Model, by change: Int) {
        model.selection.moveRequest(by: change, in: model.world)
    }
}
