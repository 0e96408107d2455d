import Localization
import Narrators

/// What the host of the screen can do. A terminal can do all of it, and a web page only copy.
package struct HostAbilities: Sendable {
    /// Whether there is a clipboard that copied text may reach.
    package var hasClipboard = true
    /// Whether recordings, exports and settings are files. If not, the user downloads a recording.
    package var hasFiles = true
    /// Whether it runs other programs: a shell, an editor, or the user's own code.
    package var runsPrograms = true
    /// Whether the user can select text once the screen lets go of the mouse.
    package var selectsText = true

    /// Whether it has buttons of its own, which replace the key bar and the short menu.
    package var hasButtons = false

    package static let webPage = HostAbilities(
        hasFiles: false, runsPrograms: false, selectsText: false)

    /// Why this host cannot perform an action; nil if it can.
    package func refusal(of action: Action, _ l10n: Localizer) -> String? {
        if action == .copy, !hasClipboard { return l10n.say("disabled.noClipboard") }
        if action == .mouse, !selectsText {
            return l10n.say("host.noSelection", "key" => l10n.key(.copy))
        }
        guard !runsPrograms else { return nil }
        if action == .suspend { return l10n.say("host.noShell") }
        let needsCode: Bool = [.rebuild, .source, .breakpoint, .editor].contains(action)
        return needsCode ? l10n.say("host.noCode") : nil
    }
}
