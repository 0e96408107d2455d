import Narrators
import RaftSim
import TerminalUI

/// Writes a terminal recording in asciicast format, version 2: a JSON header line, then one line
/// for each output and each marker.
struct AsciicastWriter {
    /// The styles for the player's sixteen colors, each chosen to fit the color's usual meaning.
    private static let palette: [StyleRole] = [
        .border, .noticeError, .invariantOK, .roleLeader, .roleFollower, .rolePreCandidate,
        .borderFocus, .textDim, .textDim, .roleCandidate, .invariantOK, .noticeWarning,
        .roleFollower, .rolePreCandidate, .borderFocus, .text,
    ]

    /// The file so far, in UTF-8. Every line ends with a newline.
    private(set) var text = ""
    private var lastTime = 0

    /// - Parameter idleLimit: the longest pause that players keep, in microseconds. Without it,
    ///   some players choose their own limit, and the subtitles come too late.
    init(size: Size, title: String?, idleLimit: Int, theme: Theme, depth: ColorDepth = .trueColor) {
        // A theme chooses its indexed colors for the usual palette.
        let usual: [String] = (0..<16).compactMap { Color.indexed($0).hex }
        let palette: [String] = depth == .trueColor ? Self.palette.map(theme.hexColor) : usual
        var json = JSONText()
        json.object { json in
            json.field("version", 2)
            json.field("width", size.width)
            json.field("height", size.height)
            json.field("idle_time_limit", raw: idleLimit.millionths)
            if let title { json.field("title", TextMetrics.escaped(title)) }
            json.object("env") { $0.field("TERM", "xterm-256color") }
            json.object("theme") { json in
                json.field("fg", theme.paper.text.hex ?? "#ffffff")
                json.field("bg", theme.hexBackground)
                json.field("palette", palette.joined(separator: ":"))
            }
        }
        text = json.text + "\n"
    }

    /// Records bytes that are sent to the terminal.
    /// - Parameter time: microseconds since the start, never less than the last one.
    mutating func output(_ bytes: String, at time: Int) { add("o", bytes, time) }

    /// Records a marker that players can jump to.
    mutating func marker(_ label: String, at time: Int) { add("m", label, time) }

    private mutating func add(_ code: String, _ data: String, _ time: Int) {
        precondition(time >= lastTime, "a recording does not go back in time")
        lastTime = time
        var json = JSONText()
        json.array { json in
            json.value(raw: time.millionths)
            json.value(code)
            json.value(data)
        }
        text += json.text + "\n"
    }

}
