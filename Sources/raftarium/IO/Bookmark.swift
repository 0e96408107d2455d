import Platform

/// The page of a lesson that was open last, which its recording doesn't keep.
struct Bookmark: Codable, Equatable {
    /// A lesson's name, or the absolute path of a script.
    let source: String
    let page: Int
    /// The options that it was shown with, such as `--hall`.
    let options: [String]
    /// The path of the lesson's recording.
    let recording: String

    /// The arguments of `raftarium` that open the page.
    var arguments: [String] { [source, "--from", "\(page)"] + options }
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
        guard let own = latestOwnRecording(), own.path != bookmark.recording else {
            return bookmark
        }
        return own.modificationDate > bookmarkFile.modificationDate ? nil : bookmark
    }

    /// A failure is silent, because the recorder already reports that this folder is not writable.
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
