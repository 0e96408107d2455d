import Localization
import Narrators
import RaftSim
import TerminalUI

/// The clients: each one's request and target node, what it is waiting for, and its totals.
struct ClientsView: View {
    let context: SideContext

    /// How many requests are listed that were proposed at a node, without a numbered client.
    private static let maxDirectRequests = 5

    /// The newest of those, newest first. Beside numbered clients, there is room for one.
    var directRequests: [String] {
        let records = context.world.requests.records.reversed().lazy.filter { $0.client == nil }
        return records.prefix(context.world.clients.isEmpty ? Self.maxDirectRequests : 1).map {
            let format = UserRequestFormatter(UserRequest($0), l10n)
            let label: String =
                $0.answer == .staleCommand ? format.labels[0] : format.labels.last ?? ""
            // Only the label of a request that still waits lacks the command.
            let ending: String =
                label.hasPrefix(format.command) ? label : "\(format.command): \(label)"
            return say(
                "clients.direct", "request" => $0.number, "node" => $0.node, "ending" => ending)
        }
    }

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let direct: [String] = directRequests
        buffer.write(direct.map { StyledLine(" \($0)", .text) }, in: rect)
        if !context.world.clients.isEmpty {
            let first = min(context.offset, lastOffset(in: rect))
            renderClients(from: first, in: rect.dropFirst(rows: direct.count), on: &buffer)
        } else if direct.isEmpty {
            ParagraphView(say("clients.none"), .textDim).render(in: rect, on: &buffer)
        }
    }

    private func renderClients(from first: Int, in rect: Rect, on buffer: inout ScreenBuffer) {
        let clients = context.world.clients
        let isWide = rect.width >= 70
        header(isWide, in: rect.row(0), on: &buffer)
        let body = rect.dropFirst(rows: 1)
        for (index, client) in clients.dropFirst(first).prefix(body.height).enumerated() {
            render(client, isWide, in: body.row(index), on: &buffer)
        }
    }

    /// How far the list can be scrolled below its titles.
    func lastOffset(in rect: Rect) -> Int {
        max(0, context.world.clients.count - max(1, rect.height - 1 - directRequests.count))
    }

    private func header(_ isWide: Bool, in rect: Rect, on buffer: inout ScreenBuffer) {
        var pen = TableRowWriter(rect)
        pen.put("", 5, .textDim, on: &buffer)
        pen.put(say("clients.waitsFor"), rect.width - (isWide ? 38 : 20), .textDim, on: &buffer)
        pen.right(say("clients.done"), 7, .textDim, on: &buffer)
        if isWide {
            pen.right(say("clients.retried"), 8, .textDim, on: &buffer)
            pen.right(say("clients.timedOut"), 10, .textDim, on: &buffer)
        }
        pen.right(say("clients.gaveUp"), pen.remaining, .textDim, on: &buffer)
    }

    private func render(
        _ client: Client, _ isWide: Bool, in rect: Rect, on buffer: inout ScreenBuffer
    ) {
        let viewModel = ClientViewModel(client, in: context.world, l10n)
        var pen = TableRowWriter(rect)
        pen.put(" \(client.id)", 5, .text, .bold, on: &buffer)
        let room = pen.take(rect.width - (isWide ? 38 : 20))
        buffer.write(fitting: viewModel.forms, viewModel.style, in: room.dropLast(columns: 1))
        pen.right("\(client.answeredCount)", 7, .text, on: &buffer)
        if isWide {
            pen.right("\(client.retriedCount)", 8, .text, on: &buffer)
            pen.right("\(client.timedOutCount)", 10, .text, on: &buffer)
        }
        pen.right(
            "\(client.gaveUpCount)", pen.remaining,
            client.gaveUpCount > 0 ? .messageReplyNo : .text,
            on: &buffer)
    }
}

/// What one client does at this moment.
struct ClientViewModel {
    /// From the longest form to the shortest.
    let forms: [String]
    let style: StyleRole

    init(_ client: Client, in world: Simulation, _ l10n: Localizer) {
        switch client.state {
        case .idle:
            forms = l10n.forms("clients.nothing")
            style = .textDim
        case .waiting(let request, let node, let since):
            let span = l10n.milliseconds(world.now - since)
            let command = client.command.map { CommandFormatter(l10n).full($0.payload) } ?? ""
            forms =
                client.attempts > 1
                ? l10n.forms(
                    "clients.waitsAgain",
                    "node" => node, "span" => span, "request" => request, "command" => command,
                    "attempt" => client.attempts)
                : l10n.forms(
                    "clients.waits",
                    "node" => node, "span" => span, "request" => request, "command" => command)
            style = client.attempts > 1 ? .messageDelayed : .text
        case .backingOff(let until):
            let span = l10n.milliseconds(until.elapsed(since: world.now))
            let reason = client.lastRefusal.map { ": \(CommandFormatter(l10n).answer($0))" } ?? ""
            forms = l10n.forms(
                "clients.asksAgain", "node" => client.target, "span" => span, "reason" => reason)
            style = .messageDelayed
        }
    }
}

extension ClientsView: SidePane {
    var note: String {
        context.world.clients.isEmpty ? "" : "\(context.world.clients.count)"
    }
    var spoken: [String] { LinearNetworkPresenter(context).clients() }
}
