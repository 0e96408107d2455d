/// The statements of the user's code that report when they run.
package struct SourceMap: Decodable {
    package struct Site: Decodable, Hashable {
        package let file, function, text, kind: String
        package let line, lastLine: Int
        /// Whether nothing that is traced calls its function.
        package let isUnused: Bool

        package var location: String { "\(file):\(line)" }

        /// A statement that is known only because it has run.
        package init(file: String, function: String, text: String, kind: String, line: Int) {
            (self.file, self.function, self.text) = (file, function, text)
            (self.kind, self.line, lastLine) = (kind, line, line)
            isUnused = false
        }
    }

    /// A function that does not compile with tracing, and the compiler's message.
    package struct Omission: Decodable { package let function, message: String }

    package let sites: [Site]
    package let omissions: [Omission]
}
