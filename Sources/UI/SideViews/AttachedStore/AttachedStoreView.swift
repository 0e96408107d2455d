import RaftSim
import TerminalUI

/// The contents of a side view for an attached store.
protocol AttachedStoreRows {
    /// - Parameter store: that of the context's world.
    init(_ store: AttachedStore, in context: SideContext)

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
    let context: SideContext

    private var contents: Rows? {
        context.world.attachedStore.map { Rows($0, in: context) }
    }

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let rows = contents?.rows ?? []
        let width = rows.filter { !$0.contents.isEmpty }.map { $0.name.count }.max() ?? 0
        let first = min(context.offset, max(0, rows.count - rect.height))
        for (index, row) in rows.dropFirst(first).prefix(rect.height).enumerated() {
            var pen = TableRowWriter(rect.row(index))
            let room = row.contents.isEmpty ? pen.remaining : min(width + 3, rect.width / 2)
            pen.put(" " + row.name, room, row.style, on: &buffer)
            pen.put(row.contents, pen.remaining, row.style, on: &buffer)
        }
    }

    func lastOffset(in rect: Rect) -> Int {
        max(0, (contents?.rows.count ?? 0) - rect.height)
    }

    var note: String { contents?.note ?? "" }

    var spoken: [String] {
        (contents?.rows ?? []).dropFirst(context.offset).prefix(40).map {
            $0.contents.isEmpty ? $0.name : "\($0.name): \($0.contents)"
        }
    }
}
