import Foundation

/// Reads an animated SVG as a browser would play it.
struct FilmPlayer {
    private struct Strip {
        var keyframes: [(share: Double, offset: Int)] = []
        var texts: [(top: Int, element: Substring)] = []
    }

    private var strips: [Strip] = []
    private let height: Int
    private let seconds: Double

    init(_ svg: String) {
        let lines: [Substring] = svg.utf8.split(separator: 10).map(Substring.init)
        let style: Substring = lines.first { $0.hasPrefix("  <style") } ?? ""
        let film: ArraySlice<Substring> = lines.drop { !$0.hasPrefix("  <svg class=\"film\"") }
        height = Int(Self.numbers(in: film.first ?? "").last ?? 0)
        seconds = Self.numbers(in: style.prefix(80)).first ?? 0
        let animations: [[Double]] = style.split(separator: "@").filter {
            $0.hasPrefix("keyframes")
        }.map(Self.numbers)
        var top = 0
        for line in film {
            if line.hasPrefix("<g") {
                let name: Double? = Self.numbers(in: line).first
                let steps: [Double] = animations.first { $0.first == name } ?? []
                let keyframes = stride(from: 1, to: steps.count, by: 2).map {
                    (steps[$0] / 100, Int(steps[$0 + 1]))
                }
                strips.append(Strip(keyframes: keyframes))
            }
            if line.hasPrefix(" <g") { top = Int(Self.numbers(in: line).last ?? 0) }
            if line.hasPrefix("<text") { strips[strips.count - 1].texts.append((top, line)) }
        }
    }

    /// The visible runs of text, sorted.
    /// - Parameter microseconds: nil for what shows without the animation.
    func texts(at microseconds: Int?) -> [String] {
        let share: Double = microseconds.map { Double($0) / 1e6 / seconds } ?? -1
        return strips.flatMap { strip -> [String] in
            let offset: Int = strip.keyframes.last { $0.share <= share }?.offset ?? 0
            return strip.texts.filter { (0..<height).contains($0.top - offset) }.map {
                Self.words(of: $0.element)
            }
        }.sorted()
    }

    /// The same for a still.
    static func texts(ofStill svg: String) -> [String] {
        svg.utf8.split(separator: 10).map(Substring.init).filter { $0.hasSuffix("</text>") }.map(
            words
        ).sorted()
    }

    private static func words(of element: Substring) -> String {
        String(element.drop { $0 != ">" }.dropFirst().dropLast("</text>".count))
    }

    private static func numbers(in text: Substring) -> [Double] {
        text.split { !$0.isNumber && $0 != "." }.compactMap { Double($0) }
    }
}
