import Localization
import Narrators
import Platform

/// Writes whole files so that nobody ever sees a half-written one.
enum TextFile {
    /// Replaces a file with `text`: writes a temporary file next to it, syncs that, and renames it.
    /// Links, the file's mode and its owner are preserved. A path that the user has named for an
    /// output goes through `OutputFile` instead.
    /// - Throws: `ExitCode(2)` after printing the file and the reason. The file stays unchanged.
    static func replace(_ path: String, with text: String, keepsOld: Bool = false) throws {
        try replace(path, withBytes: Array(text.utf8), keepsOld: keepsOld)
    }

    /// - Parameter keepsOld: whether to move a regular file with any content aside, and say so.
    static func replace(_ path: String, withBytes bytes: [UInt8], keepsOld: Bool = false) throws {
        do throws(SystemError) {
            guard let backup = try replaceContents(bytes, at: path, keepsOld: keepsOld) else {
                return
            }
            printError(say("cli.file.movedAside", "file" => path, "backup" => backup))
        } catch {
            throw reportError(say("cli.file.unwritable", "file" => path, "reason" => error))
        }
    }

    static func isRegular(_ path: String) -> Bool {
        var status = stat()
        return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFREG
    }

    /// Whether `path` refers to one of these files, however it is spelled and through any links.
    static func isSame(_ path: String, asAnyOf others: [String]) -> Bool {
        var own = stat()
        guard path != "-", stat(path, &own) == 0, own.st_mode & S_IFMT == S_IFREG else {
            return false
        }
        return others.contains { other in
            var file = stat()
            // Standard input may be the same file.
            let status = other == "-" ? fstat(STDIN_FILENO, &file) : stat(other, &file)
            return status == 0 && file.st_dev == own.st_dev && file.st_ino == own.st_ino
        }
    }

    /// - Returns: the new name of the old file, if it was moved aside.
    private static func replaceContents(_ bytes: [UInt8], at path: String, keepsOld: Bool)
        throws(SystemError) -> String?
    {
        var old = stat()
        let exists = stat(path, &old) == 0
        // A pipe or a device is written to directly.
        guard !exists || old.st_mode & S_IFMT == S_IFREG, let target = target(of: path, exists)
        else {
            try writeFile(with: bytes, path, O_CREAT | O_TRUNC)
            return nil
        }
        let movesOld = keepsOld && old.st_size > 0
        let temporaryPath = temporaryPath(target)
        defer { unlink(temporaryPath) }
        do throws(SystemError) {
            try writeFile(with: bytes, temporaryPath, O_CREAT | O_EXCL, like: exists ? old : nil)
        } catch {
            // If the folder allows no new file, the old file may still be writable.
            guard exists, !movesOld, [EACCES, EPERM].contains(error.code) else { throw error }
            try writeFile(with: bytes, target, O_TRUNC)
            return nil
        }
        // Overwrite in place to keep hard links. The temporary copy stays until that is done.
        if !movesOld, old.st_nlink > 1 {
            try writeFile(with: bytes, target, O_TRUNC)
            return nil
        }
        let backup: String? = movesOld ? try moveAside(target) : nil
        guard rename(temporaryPath, target) == 0 else {
            let error = SystemError(code: errno)
            if let backup { rename(backup, target) }
            throw error
        }
        return backup
    }

    /// Gives a file the first free name of `index.html.bak`, `index.html.bak2`, ….
    private static func moveAside(_ path: String) throws(SystemError) -> String {
        var backup = path + ".bak"
        var number = 1
        // `rename` would replace what is there, so claim the name first.
        while true {
            let claim = open(backup, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
            if claim >= 0 {
                close(claim)
                break
            }
            guard errno == EEXIST else { throw SystemError(code: errno) }
            number += 1
            backup = "\(path).bak\(number)"
        }
        guard rename(path, backup) == 0 else {
            let error = SystemError(code: errno)
            unlink(backup)
            throw error
        }
        return backup
    }

    /// The file itself, or the one that a link points to; nil if that one does not exist yet.
    private static func target(of path: String, _ exists: Bool) -> String? {
        var link = stat()
        guard lstat(path, &link) == 0, link.st_mode & S_IFMT == S_IFLNK else { return path }
        guard exists, let real = realpath(path, nil) else { return nil }
        defer { free(real) }
        return String(cString: real)
    }

    private static func temporaryPath(_ path: String) -> String {
        let slash = path.lastIndex(of: "/").map { path.index(after: $0) } ?? path.startIndex
        return "\(path[..<slash]).\(path[slash...]).\(getpid())"
    }

    private static func writeFile(
        with bytes: [UInt8], _ path: String, _ flags: Int32, like old: stat? = nil
    ) throws(SystemError) {
        let file = open(path, O_WRONLY | O_CLOEXEC | flags, 0o666)
        guard file >= 0 else { throw SystemError(code: errno) }
        defer { close(file) }
        if let old {
            // Changing the owner needs privileges and can change the mode, so the mode comes last.
            _ = fchown(file, old.st_uid, old.st_gid)
            _ = fchmod(file, old.st_mode & 0o7777)
        }
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { Platform.write(file, $0.baseAddress, $0.count) }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { throw SystemError(code: errno) }
            rest.removeFirst(count)
        }
        // Pipes and devices cannot be synced.
        guard fsync(file) == 0 || errno == EINVAL || errno == EROFS else {
            throw SystemError(code: errno)
        }
    }
}
