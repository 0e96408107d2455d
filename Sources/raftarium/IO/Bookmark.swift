import Platform

/// Where the user left off, if the latest recording doesn't show that: on a page of a lesson, or
/// at an earlier caption.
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
    /// The caption that its author had gone back to.
    var caption: Int?
}

extension StateFolder {
    private var bookmarkFile: URL {
        recordings.deletingLastPathComponent().appendingPathComponent("bookmark.json")
    }

    /// Nil if it leads nowhere, or the user has worked on something else since.
    var bookmark: Bookmark? {
        guard let data = try? Data(contentsOf: bookmarkFile),
            let bookmark = try? JSONDecoder().decode(Bookmark.self, from: data)
        else { return nil }
        return hasSomethingToResume(bookmark) && !hasNewerWork(than: bookmark) ? bookmark : nil
    }

    private func hasSomethingToResume(_ bookmark: Bookmark) -> Bool {
        if bookmark.page != nil { return true }
        return TextFile.isRegular(bookmark.recording)
            && Self.hasOwnWork(URL(fileURLWithPath: bookmark.recording))
    }

    private func hasNewerWork(than bookmark: Bookmark) -> Bool {
        guard let own = latestOwnRecording(), own.path != bookmark.recording else { return false }
        // Turning a page rewrites the bookmark, but other work changes only the recording.
        let lastWritten: URL =
            bookmark.page == nil ? URL(fileURLWithPath: bookmark.recording) : bookmarkFile
        return own.modificationDate > lastWritten.modificationDate
    }

    /// A failure is silent, because quitting prints the full command that leads back.
    func save(_ bookmark: Bookmark?) {
        guard let bookmark else {
            unlink(bookmarkFile.path)
            return
        }
        create()
        try? JSONEncoder().encode(bookmark).write(to: bookmarkFile)
    }
}
