import Narrators
import RaftSim
import TerminalUI

/// What the user is typing, and the notices and overlays that the program responds with.
package struct InputState: Sendable {
    package internal(set) var overlay: Overlay?
    package internal(set) var prompt: Prompt?
    /// The text that is searched for in the history.
    package internal(set) var search = ""
    /// The notice in the last row, until the next key.
    package internal(set) var notice: Notice?
    /// Whether a key has been pressed. Until then the screen shows a hint on how to begin.
    var hasReceivedKey = false
    /// The first key of a two-key binding.
    var pendingKey: Key?
    var commandHistory: [String] = []
    /// The node that the last key or click chose; nil once something else was done.
    var chosenNode: NodeID?
    /// Whether playback resumes when the menu closes. It is paused while the user chooses.
    var resumesAfterMenu = false
    /// Text that goes to the clipboard with the next frame.
    package internal(set) var clipboard: String?
    private var noticeCount = 0

    var hasError: Bool { notice?.isError == true }

    mutating func show(_ notice: Notice) {
        noticeCount += 1
        self.notice = notice
        self.notice?.number = noticeCount
    }

    /// Adds a line to the command history, unless it repeats the last one.
    mutating func remember(_ line: String) {
        if commandHistory.last != line { commandHistory.append(line) }
    }
}

/// A message in the last row of the screen. An operation that fails throws one.
package struct Notice: Hashable, Error {
    package var text: String
    package var isError: Bool
    /// A serial number, which tells apart two notices with the same text.
    fileprivate var number = 0

    init(_ text: String, isError: Bool = false) {
        self.text = text
        self.isError = isError
    }

    static func error(_ text: String) -> Notice { Notice(text, isError: true) }
}

/// A page or list that is shown on top of the screen.
package enum Overlay: Hashable, Sendable {
    case help(offset: Int, filter: String)
    case page(TextPage, offset: Int)
    case branches(selected: BranchID)
    case comparison(ComparisonViewModel, offset: Int)
    /// The menu of actions for the selection.
    case menu(selected: Int)
    /// The list of lessons: the selected one, and the search text.
    case lessons(selected: Int, filter: String)
    /// The theme list, with the theme that was shown before it opened.
    case themes(before: Int)
    case message(MessageInspection, offset: Int)
}
