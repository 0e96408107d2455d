import AttachProcess
import Localization
import Narrators
import Platform

/// Collects the characters of some SVG images, to warn of those that no installed font has.
struct FontCheck {
    private var scalars: Set<Unicode.Scalar> = []

    /// More examples would not help.
    private static let mostNamed = 5

    mutating func add(_ svg: String) {
        // The title is for screen readers, and is not drawn.
        let drawn: Substring =
            svg.firstRange(of: "</title>").map { svg[$0.upperBound...] } ?? svg[...]
        scalars.formUnion(drawn.unicodeScalars.lazy.filter { !$0.isASCII })
    }

    /// Nil if all have a font, or if fontconfig can't be asked.
    var warning: String? {
        guard !scalars.isEmpty,
            let fonts = try? ChildProcess.run(["fc-list", "-f", "%{charset} "]),
            fonts.code == 0
        else { return nil }
        // Each word is a range in hexadecimal, such as `20-7e`, or one character.
        let ranges: [(UInt32, UInt32)] = Set(fonts.output.split(separator: " ")).compactMap {
            word in
            let ends: [UInt32] = word.split(separator: "-").compactMap { UInt32($0, radix: 16) }
            return ends.first.map { ($0, ends[ends.count - 1]) }
        }
        let missing: [Unicode.Scalar] = scalars.sorted().filter { scalar in
            !scalar.properties.isDefaultIgnorableCodePoint
                && !ranges.contains { $0 <= scalar.value && scalar.value <= $1 }
        }
        guard !missing.isEmpty else { return nil }
        let examples: String = missing.prefix(Self.mostNamed).map(String.init).joined(
            separator: " ")
        let packages: String = Set(missing.map(Self.package)).sorted().joined(separator: " ")
        return say("cli.export.noFonts", "letters" => examples, "packages" => packages)
    }

    private static func package(for scalar: Unicode.Scalar) -> String {
        if scalar.properties.isEmojiPresentation { return "fonts-noto-color-emoji" }
        let eastAsian: [ClosedRange<UInt32>] = [0x2E80...0xD7AF, 0xFF00...0xFFEF]
        let isEastAsian: Bool =
            scalar.properties.isIdeographic || eastAsian.contains { $0.contains(scalar.value) }
        return isEastAsian ? "fonts-noto-cjk" : "fonts-noto-core"
    }
}
