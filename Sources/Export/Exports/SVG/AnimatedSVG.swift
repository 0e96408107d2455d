import Narrators
import TerminalUI

/// An animation as one self-playing SVG, for a README or a slide. With reduced motion, it shows the
/// last frame.
///
/// A browser lays out every element when it loads the file, and a `use` element costs as much as a
/// copy. So the screen is cut into tiles, and each tile has a strip with one copy of each drawing
/// that it ever shows. The strips slide behind a window of the screen's size.
package struct AnimatedSVG {
    private struct Tile {
        let row: Int
        /// The columns whose text it has; nil for the row's backgrounds and lines.
        let columns: Range<Int>?
        var drawings: [String] = []
        var numbers: [DrawingKey: Int] = [:]

        mutating func number(of drawing: String) -> Int {
            if let known = numbers[DrawingKey(text: drawing)] { return known }
            numbers[DrawingKey(text: drawing)] = drawings.count
            drawings.append(drawing)
            return drawings.count - 1
        }
    }

    private struct Frame {
        /// When it appears, in microseconds.
        let time: Int
        /// The number of each tile's drawing.
        let drawings: [Int]
        /// Whether a page begins or ends with it, so that it can't be dropped.
        var isNeeded: Bool
    }

    /// Narrow tiles repeat more often, but each needs an animation of its own.
    private static let tileColumns = 40
    /// Chromium loads this many elements in about a second.
    package static let elementLimit = 8_000

    private let renderer: ScreenSVG
    private let size: Size
    private var tiles: [Tile]
    private var frames: [Frame] = []
    private var length = 1
    /// How many frames between the pages were left out to keep the file light.
    package private(set) var droppedFrames = 0

    package var frameCount: Int { frames.count }

    package init(
        _ script: ExportSource, span: ExportSource.Span, settings: ScreenAnimation.Settings,
        theme: Theme, title: String, elementLimit: Int = AnimatedSVG.elementLimit
    ) {
        renderer = ScreenSVG(theme: theme, title: title)
        size = settings.size
        let bands: [Range<Int>?] = stride(from: 0, to: size.width, by: Self.tileColumns).map {
            $0..<min($0 + Self.tileColumns, settings.size.width)
        }
        // The backgrounds come first, so that they cover no text.
        tiles = ([nil] + bands).flatMap { band in
            (0..<settings.size.height).map { Tile(row: $0, columns: band) }
        }
        var last: ScreenBuffer?
        var isNeeded = true
        let settings = ScreenAnimation.rehearsed(settings, for: script, span)
        for scene in ScreenAnimation(script, span: span, settings: settings) {
            length = max(length, scene.time)
            if case .caption = scene.change { isNeeded = true }
            guard case .frame(let screen) = scene.change, screen != last else { continue }
            let drawings: [Int] = draw(screen, after: last)
            frames.append(Frame(time: scene.time, drawings: drawings, isNeeded: isNeeded))
            (last, isNeeded) = (screen, false)
        }
        if let last = frames.indices.last { frames[last].isNeeded = true }
        dropFrames(toKeep: elementLimit)
    }

    private mutating func draw(_ screen: ScreenBuffer, after last: ScreenBuffer?) -> [Int] {
        tiles.indices.map { index in
            let row: Int = tiles[index].row
            if let previous = frames.last, screen.columnsChanged(since: last, inRow: row) == nil {
                return previous.drawings[index]
            }
            let text: String? = tiles[index].columns.map {
                renderer.text(of: row, columns: $0, screen)
            }
            return tiles[index].number(of: text ?? renderer.ground(of: row, screen))
        }
    }

    /// Lowers the frame rate until the drawings have at most `limit` elements.
    private mutating func dropFrames(toKeep limit: Int) {
        // Each element is one line.
        let elements: [[Int]] = tiles.map {
            $0.drawings.map { $0.utf8.count { $0 == UInt8(ascii: "\n") } }
        }
        func weight(_ frames: [Frame]) -> Int {
            elements.indices.reduce(0) { sum, tile in
                Set(frames.map { $0.drawings[tile] }).reduce(sum) { $0 + elements[tile][$1] }
            }
        }
        let all: [Frame] = frames
        var stride = 1
        while weight(frames) > limit, stride < all.count {
            stride += max(1, stride / 4)
            frames = all.indices.filter { all[$0].isNeeded || $0.isMultiple(of: stride) }.map {
                all[$0]
            }
        }
        droppedFrames = all.count - frames.count
    }

    package var svg: String {
        let (width, height) = ScreenSVG.extent(of: size)
        var style = ".film>g{animation-duration:\(length.millionths)s;"
        style += "animation-timing-function:step-end;animation-iteration-count:infinite}"
        style += "@media(prefers-reduced-motion:reduce){.film>g{animation:none!important}}"
        var strips = SVGWriter()
        for (index, tile) in tiles.enumerated() {
            // The last frame comes first, because that is what shows without the animation.
            let used: [Int] = frames.reversed().map { $0.drawings[index] }.uniqued()
            guard used.contains(where: { !tile.drawings[$0].isEmpty }) else { continue }
            if used.count > 1 { style += keyframes(of: index, used, height: height) }
            strips.element("g", ["style": used.count > 1 ? "animation-name:t\(index)" : nil]) {
                svg in
                for (slot, number) in used.enumerated() where !tile.drawings[number].isEmpty {
                    let top: Int = slot * height + tile.row * ScreenSVG.cell.height
                    svg.element("g", ["transform": "translate(0 \(top))"]) {
                        $0.add(drawn: tile.drawings[number])
                    }
                }
            }
        }
        return renderer.document(size) { svg in
            svg.element("style", words: style)
            // A nested SVG element clips the rest of the strips.
            svg.element("svg", ["class": "film", "width": "\(width)", "height": "\(height)"]) {
                $0.add(drawn: strips.text)
            }
        }
    }

    /// The CSS animation of a strip, which shows each drawing until the next one is due.
    private func keyframes(of tile: Int, _ used: [Int], height: Int) -> String {
        let slots = Dictionary(uniqueKeysWithValues: zip(used, 0...))
        var (steps, shown): (String, Int?) = ("", nil)
        for frame in frames where frame.drawings[tile] != shown {
            shown = frame.drawings[tile]
            let percent: String = length.dividingFullWidth(
                frame.time.multipliedFullWidth(by: 100_000_000)
            ).quotient.millionths
            let offset: Int = -slots[frame.drawings[tile], default: 0] * height
            steps += "\(percent)%{transform:translateY(\(offset)px)}"
        }
        return "@keyframes t\(tile){\(steps)}"
    }
}

/// A string that is compared as bytes, which saves normalizing it.
private struct DrawingKey: Hashable {
    let text: String

    static func == (left: DrawingKey, right: DrawingKey) -> Bool {
        left.text.utf8.elementsEqual(right.text.utf8)
    }

    func hash(into hasher: inout Hasher) {
        var text = text
        text.withUTF8 { hasher.combine(bytes: UnsafeRawBufferPointer($0)) }
    }
}
