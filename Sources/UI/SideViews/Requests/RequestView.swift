import Narrators
import RaftSim
import TerminalUI

/// One request followed from the client to its answer: its stages, where it is now, and how long
/// each stage took.
struct RequestView: View {
    let context: SideContext

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        guard let record = context.followedRequest else {
            return ParagraphView(say("request.none"), .textDim).render(in: rect, on: &buffer)
        }
        StageChartView(chart: RequestChart(record, in: context.world, l10n).chart, l10n: l10n)
            .render(
                in: rect, on: &buffer)
    }
}

extension RequestView: SidePane {
    var note: String {
        context.l10n.say("screen.open", count: context.world.requests.openCount)
    }
    var spoken: [String] { LinearNetworkPresenter(context).request() }
    /// Moving past the newest request goes back to following the newest.
    func move(by change: Int) -> SideMove {
        let records = context.world.requests.records
        guard
            let index = records.firstIndex(where: { $0.number == context.followedRequest?.number }),
            index + change < records.count
        else { return .request(nil) }
        return .request(records[max(0, index + change)].number)
    }
}
