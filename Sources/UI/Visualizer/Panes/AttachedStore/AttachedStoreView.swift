import RaftSim
import TerminalUI

/// The contents of a side view for an attached store.
protocol AttachedStoreRows {
    /// - Parameter store: that of the model's world.
    init(_ store: AttachedStore, in model: Model)

    var rows: [AttachedStoreRow] { get }
    /// The note at the end of the view's title.
    var note: String { get }
}

struct AttachedStoreRow {
    var name: String
    /// Empty for a row that is only a heading or a remark.
    var contents = ""
    var style = StyleRole.text
}

/// A side view for an attached store: rows with a name, and contents that line up.
struct AttachedStoreView<Rows: AttachedStoreRows>: SidePane {
    @Shared var model: Model

    private static func contents(_ model: Model) -> Rows? {
        model.world.attachedStore.map { Rows($0, in: model) }
    }

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let rows = Self.contents(model)?.rows ?? []
        let width = rows.filter { !$0.contents.isEmpty }.map(\.name.count).max() ?? 0
        let first = min(model.selection.sideOffset, max(0, rows.count - rect.height))
        for (index, row) in rows.dropFirst(first).prefix(rect.height).enumerated() {
            var pen = TableRowWriter(rect.row(index))
            let room = row.contents.isEmpty ? pen.remaining : min(width + 3, rect.width / 2)
            pen.put(" " + row.name, room, row.style, on: &buffer)
            pen.put(row.contents, pen.remaining, row.style, on: &buffer)
        }
    }

    func lastOffset(in rect: Rect) -> Int {
        max(0, (Self.contents(model)?.rows.count ?? 0) - rect.height)
    }

    static func note(_ model: Model) -> String { contents(model)?.note ?? "" }

    static func spoken(_ model: Model) -> [String] {
        (contents(model)?.rows ?? []).dropFirst(model.selection.sideOffset).prefix(40).map {
            $0.contents.isEmpty ? $0.name : "\($0.name): \($0.contents)"
        }
    }
}

extension Model {
    /// If a store has failed at the cursor, shows its disk.
    package mutating func showFailedStore() {
        guard world.attachedStore != nil, let node = world.stoppingFinding?.node, node != .none
        else { return }
        (selection.side, selection.sideOffset, selection.failedStore) = (.disk, 0, node)
        if selectedNode != node { selectedNode = nil }
        selection.focus = .messages
    }
}
