import AttachCore

/// The statements of the user's code that report when they run.
package struct SourceMap: Decodable {
    package struct Site: Decodable, Hashable {
        package let file, function, text, kind: String
        package let line, lastLine: Int
        /// Whether nothing that is traced calls its function.
        package let isUnused: Bool

        package var location: String { "\(file):\(line)" }

        package init(_ traced: Trace.Line) {
            (file, function, text) = (traced.file, traced.function, traced.text)
            (kind, line, lastLine) = (traced.kind.rawValue, traced.number, traced.number)
            isUnused = false
        }
    }

    /// A function that does not compile with tracing, and the compiler's message.
    package struct Omission: Decodable { package let function, message: String }

    package let sites: [Site]
    package let omissions: [Omission]
}
