/// The system program that unpacks a compressed file, chosen by the file's first bytes.
struct Decompressor {
    /// It reads the file from standard input.
    let command: [String]

    private static let known: [(start: [UInt8], command: [String])] = [
        ([0x1F, 0x8B], ["gzip", "-dc"]), ([0xFD, 0x37, 0x7A, 0x58, 0x5A], ["xz", "-dc"]),
        ([0x28, 0xB5, 0x2F, 0xFD], ["zstd", "-dc"]), (Array("BZh".utf8), ["bzip2", "-dc"]),
        ([0x50, 0x4B, 0x03, 0x04], ["unzip", "-p", "/dev/stdin"]),
    ]

    /// How many leading bytes are needed to tell the formats apart.
    static let headLength = 5

    /// - Returns: nil if the file is not compressed.
    init?(_ head: some Collection<UInt8>) {
        guard let known = Decompressor.known.first(where: { head.starts(with: $0.start) }) else {
            return nil
        }
        command = known.command
    }
}
