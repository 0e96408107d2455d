import RaftSim

/// What panes and modes may ask about the lines of the user's code behind an attached cluster.
package protocol SourceFacts: AnyObject, Sendable {
    var isOpen: Bool { get }
    func listing(in state: ScreenState) -> SourceListing
    /// The fields of the user's own structs; empty if they are unknown.
    func fields(of node: NodeID, in state: ScreenState) -> [(text: String, isChanged: Bool)]
    func fields(ofMessage number: Int, in state: ScreenState) -> [(name: String, value: String)]
}

/// What the Source pane shows.
package struct SourceListing {
    /// A line of code, a field, or a heading.
    package struct Row {
        package let code: String
        package let isChange: Bool
        package let isSelected: Bool
        package var (number, values, heading): (Int?, String, String?) = (nil, "", nil)
        package var (isFolded, hasBreakpoint) = (false, false)

        package init(code: String, isChange: Bool, isSelected: Bool) {
            (self.code, self.isChange, self.isSelected) = (code, isChange, isSelected)
        }
    }

    package var (title, rows): (String, [Row]) = ("", [])
    /// The selected line in full, and its values.
    package var (code, values, selectedValue): (String, [String], Int) = ("", [], 0)
    package let note: String

    package init(note: String) { self.note = note }

    package var spoken: [String] {
        let lines = rows.map { $0.heading ?? "\($0.number ?? 0) \($0.code); \($0.values)" }
        return ([title, note] + lines).filter { !$0.isEmpty }
    }
}
