/// What a click on a part of the screen does. Views offer it while they draw that part, so what is
/// clicked is always what is seen.
package enum Click: Hashable, Sendable {
    /// Does what these keys do.
    case keys([Key])
    /// Chooses an item of the top mode's list.
    case item(Int)
    /// Does nothing, as on the empty part of a window.
    case ignored
}

/// A part of the screen with its click; nil leaves the click to the modes.
struct ClickArea: Equatable, Sendable {
    let rect: Rect
    let click: Click?
}

extension ScreenBuffer {
    /// Says what a click in `rect` does. This covers what was offered there before.
    package mutating func offer(_ click: Click?, in rect: Rect) {
        if keepsClicks { clickAreas.append(ClickArea(rect: rect, click: click)) }
    }

    package func click(at point: Point) -> Click? {
        clickAreas.last { $0.rect.contains(point) }?.click
    }

    /// Makes a key's name clickable in a sentence that is already drawn. Each language words the
    /// sentence in its own way, but keeps the name.
    /// - Parameter withLabel: whether the words after the name, up to a gap, belong to it.
    package mutating func offer(_ keys: [Key], named name: String, in rect: Rect, withLabel: Bool) {
        guard keepsClicks else { return }
        let area: Rect = rect.intersection(bounds)
        let length: Int = name.unicodeScalars.count
        for y in area.y..<area.maxY {
            for x in area.x..<area.maxX where hasWord(name, x: x, y: y) {
                let end: Int = withLabel ? endOfLabel(from: x + length, y: y, in: area) : x + length
                offer(.keys(keys), in: Rect(x: x, y: y, width: end - x, height: 1))
            }
        }
    }

    private func hasWord(_ word: String, x: Int, y: Int) -> Bool {
        func continuesWord(at x: Int) -> Bool {
            let character = Character(self[x, y].scalar)
            return character.isASCII
                && (character.isLetter || character.isNumber || "=-'".contains(character))
        }
        let isThere: Bool = zip(x..., word.unicodeScalars).allSatisfy { self[$0, y].scalar == $1 }
        return isThere && !continuesWord(at: x - 1)
            && !continuesWord(at: x + word.unicodeScalars.count)
    }

    /// A label ends at two blanks, or at the line of a frame.
    private func endOfLabel(from start: Int, y: Int, in area: Rect) -> Int {
        func isBlank(_ x: Int) -> Bool { self[x, y].scalar == " " && self[x, y].width == 1 }
        let end: Int? = (min(start, area.maxX)..<area.maxX).first { x in
            isBlank(x) && (isBlank(x + 1) || !BoxStrokes(self[x + 1, y].scalar).isEmpty)
        }
        return end ?? area.maxX
    }
}
