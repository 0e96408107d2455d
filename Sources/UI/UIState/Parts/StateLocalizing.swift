import Narrators

/// A type that describes the state in the user's language. It can call `say` directly.
package protocol StateLocalizing: Localizing {
    var state: ScreenState { get }
}

extension StateLocalizing {
    package var l10n: Localizer { state.l10n }
}
