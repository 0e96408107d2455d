/// What a screen has around its picture. The values below say how the kinds of screen differ.
package struct Chrome: Equatable, Sendable {
    /// What an export has put beside the screen.
    package enum Caption: Sendable {
        case statement, question
        /// The finding that has stopped attached code, as in a saved failure.
        case finding
    }

    /// Whether it names keys, and selects what they would act on.
    package var namesKeys = true
    /// Whether the clock says that it is paused.
    package var showsPause = true
    /// Whether it shows the author's work: the branch, the recording, and unchecked captions.
    package var showsSession = true
    /// Whether the headline comments on playback.
    package var hasCommentary = true
    /// Whether it is laid out for an audience even outside a lesson.
    package var hasAudience = false
    package var hasClock = true
    /// Whether the status line has more than what a caption may refer to.
    package var hasFullStatus = true
    package var hasBottomLine = true
    /// Whether side views explain themselves in footers and remarks.
    package var hasRemarks = true
    /// Whether it has a height to fill. If not, it takes as many rows as it needs.
    package var hasFixedHeight = true
    /// Nil between the pages of an export, and on any other screen.
    package var captionBeside: Caption?

    /// A terminal, or the same screen in a web page.
    package static let interactive = Chrome()

    /// An asciicast, or a single frame.
    package static let cast = Chrome(
        namesKeys: false, showsPause: false, showsSession: false, hasCommentary: false,
        hasAudience: true)

    /// This screen as a frame of a film.
    package var inFilm: Chrome {
        var chrome: Chrome = self
        chrome.hasFullStatus = false
        chrome.hasBottomLine = false
        return chrome
    }

    /// This screen as a figure in an article, where nothing plays and the author explains.
    package var inFigure: Chrome {
        var chrome: Chrome = self
        chrome.hasClock = false
        chrome.hasFullStatus = false
        chrome.hasRemarks = false
        chrome.hasFixedHeight = false
        return chrome
    }
}
