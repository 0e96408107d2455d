/// Short names for a workload's keys and values. They are stored as in TinyKV's tests, which looks
/// like corrupt data to anybody else.
enum WorkloadText {
    /// The width to which a key's number is padded with zeros.
    private static let keyDigits = 8

    /// `c3/1` for the key `c3 00000001`, and `c3#24` for `x 3 24 y`, the value of c3's command 24.
    /// - Returns: nil for any other text.
    static func name(of text: String) -> String? {
        guard text.utf8.contains(UInt8(ascii: " ")) else { return nil }
        let words = text.split(separator: " ", omittingEmptySubsequences: false)
        return key(words) ?? value(words)
    }

    private static func key(_ words: [Substring]) -> String? {
        guard words.count == 2, words[1].count == keyDigits, let number = UInt(words[1]) else {
            return nil
        }
        let owner = words[0]
        let isClient = owner.first == "c" && UInt(owner.dropFirst()) != nil
        return isClient || owner == "all" ? "\(owner)/\(number)" : nil
    }

    private static func value(_ words: [Substring]) -> String? {
        guard words.count == 4, words[0] == "x", words[3] == "y", let client = UInt(words[1]),
            let command = UInt(words[2])
        else { return nil }
        return "c\(client)#\(command)"
    }
}
