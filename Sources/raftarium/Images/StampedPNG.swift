import Platform
import RaftSim

/// A PNG figure with a text chunk that holds its stamp, and a digest of its content. A later export
/// recognizes the figure by the stamp, and knows by the digest that nobody has edited it.
struct StampedPNG {
    /// The comments of a `FigureStamp`.
    let stamp: String
    let isUnedited: Bool

    private typealias Chunk = (type: String, data: ArraySlice<UInt8>)

    static let signature: [UInt8] = [0x89] + "PNG\r\n\u{1A}\n".utf8
    private static let keyword: [UInt8] = Array("raftarium\0".utf8)
    /// The bytes of a chunk's length, type and checksum. The last chunk has no others.
    private static let chunkOverhead = 12
    private static let lastChunk: [UInt8] = chunk("IEND", data: [])
    /// The chunks that the digests in stored figures leave out. Any other, such as a note on the
    /// author, is an edit.
    private static let framingTypes = ["IHDR", "bKGD", "IEND"]

    /// - Returns: nil for any other file.
    init?(at path: String) {
        guard TextFile.isRegular(path), let data = FileManager.default.contents(atPath: path) else {
            return nil
        }
        let chunks: [Chunk] = Self.chunks(of: Array(data))
        let own: Chunk? = chunks.last { $0.type == "tEXt" && $0.data.starts(with: Self.keyword) }
        guard let own else { return nil }
        stamp = String(decoding: own.data.dropFirst(Self.keyword.count), as: UTF8.self)
        let content = chunks.filter { $0.data.startIndex != own.data.startIndex }
        let hasAppendix: Bool = !data.suffix(Self.chunkOverhead).elementsEqual(Self.lastChunk)
        isUnedited = !hasAppendix && stamp.hasSuffix("\n" + Self.digest(of: content))
    }

    /// - Precondition: `stamp` is ASCII, and ends with a newline.
    static func stamping(_ png: [UInt8], with stamp: String) -> [UInt8] {
        let data: [UInt8] = keyword + (stamp + digest(of: chunks(of: png))).utf8
        return png.dropLast(chunkOverhead) + chunk("tEXt", data: data) + png.suffix(chunkOverhead)
    }

    private static func chunk(_ type: String, data: [UInt8]) -> [UInt8] {
        let checked: [UInt8] = type.utf8 + data
        return bytes(of: UInt32(data.count)) + checked + bytes(of: Checksum.crc32(checked))
    }

    private static func chunks(of png: [UInt8]) -> [Chunk] {
        guard png.starts(with: signature) else { return [] }
        var chunks: [Chunk] = []
        var rest: ArraySlice<UInt8> = png.dropFirst(signature.count)
        while rest.count >= chunkOverhead {
            let length: Int = rest.prefix(4).reduce(0) { $0 << 8 | Int($1) }
            let type = String(decoding: rest.dropFirst(4).prefix(4), as: UTF8.self)
            chunks.append((type, rest.dropFirst(8).prefix(length)))
            rest = rest.dropFirst(chunkOverhead + length)
        }
        return chunks
    }

    private static func digest(of chunks: [Chunk]) -> String {
        var digest = Digest()
        for chunk in chunks where !framingTypes.contains(chunk.type) {
            digest.add(Array(chunk.data))
        }
        return "pixels=" + String(digest.bits, radix: 16)
    }

    private static func bytes(of number: UInt32) -> [UInt8] {
        withUnsafeBytes(of: number.bigEndian) { Array($0) }
    }
}
