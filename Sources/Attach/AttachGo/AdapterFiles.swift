import EmbeddedFiles

/// The embedded copy of the Go module in `Adapters`. Paths are relative to that folder.
enum AdapterFiles {
    private static let root = "Attach/Adapters/"

    private static let paths: [String] = String(cString: embeddedText("Adapters.c")).utf8
        .split(separator: UInt8(ascii: "\"")).map { String(decoding: $0, as: UTF8.self) }
        .filter { $0.hasPrefix("../../" + root) }.map { String($0.trimmingPrefix("../../" + root)) }

    static func text(_ path: String) -> String { String(cString: embeddedText(root + path)) }

    /// The files of one package.
    static func paths(in folder: String) -> [String] { paths.filter { $0.parentFolder == folder } }
}
