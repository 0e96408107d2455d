/// The help's articles and word vectors, which the page loads when they are first searched.
///
/// If it can't, help answers from the program's own texts, and the next search tries again.
enum PageHelp {
    /// Whether an index has been built without them. Safe because the module has only one thread.
    nonisolated(unsafe) static var hasFailed = false

    static let library = HelpLibrary(
        load() ? HelpLibrary(builtInAnd: []).entries : [],
        vectors: load() ? HelpText.vectors : WordVectors(),
        wordings: load() ? HelpText.wordings : [])

    /// Returns whether they are there. `HelpText` must not be read before, because it keeps what
    /// it has read, and a file that the page couldn't load is empty.
    private static func load() -> Bool {
        hasFailed = hasFailed || embeddedText("help.txt").pointee == 0
        return !hasFailed
    }
}
