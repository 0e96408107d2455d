/// The true form of something that some cells can only approximate. An SVG and a browser draw it
/// in place of those cells, behind all others. A terminal ignores it.
package struct Outline: Equatable, Sendable {
    /// In columns and rows, from the top left corner of the screen.
    package struct Place: Equatable, Sendable {
        package let x: Double
        package var y: Double

        package init(x: Double, y: Double) { (self.x, self.y) = (x, y) }
    }

    /// All lengths are in columns.
    package enum Form: Equatable, Sendable {
        case disc(radius: Double)
        /// Clockwise from the top, to the direction `end`, which has the length 1.
        case arc(radius: Double, width: Double, end: Place, isLong: Bool)
        /// Its end is relative to its start.
        case line(end: Place, width: Double)
        /// One line of text, as large as its room allows.
        case heading(String, room: Size)
    }

    package let form: Form
    /// The middle of a disc or an arc, the start of a line, or the top left corner of a heading.
    package private(set) var place: Place
    /// It has the color of this cell's character.
    package let ink: Cell
    /// What it replaces, unless something else has been written there since.
    private(set) var cells: [(point: Point, cell: Cell)]

    package static func == (first: Outline, second: Outline) -> Bool {
        first.form == second.form && first.place == second.place && first.ink == second.ink
    }

    func lowered(by rows: Int) -> Outline {
        var moved: Outline = self
        moved.place.y += Double(rows)
        for index in cells.indices {
            let point: Point = cells[index].point
            moved.cells[index].point = Point(x: point.x, y: point.y + rows)
        }
        return moved
    }

    func touches(_ area: Rect) -> Bool { cells.contains { area.contains($0.point) } }
}

extension ScreenBuffer {
    /// Says what the cells at some points stand for, as they are now.
    package mutating func addOutline(
        _ form: Outline.Form, at place: Outline.Place, _ style: StyleRole, _ modifiers: Modifiers,
        for points: [Point]
    ) {
        guard keepsOutlines else { return }
        let ink = Cell(scalar: " ", width: 1, style: style, modifiers: modifiers)
        let cells = points.filter(bounds.contains).map { (point: $0, cell: self[$0.x, $0.y]) }
        outlines.append(Outline(form: form, place: place, ink: ink, cells: cells))
    }

    /// Keeps outlines from showing through an area that is filled.
    mutating func eraseOutlines(in area: Rect) {
        guard coversOutlines else { return outlines.removeAll { $0.touches(area) } }
        outlines.removeAll { $0.cells.allSatisfy { area.contains($0.point) } }
        coveringAreas.removeAll { area.intersection($0) == $0 }
        if outlines.contains(where: { $0.touches(area) }) { coveringAreas.append(area) }
    }

    /// The outlines that are still to be seen, and the indexes of the cells that they replace.
    package var visibleOutlines: (outlines: [Outline], replaced: [Int]) {
        var visible: (outlines: [Outline], replaced: [Int]) = ([], [])
        for outline in outlines {
            let intact = outline.cells.filter { self[$0.point.x, $0.point.y] == $0.cell }
            guard !intact.isEmpty else { continue }
            visible.outlines.append(outline)
            visible.replaced += intact.map { $0.point.y * size.width + $0.point.x }
        }
        return visible
    }
}
