import Debugger
import Localization
import Narrators
import NodeRing
import RaftSim
import Scenes
import TerminalUI

/// All that the screen shows. Panes and modes get a copy, so they can't change the program.
///
/// Copying is cheap: copies share the storage of each part.
package struct ScreenState: Sendable {
    package var player: Player
    package var backend: any BackendFacts
    /// Nil unless the cluster is attached.
    package var source: (any SourceFacts)?
    @Versioned package var l10n: Localizer
    @Versioned package var selection = Selection() {
        didSet { if selection.focus != .history { isActionListOpen = false } }
    }
    @Versioned package var lessonState = LessonState()
    @Versioned package var why = WhyState()
    @Versioned package var input = InputState()
    package var recording = RecordingState()
    @Shared package var searches = SearchController()
    @Versioned package var preferences = Preferences() {
        didSet { l10n.keyMap = preferences.keyMap }
    }
    package var typedLogs = TypedLogs()
    package var openModes = OpenModes()
    /// Whether History lists only actions and captions.
    package var isActionListOpen = false

    package var size: Size
    /// The glyphs that the terminal can show.
    package var glyphs = Glyphs.unicode
    /// Set only in the copy that a frame of an animation is drawn from.
    package var glide: SeatGlide?

    package init(setup: ClusterSetup, size: Size, backend: any BackendFacts) {
        self.size = size
        self.backend = backend
        player = Player(setup: setup)
        l10n = Localizer(wording: setup.options.words)
        l10n.names = setup.displayNames
    }

    // MARK: The session

    package var runner: SessionRunner {
        get { player.runner }
        _modify { yield &player.runner }
    }

    package var playback: Playback {
        get { player.playback }
        _modify { yield &player.playback }
    }

    package var history: History { player.history }
    package var world: Simulation { player.world }
    package var chrome: Chrome { preferences.chrome }
    package var latest: EventList { player.latest }
    package var timeline: Timeline { player.timeline }
}

/// What the layout and the modes need to know about the modes that are open.
package struct OpenModes: Sendable {
    package var hasPrompt = false
    package var hasOverlay = false
    /// Whether the open page is an answer about the logs, and stays below them.
    package var keepsLogsInView = false
    /// The number of the message whose page is open.
    package var inspectedMessage: Int?
    /// The end of the timeline while it is dragged, so that its scale stays under the pointer.
    package var draggedEnd: TimelineEnd?

    package init() {}
}

/// The last position that the timeline shows, and its move.
package struct TimelineEnd: Equatable, Sendable {
    package let position: Microseconds
    package let move: Int

    package init(position: Microseconds, move: Int) {
        self.position = position
        self.move = move
    }
}
