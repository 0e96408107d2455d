import Narrators
import RaftSim
import TerminalUI

/// What a node has at the start of its wire: the snapshot that it sends, and the user's client.
struct WireHead {
    /// The columns of the wires, up to the trunk.
    let columns: Range<Int>
    /// The first column that a client's label may cover.
    let minColumn: Int
    let lines: Int
    /// The rows whose wires have a message.
    let busyRows: Set<Int>
    let data: DataFormatter
    let l10n: Localizer

    /// Room for `snapshot 1–44` in brackets.
    static let tileWidth = 15
    private static let maxTileWidth = 26
    /// Room for `snapshot`.
    private static let minTileWidth = 8

    /// Draws one tile for a node's attempts. Several receivers share a snapshot.
    func draw(_ attempts: [SnapshotProgress], _ y: Int, on canvas: inout Canvas) {
        guard let newest = attempts.last, columns.count >= Self.minTileWidth else { return }
        let stage: SnapshotAttempt.Stage = newest.attempt.stage
        let tile = Tile(columns: columns.prefix(Self.maxTileWidth), isSolid: stage > .generating)
        let name: [String] = [
            SnapshotFormatter(newest, l10n).name, l10n.say("snapshot.label.unnamed"),
        ]
        let nodes: String = l10n.list(
            NodeSet(attempts.filter { $0.attempt.stage == stage }.map(\.attempt.receiver)))
        let state: [String] =
            switch stage {
            case .generating: l10n.forms("snapshot.label.generating", ["nodes": nodes])
            case .generated, .chosen: l10n.forms("snapshot.label.generated", ["nodes": nodes])
            default: []
            }
        guard lines > 1 else { return tile.draw(state + name, y, isBold: true, on: &canvas) }
        let addressed: [String] =
            state.isEmpty
            ? [] : name.map { l10n.say("snapshot.label.addressed", ["name": $0, "nodes": nodes]) }
        tile.draw(addressed + name, y, isBold: true, on: &canvas)
        let contents: [String] = newest.attempt.data.map(data.forms) ?? []
        tile.draw(state.isEmpty ? contents : state.suffix(1), y + 1, on: &canvas)
    }

    /// Draws the client below the wire. It takes the place of a tile's second line if it has to,
    /// but never that of a message, a cut or a marker.
    func draw(
        _ request: UserRequest, term: Term, besideTile: Bool, _ y: Int, on canvas: inout Canvas
    ) {
        let coversTile: Bool = besideTile && lines < 3
        // A snapshot is newer than the last OK.
        if coversTile, request.isSuccess { return }
        func isBusy(_ row: Int) -> Bool {
            busyRows.contains(row)
                || !canvas.longestRun(of: .linkCut, columns.lowerBound, columns.upperBound, row)
                    .isEmpty
        }
        let isSecondLineFree: Bool = lines > 1 && !besideTile && !isBusy(y + 1)
        let row: Int = y + min(lines - 1, isSecondLineFree ? 1 : 2)
        let end: Int = isBusy(row) ? columns.lowerBound : columns.upperBound
        let free = canvas.freeColumns(minColumn, columns.lowerBound, row, atEnd: true)
        let labels: [String] = UserRequestFormatter(request, l10n).labels
        var text: String = canvas.fitting(
            labels.flatMap { [" \($0) ", $0] }, end - free.lowerBound)
        if text.isEmpty {
            // The ending of a request is worth covering the end of the applied line.
            let wider = canvas.freeColumns(
                minColumn, columns.lowerBound, row, atEnd: true, orApplied: true)
            text = canvas.fitting(labels.suffix(1), end - wider.lowerBound)
        }
        guard !text.isEmpty else { return }
        let start: Int = min(columns.lowerBound, end - canvas.width(text))
        // Half of a tile would be unreadable.
        if lines == 2 { canvas.fill(" ", columns.lowerBound, end, row, .background) }
        let (style, modifiers): (StyleRole, Modifiers) =
            switch request.outcome {
            case .waiting, .forwarded: (.messageSnapshot, .pale)
            case .unknown, .refusal(.staleCommand): (.noticeWarning, .bold)
            default: (request.isSuccess ? .term(term) : .messageReplyNo, [.solid, .bold])
            }
        let right: Int = canvas.put(text, start, row, style, modifiers)
        canvas.keepWhole(start..<right, row)
    }
}
