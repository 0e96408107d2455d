import Platform

/// The folder in which an adapter runs.
///
/// Under `go test`, code runs in its own folder, and may open `logs/raft.log` or read a file of
/// settings there. We must not write to that folder, so the code gets a likeness of it.
enum WorkingFolder {
    private static let (largestFile, mostEntries) = (64 << 10, 200)

    /// Creates `raft` in a new folder, with the package's subfolders and small files, and beside it
    /// the package's neighbors as empty folders. Whatever cannot be copied is left out.
    static func create(at path: String, like package: String) {
        mkdir(path, 0o700)
        copy(package.parentFolder, to: path, depth: 0)
        mkdir(path + "/raft", 0o700)
        copy(package, to: path + "/raft", depth: 2)
    }

    private static func copy(_ source: String, to destination: String, depth: Int) {
        for name in GoSource.names(in: source).prefix(mostEntries) where !name.hasSuffix(".go") {
            let (from, to) = (source + "/" + name, destination + "/" + name)
            var status = stat()
            guard stat(from, &status) == 0 else { continue }
            if status.st_mode & S_IFMT == S_IFDIR {
                mkdir(to, 0o700)
                if depth > 0 { copy(from, to: to, depth: depth - 1) }
            } else if status.st_mode & S_IFMT == S_IFREG, status.st_size <= largestFile,
                name != "raft"
            {
                try? FileManager.default.contents(atPath: from)?.write(to: URL(fileURLWithPath: to))
            }
        }
    }
}
