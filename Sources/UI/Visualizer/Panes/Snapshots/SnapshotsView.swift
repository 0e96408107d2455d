import RaftSim
import TerminalUI

/// The Snapshots pane, from creating a snapshot to loading it: a row for each transfer or region
/// worker task, and below them the snapshot files on the disks.
struct SnapshotsView: View {
    @Shared var model: Model
    /// Rows by which the list is scrolled.
    let offset: Int

    /// How far it can be scrolled.
    func lastOffset(in rect: Rect) -> Int {
        max(0, SnapshotRow.all(in: model.world).count - rect.height)
    }

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let world = model.world
        let rows = SnapshotRow.all(in: world)
        if rows.isEmpty {
            buffer.write(
                "  " + model.l10n.say("snapshots.noSnapshotIsUnder"), .textDim, in: rect.row(0))
        }
        // The items share the available rows; if there are too few, the list scrolls.
        let share = rect.height / max(1, rows.count)
        let first = share > 0 ? 0 : min(offset, rows.count - rect.height)
        var rest = rect
        for row in rows.dropFirst(first) where rest.height > 0 {
            let view = SnapshotRowView(row: row, l10n: model.l10n)
            rest = rest.dropFirst(rows: view.render(atMost: max(1, share), in: rest, on: &buffer))
        }
        let gap = rest.height > 2 || rows.isEmpty ? 1 : 0
        renderFiles(world, in: rest.dropFirst(rows: gap), on: &buffer)
    }

    private func renderFiles(_ world: Simulation, in rect: Rect, on buffer: inout ScreenBuffer) {
        guard let access = world.access else { return }
        let nodes = world.nodes.filter { !$0.peer(access).disk.files.isEmpty }
        let lines = nodes.prefix(rect.height).map { node in
            let files = node.peer(access).disk.files.map { file in
                "\(file.name) \(model.l10n.size(file.bytes.count))"
                    + (file.isApplied ? " " + model.l10n.say("snapshots.takenOver") : "")
            }
            return "  \(model.l10n.name(node.id))  \(files.joined(separator: ", "))"
        }
        buffer.write(lines.map { StyledLine($0, .textDim) }, in: rect)
    }
}

/// One thing that happens to a snapshot at this moment.
struct SnapshotRow {
    enum State {
        case generating(attempt: Int, TaskProgress)
        /// A snapshot is wanted, but the region worker has not started on it yet.
        case wanted(failed: Int)
        case sending(TransferViewModel)
        case applying(TaskProgress?)
    }

    let node: NodeID
    /// The receiver, if the snapshot is being sent.
    var peer: NodeID?
    var position: Position?
    /// The size in bytes, if known.
    var size: Int?
    let state: State
    var receiver: NodeState?

    /// The rows for all running nodes, transfers first.
    static func all(in world: Simulation) -> [SnapshotRow] {
        guard let access = world.access else { return [] }
        let up = world.nodes.filter(\.isUp)
        let transfers = up.flatMap { node in
            node.peer(access).outgoing.map { transfer in
                SnapshotRow(
                    node: node.id, peer: transfer.to, position: transfer.position,
                    size: transfer.size, state: .sending(TransferViewModel(transfer, node, world)),
                    receiver: world.node(transfer.to).map(NodeState.init))
            }
        }
        return transfers + up.compactMap { task(of: $0, world, access) }
    }

    private static func task(of node: Node, _ world: Simulation, _ access: SimulatorAccess)
        -> SnapshotRow?
    {
        let worker = node.peer(access).regionWorker
        let elapsed = TaskProgress(
            from: node.regionTask.start, to: node.regionTask.end, now: world.now)
        switch worker.current {
        case .generate(let state):
            return SnapshotRow(
                node: node.id, position: state.position, size: state.data.byteCount,
                state: .generating(attempt: worker.tries + 1, elapsed))
        case .apply(let position):
            return SnapshotRow(
                node: node.id, position: position,
                size: node.peer(access).disk.file(at: position)?.bytes.count,
                state: .applying(elapsed))
        case nil:
            if worker.isApplying { return SnapshotRow(node: node.id, state: .applying(nil)) }
            guard worker.isWanted else { return nil }
            return SnapshotRow(node: node.id, state: .wanted(failed: worker.tries))
        }
    }
}

/// A transfer, chunk by chunk.
struct TransferViewModel {
    /// The state of a chunk. `lost` means that it was sent but is not there; a chunk that is
    /// going to be lost still counts as `inFlight`.
    enum Chunk { case unsent, inFlight, lost, arrived, acknowledged }

    let transfer: OutgoingSnapshot
    let chunks: [Chunk]
    /// Chunks and bytes that the receiver holds.
    let received: Int
    let bytesReceived: Int
    /// Bytes per virtual second since the transfer began; nil until something has arrived.
    let rate: Int?

    init(_ transfer: OutgoingSnapshot, _ node: Node, _ world: Simulation) {
        self.transfer = transfer
        let receiver = world.node(transfer.to)
        var states = (0..<transfer.count).map { number -> Chunk in
            if receiver?.holds(chunk: number, of: transfer) == true {
                return number < transfer.acknowledged ? .acknowledged : .arrived
            }
            return number < transfer.next ? .lost : .unsent
        }
        for flight in world.network.flights {
            guard case .chunk(let chunk) = flight.cargo, chunk.transfer == transfer.number,
                chunk.message.from == node.id, states[chunk.number] != .acknowledged,
                states[chunk.number] != .arrived
            else { continue }
            states[chunk.number] = .inFlight
        }
        chunks = states
        let held = states.indices.filter { [.acknowledged, .arrived].contains(states[$0]) }
        received = held.count
        bytesReceived = held.reduce(0) { $0 + transfer.size(ofChunk: $1) }
        let span = world.now.microseconds - transfer.startedAt
        rate = bytesReceived > 0 && span > 0 ? bytesReceived * 1_000_000 / span : nil
    }

    /// How many chunks are in each state; states without chunks are left out.
    var counts: [Chunk: Int] {
        chunks.reduce(into: [:]) { counts, chunk in counts[chunk, default: 0] += 1 }
    }

    /// The remaining time at the average rate so far.
    var left: Duration? {
        guard let rate, rate > 0 else { return nil }
        let bytes = transfer.size - bytesReceived
        return Duration(microseconds: bytes * 1_000_000 / rate)
    }

    /// Fits the chunks into `count` cells. A cell that covers several chunks shows the first of
    /// these states that any of them has: lost, in flight, unsent, arrived, acknowledged.
    func cells(_ count: Int) -> [Chunk] {
        guard count > 0, !chunks.isEmpty else { return [] }
        guard chunks.count > count else { return chunks }
        return (0..<count).map { cell in
            let range = cell * chunks.count / count..<(cell + 1) * chunks.count / count
            let part = chunks[range]
            return [Chunk.lost, .inFlight, .unsent, .arrived].first(where: part.contains)
                ?? .acknowledged
        }
    }
}

extension SnapshotsView: SidePane {
    init(model: Model) { self.init(model: model, offset: model.selection.sideOffset) }

    static func note(_ model: Model) -> String {
        model.l10n.say("screen.underWay", count: SnapshotRow.all(in: model.world).count)
    }

    static func spoken(_ model: Model) -> [String] { LinearNetworkPresenter(model).snapshots() }
}
