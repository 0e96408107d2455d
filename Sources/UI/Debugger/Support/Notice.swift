/// A short message for the user. An operation that fails throws one.
package struct Notice: Hashable, Error {
    package var text: String
    package var isError: Bool
    /// A serial number, which tells apart two notices with the same text.
    package var number = 0

    package init(_ text: String, isError: Bool = false) {
        self.text = text
        self.isError = isError
    }

    package static func error(_ text: String) -> Notice { Notice(text, isError: true) }
}
