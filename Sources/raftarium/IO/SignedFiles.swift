import Localization
import Narrators
import Platform

/// The files of an export that has a folder of its own. Each ends with a `SignedText` comment, or
/// is a `StampedPNG`.
enum SignedFiles {
    /// - Throws: `ExitCode(2)`. If a file of the user's is in the way, nothing is written.
    static func save(_ files: [(path: String, text: String)], creating folder: String) throws {
        let signed = files.map { (path: $0.path, bytes: Array(SignedText.signing($0.text).utf8)) }
        try save(signed: signed, creating: folder)
    }

    static func save(signed files: [(path: String, bytes: [UInt8])], creating folder: String) throws
    {
        if let foreign = files.first(where: { exists($0.path) && !isOurs($0.path) }) {
            throw reportError(say("cli.export.notOurs", "file" => foreign.path))
        }
        guard mkdir(folder, 0o777) == 0 || errno == EEXIST else {
            let reason = SystemError(code: errno)
            throw reportError(say("cli.file.unwritable", "file" => folder, "reason" => reason))
        }
        for file in files { try TextFile.replace(file.path, withBytes: file.bytes) }
    }

    static func isOurs(_ file: String) -> Bool {
        if file.hasSuffix(".png") { return StampedPNG(at: file)?.isUnedited == true }
        return contents(of: file).flatMap(SignedText.surroundings).map { $0 == ("", "") } ?? false
    }

    static func exists(_ file: String) -> Bool {
        var status = stat()
        return lstat(file, &status) == 0
    }

    /// Nil for anything but a regular file in UTF-8.
    static func contents(of file: String) -> String? {
        guard TextFile.isRegular(file), let bytes = FileManager.default.contents(atPath: file)
        else { return nil }
        let text = String(decoding: bytes, as: UTF8.self)
        return text.utf8.elementsEqual(bytes) ? text : nil
    }
}
