import AttachProcess
import Localization
import LogChecker
import Narrators
import Platform

/// A user's log file of any length, read piece by piece.
final class LogFile {
    private var descriptor: Int32
    let name: String
    private let path: String
    /// The program that unpacks the file.
    private var process: pid_t?
    /// Receives the number of bytes read.
    var progress: ReadingProgress?
    /// Called repeatedly while there is nothing to read, with the microseconds just waited.
    var whileWaiting: ((Int) -> Void)?
    /// The lines read so far. They are counted only in the older parts of a rotated log.
    var lineCount = 0
    /// Whether nothing has been read yet.
    private var isNew = true
    /// The error that stopped reading early.
    private(set) var problem: ReadError?
    private var decoder = ChunkDecoder()
    /// The name of the program needed to unpack the file, if it is not installed.
    private var missingProgram: String?
    /// Whether a compressed file is cut off.
    private(set) var isDamaged = false

    /// - Throws: `ExitCode(2)` after printing the error.
    init(_ path: String) throws {
        name = ScriptFile.name(of: path)
        self.path = path
        // Standard input is duplicated, because the keyboard may replace it during reading.
        descriptor =
            path == "-"
            ? fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 3) : open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else {
            throw reportError(ReadError.system(SystemError(code: errno)).message(file: name))
        }
        // If the file is compressed, switch to its unpacked text. Pipes are checked on first read.
        var head = [UInt8](repeating: 0, count: Decompressor.headLength)
        let count = pread(descriptor, &head, head.count, 0)
        guard count > 0, let decompressor = Decompressor(head.prefix(count)) else { return }
        unpack(with: decompressor)
        try reportProblem()
    }

    deinit {
        if descriptor >= 0 { close(descriptor) }
        if let process { waitpid(process, nil, 0) }
    }

    private func unpack(with decompressor: Decompressor) {
        do throws(LaunchError) {
            let (process, output) = try ChildProcess.startFilter(
                decompressor.command, reading: descriptor)
            close(descriptor)
            (self.process, descriptor) = (process, output)
        } catch {
            problem = .system(SystemError(code: error.code))
            if error.code == ENOENT { missingProgram = decompressor.command[0] }
        }
    }

    /// Copies a pipe's contents to a temporary file, which the unpacking program can read.
    private func copyToTemporaryFile(_ start: [UInt8]) {
        guard let file = tmpfile() else {
            problem = .system(SystemError(code: errno))
            return
        }
        defer { fclose(file) }
        var chunk = start
        while !chunk.isEmpty {
            guard fwrite(chunk, 1, chunk.count, file) == chunk.count else {
                problem = .system(SystemError(code: errno))
                return
            }
            chunk = readChunk()
        }
        fflush(file)
        let copy = fcntl(fileno(file), F_DUPFD_CLOEXEC, 3)
        lseek(copy, 0, SEEK_SET)
        close(descriptor)
        descriptor = copy
    }

    var isCompressed: Bool { process != nil }

    /// The size in bytes; nil for a pipe or a compressed file, whose size is not known in advance.
    var size: Int? { isCompressed || isPipe ? nil : Int(status.st_size) }

    private var status: stat {
        var status = stat()
        fstat(descriptor, &status)
        return status
    }

    /// Whether this is a pipe or a socket. Those report their end; a file just stops growing.
    var isPipe: Bool { [S_IFIFO, S_IFSOCK].contains(status.st_mode & S_IFMT) }

    /// Whether the file is still empty.
    var isEmpty: Bool { !isPipe && status.st_size == 0 }

    /// Whether the file was overwritten, or replaced by another file with the same name.
    var isReplaced: Bool {
        guard !isPipe, path != "-" else { return false }
        let own = status
        if own.st_size < lseek(descriptor, 0, SEEK_CUR) { return true }
        var named = stat()
        return stat(path, &named) == 0 && (named.st_ino != own.st_ino || named.st_dev != own.st_dev)
    }

    /// Whether the log is still being written.
    var isGrowing: Bool {
        let status = status
        let isFile = status.st_mode & S_IFMT == S_IFREG
        guard !isCompressed else { return false }
        return isPipe || isFile && time(nil) - status.modificationTime < LogFile.idleSeconds
    }

    /// A file counts as finished after this many seconds without a write.
    private static let idleSeconds = 5

    /// Whether data or the end of the file can be read within the given time.
    func hasMore(within milliseconds: Int32) -> Bool {
        var request = pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0)
        return poll(&request, 1, milliseconds) > 0
    }

    /// Returns the next bytes in UTF-8, or an empty array at the end.
    func read() -> [UInt8] {
        while problem == nil {
            let chunk = readUnpacked()
            guard !chunk.isEmpty else { break }
            do {
                let text = try decoder.decode(chunk)
                if !text.isEmpty { return text }
            } catch {
                problem = error
            }
        }
        return []
    }

    private func readUnpacked() -> [UInt8] {
        while let whileWaiting, !hasMore(within: 0) {
            let start = realMicroseconds()
            _ = hasMore(within: 100)
            whileWaiting(realMicroseconds() - start)
        }
        let chunk = readChunk()
        guard isNew else { return chunk }
        isNew = false
        guard process == nil, isPipe, let decompressor = Decompressor(chunk) else { return chunk }
        copyToTemporaryFile(chunk)
        if problem == nil { unpack(with: decompressor) }
        return problem == nil ? readChunk() : []
    }

    private func readChunk() -> [UInt8] {
        let chunk = [UInt8](unsafeUninitializedCapacity: 1 << 16) { buffer, count in
            repeat {
                count = Platform.read(descriptor, buffer.baseAddress, buffer.count)
            } while count < 0 && errno == EINTR
            if count < 0 { (problem, count) = (.system(SystemError(code: errno)), 0) }
        }
        progress?.advance(chunk.count)
        if chunk.isEmpty, let process {
            var status: Int32 = 0
            waitpid(process, &status, 0)
            self.process = nil
            isDamaged = status != 0
        }
        return chunk
    }

    /// Feeds the whole file to `reader`.
    /// - Throws: `ExitCode(2)` if the path is a folder, or the disk fails.
    func read(into reader: inout LogReader) throws {
        var lines = LogLineSplitter(read: read)
        reader.read(&lines)
        try reportProblem()
    }

    /// Warns if a compressed file was cut off.
    /// - Throws: `ExitCode(2)` after printing the error that stopped reading.
    func reportProblem() throws {
        guard let problem else {
            if isDamaged { printError(say("explain.damaged", "file" => name)) }
            return
        }
        if let missingProgram {
            throw reportError(say("explain.packed", "file" => name, "program" => missingProgram))
        }
        throw reportError(problem.message(file: name))
    }
}
