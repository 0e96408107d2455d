import TerminalUI

/// Tells by the first bytes of a file whether an export wrote it.
///
/// Most formats begin in a way of their own. Images, videos and subtitles begin like anyone else's,
/// so they get the program's name in a place that players ignore. When in doubt, a file is the
/// user's: that costs one backup, and the opposite mistake costs their work.
enum ExportSignature {
    private static let pngChunk: [UInt8] = StampedPNG.textChunk(Array("Software\0raftarium".utf8))
    /// The length of a PNG's signature and its header chunk.
    private static let pngHeaderLength = 33
    /// A comment extension of nine bytes.
    private static let gifComment: [UInt8] = [0x21, 0xFE, 9] + "raftarium".utf8 + [0]
    /// An MP4's minor version is only informative. Adding bytes would shift the file's offsets.
    private static let mp4Version = (range: 12..<16, bytes: Array("raft".utf8))
    private static let subtitleNote: [UInt8] = Array("\nNOTE Exported by raftarium\n".utf8)

    /// An output with its signature, if its format needs one.
    static func signing(_ bytes: [UInt8]) -> [UInt8] {
        guard let (range, signature) = place(in: bytes), range.upperBound <= bytes.count else {
            return bytes
        }
        var signed = bytes
        signed.replaceSubrange(range, with: signature)
        return signed
    }

    /// - Parameter start: the file's first few thousand bytes.
    static func isExport(_ start: [UInt8]) -> Bool {
        if let (range, signature) = place(in: start) {
            return start.dropFirst(range.lowerBound).starts(with: signature)
        }
        let text = String(decoding: start, as: UTF8.self)
        // Git may have changed the line endings.
        let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        let formats = [
            isPage, isIncidentPage, isFigure, isCast, isEventList, isTranscript, isFrame,
        ]
        // The last line may be cut off.
        return lines.count > 1 && formats.contains { $0(lines.dropLast()) }
    }

    /// The bytes that a signature replaces, and the signature; nil if the format needs none.
    private static func place(in bytes: [UInt8]) -> (Range<Int>, [UInt8])? {
        if bytes.starts(with: StampedPNG.signature) {
            return (pngHeaderLength..<pngHeaderLength, pngChunk)
        }
        if bytes.dropFirst(4).starts(with: "ftyp".utf8) { return mp4Version }
        if bytes.starts(with: "GIF89a".utf8), let end = endOfHeader(inGIF: bytes) {
            return (end..<end, gifComment)
        }
        if bytes.starts(with: "WEBVTT".utf8), let end = bytes.firstIndex(of: UInt8(ascii: "\n")) {
            return (end + 1..<end + 1, subtitleNote)
        }
        return nil
    }

    /// After the screen descriptor, the palette, and the extension that makes the GIF loop, which
    /// some players look for only there.
    private static func endOfHeader(inGIF bytes: [UInt8]) -> Int? {
        let descriptorEnd = 13
        guard bytes.count >= descriptorEnd else { return nil }
        let flags = bytes[10]
        let colorCount: Int = flags & 0x80 == 0 ? 0 : 2 << Int(flags & 7)
        let paletteEnd = descriptorEnd + 3 * colorCount
        let loops: Bool = bytes.dropFirst(paletteEnd + 3).starts(with: "NETSCAPE".utf8)
        let loopLength = 19
        return paletteEnd + (loops ? loopLength : 0)
    }

    // MARK: Text formats

    private typealias Lines = ArraySlice<Substring>

    private static func isPage(_ lines: Lines) -> Bool {
        lines[0] == "<!doctype html>"
            && lines.prefix(20).contains(#"<meta name="generator" content="raftarium">"#)
    }

    private static func isIncidentPage(_ lines: Lines) -> Bool {
        let style = "body{font:16px/1.5 system-ui,sans-serif;max-width:60em;margin:2em auto;"
        return lines[0] == "<!DOCTYPE html>"
            && lines.dropFirst(5).first == "<style>:root{color-scheme:light dark}"
            && lines.dropFirst(6).first?.hasPrefix(style) == true
    }

    /// A screen, a film or a ladder diagram: a title, and then the rounded background.
    private static func isFigure(_ lines: Lines) -> Bool {
        lines.count > 2
            && lines[0].hasPrefix(#"<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 "#)
            && lines[0].contains(#" role="img" font-family=""#)
            && lines[1].hasPrefix(" <title>")
            && lines[2].hasPrefix(" <rect ") && lines[2].contains(#" rx="14" "#)
    }

    /// asciinema's own header has a time stamp.
    private static func isCast(_ lines: Lines) -> Bool {
        lines[0].hasPrefix(#"{"version":2,"width":"#)
            && lines[0].contains(#""env":{"TERM":"xterm-256color"},"theme":{"fg":"#)
            && !lines[0].contains(#""timestamp":"#)
    }

    private static func isEventList(_ lines: Lines) -> Bool {
        let keys = lines[0].split(separator: ",").prefix(3).map { $0.prefix { $0 != ":" } }
        return keys == [#"{"kind""#, #""step""#, #""time_ms""#]
    }

    /// Notes may quote a transcript, or begin with `title:` too, so every line must have a label.
    private static func isTranscript(_ lines: Lines) -> Bool {
        let labels: Set<Substring> = [
            "title", "rules", "command", "branch", "event", "why", "caption", "mark", "question",
            "answer", "expected", "told", "node", "end",
        ]
        return lines.allSatisfy { labels.contains($0.prefix { $0 != ":" }) }
            && lines.contains { $0.hasPrefix("event: step ") || $0.hasPrefix("end: step ") }
    }

    /// A screen begins with its margin, and has a clock near the top, at its right edge.
    private static func isFrame(_ lines: Lines) -> Bool {
        let clocks = lines.indices.filter { endsWithClock(lines[$0]) }
        guard lines[0].hasPrefix(" "), let row = clocks.first, row < lines.count / 2,
            clocks.count <= lines.count / 4
        else { return false }
        let edge: Int = TextMetrics.width(String(lines[row]))
        let widestMargin = 2
        return lines.allSatisfy { TextMetrics.width(String($0)) <= edge + widestMargin }
    }

    /// Whether a line ends with two spaces and a time such as `0.456s`.
    private static func endsWithClock(_ line: Substring) -> Bool {
        let shape = String(line.suffix(16).map { $0.isWholeNumber ? "0" : $0 })
        guard shape.hasSuffix("0.000s") else { return false }
        return shape.dropLast(".000s".count).reversed().drop { $0 == "0" }.starts(with: "  ")
    }
}
