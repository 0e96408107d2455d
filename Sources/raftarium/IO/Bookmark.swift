import Platform

/// Where the user left off, if the folder of recordings doesn't show that: on a page of a lesson,
/// or in a recording that is stored elsewhere.
struct Bookmark: Codable, Equatable {
    struct Page: Codable, Equatable {
        /// A lesson's name, or the absolute path of a script.
        let source: String
        let number: Int
        /// The options that it was shown with, such as `--hall`.
        let options: [String]

        /// The arguments of `raftarium` that open the page.
        var arguments: [String] { [source, "--from", "\(number)"] + options }
    }

    let page: Page?
    /// The path of the session's recording.
    let recording: String
}

extension StateFolder {
    private var bookmarkFile: URL {
        recordings.deletingLastPathComponent().appendingPathComponent("bookmark.json")
    }

    /// Nil if the user has worked on something else since.
    var bookmark: Bookmark? {
        guard let data = try? Data(contentsOf: bookmarkFile),
            let bookmark = try? JSONDecoder().decode(Bookmark.self, from: data)
        else { return nil }
        let recording = URL(fileURLWithPath: bookmark.recording)
        guard
            bookmark.page != nil || TextFile.isRegular(recording.path) && Self.hasOwnWork(recording)
        else { return nil }
        guard let own = latestOwnRecording(), own.path != bookmark.recording else {
            return bookmark
        }
        let lastWritten: URL = bookmark.page == nil ? recording : bookmarkFile
        return own.modificationDate > lastWritten.modificationDate ? nil : bookmark
    }

    /// A failure is silent, because quitting prints the full command that leads back.
    func save(_ bookmark: Bookmark?) {
        guard let bookmark else {
            unlink(bookmarkFile.path)
            return
        }
        try? FileManager.default.createDirectory(
            at: recordings, withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700])
        try? JSONEncoder().encode(bookmark).write(to: bookmarkFile)
    }
}
