import Platform
import TerminalUI
import Visualizer

/// A decision about the screen and the reason for it. `raftarium info` shows both.
struct AppearanceDecision<Value> {
    let value: Value
    let reason: String

    init(_ value: Value, _ reason: String) { (self.value, self.reason) = (value, reason) }

    static func configured(_ value: Value) -> Self { Self(value, say("cli.why.config")) }
}

/// Everything about the screen that flags, configuration, environment and terminal decide together.
struct AppearancePlan {
    let theme: AppearanceDecision<String>
    /// Whether the theme follows the terminal's background, because the user named none.
    let followsBackground: Bool
    let color: AppearanceDecision<ColorChoice>
    let glyphs: AppearanceDecision<Glyphs>
    let background: AppearanceDecision<Theme.Kind>
    let isSynchronized: AppearanceDecision<Bool>
    let framesPerSecond: AppearanceDecision<Int>
    let usesMouse: AppearanceDecision<Bool>
    /// The layout from the flags or the configuration; rows by default.
    let layout: AppearanceDecision<Arrangement>

    /// The inputs to the decisions.
    struct Sources {
        var flags = AppearanceFlags()
        var config = Config()
        var environment: [String: String] = [:]
        var replies = TerminalReplies()
        var isUTF8 = true

        /// Whether any of these environment variables has a value.
        func hasAny(of names: String...) -> Bool {
            names.contains { environment[$0]?.isEmpty == false }
        }
    }

    init(_ sources: Sources) {
        background = sources.background
        theme = sources.theme
        followsBackground = sources.flags.theme == nil && sources.config.theme == nil
        color = sources.color
        glyphs = sources.glyphs
        isSynchronized = sources.synchronization
        framesPerSecond = sources.frameRate
        usesMouse =
            sources.config.usesMouse.map { .configured($0) } ?? .init(true, say("cli.why.usual"))
        layout = sources.layout
    }
}

extension AppearancePlan.Sources {
    fileprivate var background: AppearanceDecision<Theme.Kind> {
        if let color = replies.background, let kind = Theme.Kind(background: color),
            let (red, green, blue) = color.components
        {
            return .init(
                kind, say("cli.why.background", ["red": red, "green": green, "blue": blue]))
        }
        let variable = environment["COLORFGBG"]
        if let variable, let kind = Theme.Kind(colorFGBG: variable) {
            return .init(kind, say("cli.why.is", ["name": "COLORFGBG", "value": variable]))
        }
        return .init(.dark, say("cli.why.nothingTells"))
    }

    fileprivate var theme: AppearanceDecision<String> {
        if let name = flags.theme { return .init(name, "--theme") }
        if let name = config.theme { return .configured(name) }
        return background.value == .dark
            ? .init("default-dark", say("cli.why.dark", ["why": background.reason]))
            : .init("default-light", say("cli.why.light", ["why": background.reason]))
    }

    fileprivate var color: AppearanceDecision<ColorChoice> {
        let choice = ColorChoice(flag: flags.color, config: config.color, environment: environment)
        switch choice.source {
        case .flag: return .init(choice, "--color")
        case .config: return .configured(choice)
        case .noColor: return .init(choice, say("cli.why.noColor"))
        case .colorTerm:
            let value = environment["COLORTERM"] ?? ""
            return .init(choice, say("cli.why.is", ["name": "COLORTERM", "value": value]))
        case .terminal: return .init(choice, say("cli.why.entry"))
        }
    }

    fileprivate var glyphs: AppearanceDecision<Glyphs> {
        if flags.isASCII { return .init(.ascii, "--ascii") }
        if !isUTF8 { return .init(.ascii, say("cli.why.notUTF8")) }
        if let glyphs = config.glyphs { return .configured(glyphs) }
        let name = environment["TERM"] ?? ""
        if ["linux", "vt100", "vt220", "dumb"].contains(name) {
            return .init(.ascii, say("cli.why.fewSigns", ["name": name]))
        }
        if let width = replies.ambiguousWidth, width > 1 {
            return .init(.ascii, say("cli.why.wideSigns"))
        }
        let hasLocale = hasAny(of: "LC_ALL", "LC_CTYPE", "LANG")
        return .init(.unicode, hasLocale ? say("cli.why.isUTF8") : say("cli.why.noLocale"))
    }

    fileprivate var synchronization: AppearanceDecision<Bool> {
        if let isOn = config.isSynchronized { return .configured(isOn) }
        switch replies.isSynchronized {
        case true?: return .init(true, say("cli.why.can"))
        case false?: return .init(false, say("cli.why.cannot"))
        case nil: return .init(false, say("cli.why.doesNotSay"))
        }
    }

    fileprivate var frameRate: AppearanceDecision<Int> {
        if let frameRate = config.framesPerSecond { return .configured(frameRate) }
        return hasAny(of: "SSH_TTY", "SSH_CONNECTION")
            ? .init(10, say("cli.why.remote")) : .init(30, say("cli.why.here"))
    }

    fileprivate var layout: AppearanceDecision<Arrangement> {
        if flags.isHall { return .init(.hall, "--hall") }
        if let layout = flags.layout { return .init(layout, "--layout") }
        if let layout = config.layout { return .configured(layout) }
        return .init(.rows, say("cli.why.usual"))
    }
}

/// The command-line flags that affect the screen.
struct AppearanceFlags {
    var theme: String?
    var color: ColorDepth?
    var isASCII = false
    var layout: Arrangement?
    var isHall = false
}
