import Foundation
import Localization
import TerminalUI
import Testing

@testable import Exports

/// On macOS, Foundation has a `Point` too.
private typealias Point = TerminalUI.Point

@Suite("Discs and dots in SVG")
struct RoundShapeTests {
    private static let size = Size(width: 120, height: 36)
    private static let seats: [Point] = [
        Point(x: 35, y: 6), Point(x: 60, y: 15), Point(x: 52, y: 30), Point(x: 19, y: 30),
        Point(x: 10, y: 15),
    ]
    private static let symbols = "▁▂▃▄▅▆▇█▏▎▍▌▋▊▉▔▕▖▗▘▝▙▛▜▟▚▞●○←↑→↓↖↗↘↙"

    private let theme: Theme =
        Theme.resolve(TOMLTable.readSkippingErrors(BuiltInThemes.all[0].toml).table).theme

    private func svg(of text: String) -> String {
        var buffer = ScreenBuffer(size: Size(width: text.count, height: 1))
        buffer.put(text, at: Point(x: 0, y: 0))
        return ScreenSVG(theme: theme, title: "").svg(buffer)
    }

    @Test("each block, circle, arrow and braille character has a shape of its own")
    func shapes() {
        let braille: [String] = (0x2800...0x28FF).compactMap(Unicode.Scalar.init).map(String.init)
        let images: [String] = (Self.symbols.map(String.init) + braille).map(svg)
        #expect(images.allSatisfy { !$0.contains("<text") })
        #expect(Set(images).count == images.count)
    }

    @Test(
        "a shape is where Unicode has it",
        arguments: [
            ("▁", "M0 23H12V26H0Z"), ("▇", "M0 3H12V26H0Z"), ("▎", "M0 0H3V26H0Z"),
            ("▕", "M10 0H12V26H10Z"), ("▞", "M6 0H12V13H6ZM0 13H6V26H0Z"),
            ("⠁⢀", "m3 3h0m18 20h0"), ("⡈", "m3 23h0m6-20h0"),
        ])
    func place(text: String, path: String) {
        #expect(svg(of: text).contains("d=\"\(path)\""))
    }

    @Test("a film of timers and messages keeps all frames for 30 seconds", arguments: [4, 10])
    func film(framesPerSecond: Int) {
        let interval: Int = 1_000_000 / framesPerSecond
        var film = AnimatedSVG(size: Self.size, theme: theme, title: "")
        for frame in 0..<30 * framesPerSecond { film.add(ring(at: frame), at: frame * interval) }
        film.dropFrames(toKeep: AnimatedSVG.elementLimit, interval: interval)
        #expect(film.droppedFrames == 0)
        #expect(film.svg.utf8.count <= 1_500_000)
    }

    /// Five discs with timers of different lengths, and two messages with their trails.
    private func ring(at frame: Int) -> ScreenBuffer {
        var buffer = ScreenBuffer(size: Self.size)
        for (number, seat) in Self.seats.enumerated() {
            let period: Int = 41 + 6 * number
            let end: Int = 90 - 90 * (frame % period) / period
            for step in 0..<end {
                let angle: Double = Double(step) / 45 * .pi
                for radius in [13.0, 14.0] {
                    let x = Double(seat.x * 2 + 1) + radius * sin(angle)
                    let y = Double(seat.y * 4 + 2) - radius * cos(angle)
                    addDot(x: Int(x), y: Int(y), style: .roleCandidate, to: &buffer)
                }
            }
            drawDisc(at: seat, named: "n\(number + 1)", on: &buffer)
        }
        for number in 0..<2 {
            let trip: Int = (frame + 5 * number) / 13
            let from: Point = Self.seats[(trip + number) % 5]
            let to: Point = Self.seats[(trip + number + 1 + trip % 4) % 5]
            let head: Int = 30 + 3 * ((frame + 5 * number) % 13) + trip % 3
            let trail: [Point] = (head - 10...head).map { (percent: Int) -> Point in
                let x: Int = from.x * 2 + (to.x - from.x) * 2 * percent / 100
                return Point(x: x, y: from.y * 4 + (to.y - from.y) * 4 * percent / 100)
            }
            for dot in trail { addDot(x: dot.x, y: dot.y, style: .messageReplyOK, to: &buffer) }
            buffer.put(
                " yes ↘ ", at: Point(x: trail[10].x / 2, y: trail[10].y / 4),
                style: .messageReplyOK, modifiers: .reversed)
        }
        return buffer
    }

    private func addDot(x: Int, y: Int, style: StyleRole, to buffer: inout ScreenBuffer) {
        let bits: [[UInt32]] = [[0x01, 0x02, 0x04, 0x40], [0x08, 0x10, 0x20, 0x80]]
        let old = UInt32(DotPath.dots(of: buffer[x / 2, y / 4].scalar) ?? 0)
        guard let scalar = Unicode.Scalar(0x2800 | old | bits[x % 2][y % 4]) else { return }
        buffer.put(String(scalar), at: Point(x: x / 2, y: y / 4), style: style)
    }

    private func drawDisc(at seat: Point, named name: String, on buffer: inout ScreenBuffer) {
        // The name and the lower edge are in reverse video.
        let rows: [(indent: Int, plain: String, reversed: String)] = [
            (1, "▁▄▆▇█▇▆▄▁", ""), (0, "▟█████████▙", ""), (0, "██", " \(name)      "),
            (0, "▜█████████▛", ""), (1, "", "▇▄▂▁ ▁▂▄▇"),
        ]
        for (line, row) in rows.enumerated() {
            var point = Point(x: seat.x - 5 + row.indent, y: seat.y - 2 + line)
            point.x += buffer.put(row.plain, at: point, style: .roleLeader)
            buffer.put(row.reversed, at: point, style: .roleLeader, modifiers: .reversed)
        }
    }
}
