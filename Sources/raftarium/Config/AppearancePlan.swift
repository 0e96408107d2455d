import CursesTerminal
import Localization
import Narrators
import Platform
import RaftSim
import TerminalUI
import UIState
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
    var flags = AppearanceFlags()
    var config = Config()
    var environment: [String: String] = [:]
    var replies = TerminalReplies()
    var isUTF8 = true
    /// Whether the locale's encoding has Chinese characters.
    var hasWideText = true

    private static let terminalsWithFewSymbols: [String] = ["linux", "vt100", "vt220", "dumb"]

    /// Whether Chinese text can be read on this terminal.
    static func showsWideText(_ environment: [String: String]) -> Bool {
        CursesTerminal.hasWideText && !terminalsWithFewSymbols.contains(environment["TERM"] ?? "")
    }

    /// Whether the theme changes with the terminal's background, because the user chose none.
    var followsBackground: Bool { flags.theme == nil && config.theme == nil }

    var usesMouse: AppearanceDecision<Bool> {
        config.usesMouse.map { .configured($0) } ?? .init(true, say("cli.why.usual"))
    }

    /// The background for which the theme is chosen.
    var background: AppearanceDecision<Theme.Kind> {
        knownBackground ?? .init(.dark, say("cli.why.nothingTells"))
    }

    /// Nil if neither the terminal nor the environment reports it. The theme then paints its own.
    var knownBackground: AppearanceDecision<Theme.Kind>? {
        if let color = replies.background, let kind = Theme.Kind(background: color),
            let (red, green, blue) = color.components
        {
            return .init(
                kind, say("cli.why.background", "red" => red, "green" => green, "blue" => blue))
        }
        let variable = environment["COLORFGBG"]
        if let variable, let kind = Theme.Kind(colorFGBG: variable) {
            return .init(kind, say("cli.why.is", "name" => "COLORFGBG", "value" => variable))
        }
        return nil
    }

    var theme: AppearanceDecision<String> {
        if let name = flags.theme { return .init(name, "--theme") }
        if let name = config.theme { return .configured(name) }
        return background.value == .dark
            ? .init("default-dark", say("cli.why.dark", "why" => background.reason))
            : .init("default-light", say("cli.why.light", "why" => background.reason))
    }

    var color: AppearanceDecision<ColorChoice> {
        let choice = ColorChoice(flag: flags.color, config: config.color, environment: environment)
        switch choice.source {
        case .flag: return .init(choice, "--color")
        case .config: return .configured(choice)
        case .noColor: return .init(choice, say("cli.why.noColor"))
        case .colorTerm:
            let value = environment["COLORTERM"] ?? ""
            return .init(choice, say("cli.why.is", "name" => "COLORTERM", "value" => value))
        case .terminal: return .init(choice, say("cli.why.entry"))
        }
    }

    var glyphs: AppearanceDecision<Glyphs> {
        let name = environment["TERM"] ?? ""
        let hasFewSymbols: Bool = Self.terminalsWithFewSymbols.contains(name)
        // ASCII is about the symbols. Chinese text stays readable wherever it can be shown.
        let plain: Glyphs = hasWideText && !hasFewSymbols ? .cjk : .ascii
        if flags.isASCII { return .init(plain, "--ascii") }
        if !isUTF8 { return .init(plain, say("cli.why.notUTF8")) }
        if let glyphs = config.glyphs { return .configured(glyphs == .ascii ? plain : glyphs) }
        if hasFewSymbols { return .init(.ascii, say("cli.why.fewSigns", "name" => name)) }
        if let width = replies.ambiguousWidth, width > 1 {
            return .init(.cjk, say("cli.why.wideSigns"))
        }
        let hasLocale = hasAny(of: "LC_ALL", "LC_CTYPE", "LANG")
        return .init(.unicode, hasLocale ? say("cli.why.isUTF8") : say("cli.why.noLocale"))
    }

    var isSynchronized: AppearanceDecision<Bool> {
        if let isOn = config.isSynchronized { return .configured(isOn) }
        switch replies.isSynchronized {
        case true?: return .init(true, say("cli.why.can"))
        case false?: return .init(false, say("cli.why.cannot"))
        case nil: return .init(false, say("cli.why.doesNotSay"))
        }
    }

    var framesPerSecond: AppearanceDecision<Int> {
        if let frameRate = config.framesPerSecond { return .configured(frameRate) }
        return hasAny(of: "SSH_TTY", "SSH_CONNECTION")
            ? .init(10, say("cli.why.remote")) : .init(30, say("cli.why.here"))
    }

    var layout: AppearanceDecision<Arrangement> {
        if flags.isHall { return .init(.hall, "--hall") }
        if let layout = flags.layout { return .init(layout, "--layout") }
        if let layout = config.layout { return .configured(layout) }
        return .init(.rows, say("cli.why.usual"))
    }

    var picture: AppearanceDecision<PictureKind> {
        if let picture = flags.picture { return .init(picture, "--picture") }
        if let picture = config.picture { return .configured(picture) }
        return .init(.rows, say("cli.why.usual"))
    }

    /// Whether any of these environment variables has a value.
    private func hasAny(of names: String...) -> Bool {
        names.contains { environment[$0]?.isEmpty == false }
    }
}

/// The command-line flags that affect the screen.
struct AppearanceFlags {
    var theme: String?
    var color: ColorDepth?
    var isASCII = false
    var layout: Arrangement?
    var isHall = false
    var picture: PictureKind?
}
