import TerminalUI
import Testing

@testable import raftarium

@Suite("Resolving the appearance settings")
struct AppearancePlanTests {
    private func plan(_ change: (inout AppearancePlan) -> Void) -> AppearancePlan {
        var plan = AppearancePlan()
        change(&plan)
        return plan
    }

    @Test("color precedence: flag, configuration, NO_COLOR, COLORTERM, terminfo")
    func colors() {
        let all: (inout AppearancePlan) -> Void = {
            $0.environment = ["NO_COLOR": "1", "COLORTERM": "truecolor"]
            $0.config.color = .colors16
            $0.flags.color = .colors8
        }
        #expect(plan(all).color.value.depth == .colors8)
        let noFlag = plan {
            all(&$0)
            $0.flags.color = nil
        }
        #expect(noFlag.color.value.depth == .colors16)
        let onlyEnvironment = plan {
            all(&$0)
            $0.flags.color = nil
            $0.config.color = nil
        }
        #expect(onlyEnvironment.color.value.depth == .mono)
        #expect(onlyEnvironment.color.reason == "NO_COLOR is set")
        let empty = plan { $0.environment = ["NO_COLOR": "", "COLORTERM": "24bit"] }
        #expect(empty.color.value.forcedDepth == .trueColor)
        #expect(plan { $0.environment = [:] }.color.value.forcedDepth == nil)
    }

    @Test("theme precedence: flag, configuration, the terminal's reply, COLORFGBG, dark")
    func theme() {
        let light = Color.rgb(250, 250, 245)
        #expect(
            plan {
                $0.flags.theme = "mono"
                $0.config.theme = "cvd-dark"
            }.theme.value == "mono")
        #expect(plan { $0.config.theme = "cvd-dark" }.theme.value == "cvd-dark")
        let answered = plan {
            $0.replies.background = light
            $0.environment["COLORFGBG"] = "15;0"
        }
        #expect(answered.theme.value == "default-light")
        #expect(
            answered.theme.reason
                == "the background is light: the terminal reports rgb(250, 250, 245)")
        #expect(plan { $0.environment["COLORFGBG"] = "0;15" }.theme.value == "default-light")
        #expect(plan { $0.environment["COLORFGBG"] = "15;default" }.theme.value == "default-dark")
    }

    @Test("the background is unknown unless the terminal or COLORFGBG reports it")
    func unknownBackground() {
        #expect(plan { _ in }.knownBackground?.value == nil)
        #expect(plan { $0.environment["COLORFGBG"] = "15;default" }.knownBackground?.value == nil)
        #expect(plan { $0.environment["COLORFGBG"] = "15;0" }.knownBackground?.value == .dark)
        let white = Color.rgb(255, 255, 255)
        #expect(plan { $0.replies.background = white }.knownBackground?.value == .light)
    }

    @Test("symbols fall back to ASCII if the locale, terminal or character widths require it")
    func glyphs() {
        #expect(plan { _ in }.glyphs.value == .unicode)
        #expect(plan { ($0.isUTF8, $0.hasWideText) = (false, false) }.glyphs.value == .ascii)
        // As in a GBK locale.
        #expect(plan { $0.isUTF8 = false }.glyphs.value == .cjk)
        #expect(plan { $0.flags.isASCII = true }.glyphs.value == .cjk)
        #expect(plan { $0.environment["LANG"] = "" }.glyphs.reason.hasPrefix("no locale is set"))
        #expect(plan { $0.environment["LANG"] = "C.UTF-8" }.glyphs.reason == "the locale is UTF-8")
        #expect(plan { $0.environment["TERM"] = "linux" }.glyphs.value == .ascii)
        #expect(plan { $0.replies.ambiguousWidth = 2 }.glyphs.value == .cjk)
        let insists = plan {
            $0.config.glyphs = .unicode
            $0.replies.ambiguousWidth = 2
        }
        #expect(insists.glyphs.value == .unicode)
        #expect(plan { $0.flags.isASCII = true }.glyphs.reason == "--ascii")
    }

    @Test("layout precedence: --hall, --layout, configuration, rows")
    func layout() {
        let set = plan {
            $0.config.layout = .onePane
            $0.flags.layout = .medium
        }
        #expect(set.layout.value == .medium && set.layout.reason == "--layout")
        #expect(plan { $0.flags.isHall = true }.layout.value == .hall)
        #expect(plan { $0.config.layout = .large }.layout.value == .large)
        #expect(plan { _ in }.layout.value == .rows)
    }

    @Test("picture precedence: --picture, configuration, rows")
    func picture() throws {
        let config: Config = Config.read("picture = \"ring\"", file: "config.toml").0
        let option = try DisplayOptions.parse(["--picture", "rows"])
        let set = plan { ($0.config, $0.flags.picture) = (config, option.picture) }
        #expect(set.picture.value == .rows && set.picture.reason == "--picture")
        #expect(plan { $0.config = config }.picture.value == .ring)
        #expect(plan { _ in }.picture.value == .rows)
        #expect(throws: (any Error).self) { try DisplayOptions.parse(["--picture", "disc"]) }
    }

    @Test("by default, the theme follows the background and the mouse is on")
    func following() {
        #expect(plan { _ in }.followsBackground && plan { _ in }.usesMouse.value)
        #expect(!plan { $0.flags.theme = "mono" }.followsBackground)
        #expect(!plan { $0.config.theme = "mono" }.followsBackground)
        #expect(!plan { $0.config.usesMouse = false }.usesMouse.value)
    }

    @Test("the frame rate is 30, or 10 over SSH, unless the configuration sets it")
    func frames() {
        #expect(plan { _ in }.framesPerSecond.value == 30)
        for name in ["SSH_TTY", "SSH_CONNECTION"] {
            #expect(plan { $0.environment[name] = "x" }.framesPerSecond.value == 10)
        }
        let set = plan {
            $0.environment["SSH_TTY"] = "x"
            $0.config.framesPerSecond = 20
        }
        #expect(set.framesPerSecond.value == 20)
        #expect(plan { $0.replies.isSynchronized = true }.isSynchronized.value)
        #expect(!plan { _ in }.isSynchronized.value)
    }
}
