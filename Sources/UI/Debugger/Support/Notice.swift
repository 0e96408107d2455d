/// A short message for the user. An operation that fails throws one.
package struct Notice: Hashable, Error {
    package var text: String
    package var isError: Bool
    /// A serial number, which tells apart two notices with the same text.
    package var number = 0

    /// Whether the headline or the picture says the same. Only linear mode prints it then.
    package var isEcho = false

    package init(_ text: String, isError: Bool = false) {
        self.text = text
        self.isError = isError
    }

    package static func echo(_ text: String) -> Notice {
        var notice = Notice(text)
        notice.isEcho = true
        return notice
    }

    package static func error(_ text: String) -> Notice { Notice(text, isError: true) }
}
