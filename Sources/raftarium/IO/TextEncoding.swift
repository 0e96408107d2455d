import Platform

/// The program reads everything as UTF-8, so the UTF-16 files that PowerShell and Windows editors
/// save are converted. They begin with a byte order mark.
enum TextEncoding {
    static let littleEndianMark: [UInt8] = [0xFF, 0xFE]
    static let bigEndianMark: [UInt8] = [0xFE, 0xFF]

    static func isUTF16(_ bytes: [UInt8]) -> Bool {
        bytes.starts(with: littleEndianMark) || bytes.starts(with: bigEndianMark)
    }

    /// A whole file in UTF-8.
    static func utf8(_ bytes: [UInt8]) throws(ReadError) -> [UInt8] {
        guard isUTF16(bytes) else { return bytes }
        let end = startOfUTF8(in: bytes)
        guard let text = String(bytes: bytes[..<end], encoding: .utf16) else { throw .invalidUTF16 }
        return Array(text.utf8) + bytes[end...]
    }

    /// Refuses UTF-16 without a byte order mark, and UTF-32, whose zeros would be misread as text.
    static func checkStart(of text: [UInt8]) throws(ReadError) {
        // A log that was emptied while it was being written begins with nothing but zeros.
        if (2...3).contains(text.prefix(4).count { $0 == 0 }) { throw .notText }
    }

    /// The offset where UTF-8 lines start in a UTF-16 file, or its end if there are none. Version
    /// 0.5 appended UTF-8 to recordings that an editor had saved as UTF-16.
    private static func startOfUTF8(in bytes: [UInt8]) -> Int {
        let lineEnd: [UInt8] = bytes.starts(with: bigEndianMark) ? [0, 0x0A] : [0x0A, 0]
        let probeLength = 8
        // Check only recordings: elsewhere two Japanese characters may look like four ASCII ones.
        let isRecording = String(bytes: bytes.prefix(20), encoding: .utf16) == "raftarium"
        guard isRecording else { return bytes.count }
        for offset in stride(from: 0, to: bytes.count - probeLength - 1, by: 2)
        where bytes[offset] == lineEnd[0] && bytes[offset + 1] == lineEnd[1] {
            let next = bytes[offset + 2..<offset + 2 + probeLength]
            if next.allSatisfy({ (0x20..<0x7F).contains($0) }) { return offset + 2 }
        }
        return bytes.count
    }
}

/// Converts a log to UTF-8 while it arrives in chunks, which may end within a character.
struct ChunkDecoder {
    /// Empty unless the log is UTF-16; nil until its first bytes have arrived.
    private var byteOrderMark: [UInt8]?
    private var undecoded: [UInt8] = []

    /// - Returns: an empty array if the chunk completes no character.
    mutating func decode(_ chunk: [UInt8]) throws(ReadError) -> [UInt8] {
        if byteOrderMark == [] { return chunk }
        undecoded += chunk
        if let byteOrderMark { return try takeCharacters(after: byteOrderMark) }
        let mayBeginMark = undecoded == [0xFF] || undecoded == [0xFE]
        if mayBeginMark { return [] }
        let mark: [UInt8] = TextEncoding.isUTF16(undecoded) ? Array(undecoded.prefix(2)) : []
        byteOrderMark = mark
        undecoded.removeFirst(mark.count)
        let text: [UInt8] = mark.isEmpty ? undecoded : try takeCharacters(after: mark)
        try TextEncoding.checkStart(of: text)
        return text
    }

    private mutating func takeCharacters(after mark: [UInt8]) throws(ReadError) -> [UInt8] {
        var end = undecoded.count - undecoded.count % 2
        guard end > 0 else { return [] }
        let highByte = undecoded[mark == TextEncoding.bigEndianMark ? end - 2 : end - 1]
        if UTF16.isLeadSurrogate(UInt16(highByte) << 8) { end -= 2 }
        guard let text = String(bytes: mark + undecoded[..<end], encoding: .utf16) else {
            throw .invalidUTF16
        }
        undecoded.removeFirst(end)
        return Array(text.utf8)
    }
}
