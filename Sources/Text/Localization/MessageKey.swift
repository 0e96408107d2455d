/// The key of a message in the language files, such as `"event.crashed"`.
///
/// Keys are written as literals at the call site, so that a test can scan the sources for undefined
/// keys, unused messages and unfilled placeholders.
package struct MessageKey: Hashable, Sendable, ExpressibleByStringLiteral, CustomStringConvertible {
    package let key: String

    package init(stringLiteral key: String) { self.key = key }

    /// A key read from a file, or joined from parts: `MessageKey("action", "fault", "hint")`.
    init(_ parts: String...) { key = parts.joined(separator: ".") }

    package var description: String { key }

    /// The key for one member of a family of values, such as the actions.
    ///
    /// - Parameter family: the key's prefix. Each family has a test that lists its members.
    package static func member(_ name: String, of family: MessageKey) -> MessageKey {
        MessageKey(family.key, name)
    }
}
