extension MessageCatalog {
    /// One line for all the unknown keys of a file. A file from another version can have hundreds.
    package func sentence(unknownKeys keys: [String]) -> String {
        let mostNamed = 12
        let named: String = keys.prefix(mostNamed).joined(separator: ", ")
        guard keys.count > mostNamed else {
            return say("toml.unknownKeys", "number" => "\(keys.count)", "keys" => named)
        }
        return say("toml.manyUnknownKeys", "number" => "\(keys.count)", "keys" => named)
    }
}
