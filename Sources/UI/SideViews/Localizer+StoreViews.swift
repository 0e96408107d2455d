import Localization
import Narrators

/// The wording that the Ready loop and Disk views share.
extension Localizer {
    /// A plain name or, in TinyKV's words, the one in its source code, which is never translated.
    func name(_ plain: String, lab: String) -> String {
        wording == .tinykv ? lab : plain
    }

    /// A list with fewer and fewer of its items: `a, b, c`, `a, b +1 more`, `a +2 more`.
    /// - Parameter total: the length of the whole list, of which `items` is the start.
    func shortenedLists(_ items: [String], of total: Int) -> [String] {
        items.indices.reversed().map { last in
            let list: String = typeset(items[...last].joined(separator: ", "))
            let omitted = total - last - 1
            return omitted == 0 ? list : say("loop.andMore", count: omitted, "list" => list)
        }
    }
}
