import Narrators
import TerminalUI

/// An animation as one self-playing SVG, for a README or a slide. The frames are stacked in a
/// column, and one is visible at a time. With reduced motion, it shows the last frame.
package struct AnimatedSVG {
    private let renderer: ScreenSVG
    private let size: Size
    /// The frames: when each appears, in microseconds, and its rows. A blank row is nil.
    private var frames: [(time: Int, rows: [Int?])] = []
    /// The rows of all frames as SVG. Each is stored once, because most appear in many frames.
    private var rows: [String] = []
    private var length = 1

    package init(
        _ script: ExportSource, span: ExportSource.Span, settings: ScreenAnimation.Settings,
        theme: Theme, title: String
    ) {
        renderer = ScreenSVG(theme: theme, title: title)
        size = settings.size
        var known: [RowKey: Int] = [:]
        var last: ScreenBuffer?
        let settings = ScreenAnimation.spedUp(settings, for: script, span)
        for scene in ScreenAnimation(script, span: span, settings: settings) {
            length = max(length, scene.time)
            guard case .frame(let frame) = scene.change, frame != last else { continue }
            var numbers = frames.last?.rows ?? Array(repeating: nil, count: size.height)
            for y in numbers.indices where frame.columnsChanged(since: last, inRow: y) != nil {
                var row = SVGWriter()
                renderer.draw(row: y, of: frame, in: &row)
                numbers[y] = nil
                guard !row.text.isEmpty else { continue }
                let key = RowKey(text: row.text)
                numbers[y] = known[key] ?? rows.count
                guard numbers[y] == rows.count else { continue }
                known[key] = rows.count
                rows.append(row.text)
            }
            frames.append((scene.time, numbers))
            last = frame
        }
    }

    package var svg: String {
        let (width, height) = ScreenSVG.extent(of: size)
        return renderer.document(size) { svg in
            svg.element("style", words: style(height: height))
            svg.element("defs") { svg in
                for (number, row) in rows.enumerated() {
                    svg.element("g", ["id": "r\(number)"]) { $0.add(drawn: row) }
                }
            }
            // A nested SVG element clips the other frames.
            svg.element("svg", ["width": "\(width)", "height": "\(height)"]) { svg in
                svg.element("g", ["class": "film"]) { svg in
                    for (index, frame) in frames.enumerated() {
                        for case (let y, let number?) in frame.rows.enumerated() {
                            let top = index * height + y * ScreenSVG.cell.height
                            svg.element("use", ["href": "#r\(number)", "y": "\(top)"])
                        }
                    }
                }
            }
        }
    }

    /// The CSS animation, which shows each frame until the next one is due.
    private func style(height: Int) -> String {
        let steps = frames.enumerated().map { index, frame in
            let percent = (frame.time * 100_000_000 / length).millionths
            return "\(percent)%{transform:translateY(\(-index * height)px)}"
        }
        let last = "transform:translateY(\(-(frames.count - 1) * height)px)"
        return "@keyframes film{\(steps.joined())to{\(last)}}"
            + ".film{animation:film \(length.millionths)s step-end infinite}"
            + "@media(prefers-reduced-motion:reduce){.film{animation:none;\(last)}}"
    }
}

/// A string that is compared as bytes, which saves normalizing it.
private struct RowKey: Hashable {
    let text: String

    static func == (left: RowKey, right: RowKey) -> Bool {
        left.text.utf8.elementsEqual(right.text.utf8)
    }

    func hash(into hasher: inout Hasher) {
        var text = text
        text.withUTF8 { hasher.combine(bytes: UnsafeRawBufferPointer($0)) }
    }
}
