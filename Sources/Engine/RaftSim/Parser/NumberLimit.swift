/// The largest index, term or message number that a line may have.
package enum NumberLimit {
    /// At the prompt, in a terminal and in a browser alike. A run has room to count on from there,
    /// also in a browser's 32-bit `Int`.
    package static let typed = 1_000_000_000

    /// The most that a browser opens.
    package static let inBrowser = 2_000_000_000

    /// In a script. Stored files may have larger numbers than one can type, and must still open.
    static let stored: Int = Int(exactly: 1_000_000_000_000_000 as Int64) ?? inBrowser
}
