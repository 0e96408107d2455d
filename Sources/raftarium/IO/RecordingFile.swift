import Platform

/// One recording on disk. Each write call appends whole lines, so a killed process loses nothing
/// that was written and leaves at most one unfinished line.
///
/// If a write fails, nothing is lost: the data is kept and retried. If another program deletes or
/// replaces the file, the whole recording is written again.
final class RecordingFile {
    private(set) var url: URL
    /// The name that the recording began with; copies are named after it.
    private var original: URL?
    private var descriptor: Int32 = -1
    /// What the file holds.
    private var written: [UInt8] = []
    private var unwritten: [UInt8] = []
    /// The error that keeps something from being written; nil if everything is written.
    private(set) var writeError: String?
    /// Whether any of the recording is on disk.
    private(set) var isOnDisk = false
    private var sizeAtLastNotice = 0

    /// - Parameter url: where to create the file once something is appended.
    init(new url: URL) { self.url = url }

    /// Opens an existing recording to continue it.
    /// - Returns: nil if another program is writing it.
    init?(existing url: URL) {
        self.url = url
        descriptor = open(url.path, O_RDWR | O_APPEND | O_CLOEXEC)
        guard descriptor >= 0 else {
            recordError()
            return
        }
        isOnDisk = true
        written = (try? Data(contentsOf: url)).map(Array.init) ?? []
        guard flock(descriptor, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK else { return nil }
    }

    deinit { if descriptor >= 0 { Platform.close(descriptor) } }

    var isWritten: Bool { unwritten.isEmpty }

    /// The whole recording, whether or not it is on disk.
    var contents: [UInt8] { written + unwritten }

    /// Whether quitting would lose something that the user has done, without their knowing.
    var hasWorkAtRisk: Bool {
        writeError != nil && hasGrownSinceNotice && !StateFolder.isUnused(Data(contents))
    }

    var hasGrownSinceNotice: Bool { size != sizeAtLastNotice }

    /// Call it when the user has been warned of a loss, or has saved a copy.
    func acceptRisk() { sizeAtLastNotice = size }

    private var size: Int { written.count + unwritten.count }

    func append(_ bytes: some Sequence<UInt8>) { unwritten.append(contentsOf: bytes) }

    /// Empties a file of this session if it has nothing after the line that creates its cluster.
    /// - Returns: whether it did.
    func startOverIfUnused() -> Bool {
        let linesOfHeader = 3
        let lines = contents.split(separator: UInt8(ascii: "\n"))
        let isResumed: Bool = isOnDisk && original == nil
        guard !isResumed, lines.count == linesOfHeader,
            lines.last?.starts(with: "cluster ".utf8) == true,
            descriptor < 0 || isIntact() && ftruncate(descriptor, 0) == 0
        else { return false }
        (written, unwritten) = ([], [])
        return true
    }

    /// Replaces a last line that has no newline.
    func replaceUnfinishedLine(with line: String) -> Bool {
        guard !written.isEmpty else { return false }
        written.removeSubrange(Self.endOfLines(in: written[...])...)
        guard ftruncate(descriptor, off_t(written.count)) == 0 else { return false }
        append((line + "\n").utf8)
        flush()
        return true
    }

    /// Writes all pending data, or records the error in `problem`.
    func flush() {
        if descriptor >= 0, !isIntact() {
            Platform.close(descriptor)
            (descriptor, written, unwritten) = (-1, [], written + unwritten)
        }
        if descriptor < 0, !unwritten.isEmpty { create() }
        guard descriptor >= 0 else { return }
        let start = written.count
        while !unwritten.isEmpty {
            let count = unwritten.withUnsafeBytes {
                Platform.write(descriptor, $0.baseAddress, $0.count)
            }
            guard count > 0 else {
                if count < 0, errno == EINTR { continue }
                recordError()
                return takeBackRemoval(since: start)
            }
            written += unwritten[..<count]
            unwritten.removeFirst(count)
            isOnDisk = true
        }
        writeError = nil
    }

    /// An edited caption is an `unsay` and then the new line, so half of that would lose both.
    private func takeBackRemoval(since start: Int) {
        guard written[start...].contains(Array("unsay".utf8)),
            ftruncate(descriptor, off_t(start)) == 0
        else { return }
        unwritten.insert(contentsOf: written[start...], at: 0)
        written.removeSubrange(start...)
    }

    /// Updates the modification time, so that this counts as the most recent recording.
    func touch() { if descriptor >= 0 { futimens(descriptor, nil) } }

    /// Flushes, syncs and closes the file, so that its contents also survive a power loss. It
    /// stays open while something could not be written, so that a later call can finish it.
    func close() {
        flush()
        guard descriptor >= 0 else { return }
        fsync(descriptor)
        guard isWritten else { return }
        Platform.close(descriptor)
        descriptor = -1
    }

    private func create() {
        do {
            try FileManager.default.createDirectory(
                at: url.deletingLastPathComponent(), withIntermediateDirectories: true,
                attributes: [.posixPermissions: 0o700])
        } catch {
            writeError = "\(url.path): \(SystemError.message(error))"
            return
        }
        // Never replace what is there: take the first free name of `own-2.raft`, `own-3.raft`, ….
        let first = original ?? url
        let suffix = first.pathExtension.isEmpty ? "" : ".\(first.pathExtension)"
        var (target, number) = (url, 1)
        while true {
            descriptor = open(target.path, O_RDWR | O_APPEND | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
            guard descriptor < 0, errno == EEXIST else { break }
            number += 1
            target = URL(
                fileURLWithPath: "\(first.deletingPathExtension().path)-\(number)\(suffix)")
        }
        guard descriptor >= 0 else { return recordError() }
        (original, url) = (first, target)
        _ = flock(descriptor, LOCK_EX | LOCK_NB)
    }

    /// Whether the open file is still the recording. Many editors save by renaming a new file over
    /// it; others may write back a version without its last lines.
    private func isIntact() -> Bool {
        var (opened, named) = (stat(), stat())
        guard fstat(descriptor, &opened) == 0 else { return true }
        // A file that was moved away is still the recording.
        guard stat(url.path, &named) == 0 else { return opened.st_nlink > 0 }
        guard (named.st_dev, named.st_ino) == (opened.st_dev, opened.st_ino) else { return false }
        guard opened.st_size != written.count, let data = try? Data(contentsOf: url) else {
            return true
        }
        let lastLine = written[Self.endOfLines(in: written.dropLast())...]
        guard data.suffix(lastLine.count).elementsEqual(lastLine) else { return false }
        written = Array(data)
        return true
    }

    /// The offset just after the last newline.
    private static func endOfLines(in bytes: ArraySlice<UInt8>) -> Int {
        bytes.lastIndex(of: UInt8(ascii: "\n")).map { $0 + 1 } ?? 0
    }

    private func recordError() { writeError = "\(url.path): \(String(cString: strerror(errno)))" }
}
