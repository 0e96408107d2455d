/// A shipped language file, as a translator gets it. The file spells out each key, so that a search
/// finds it. A translator's copy has the same keys in tables, such as `[role.name]`.
struct TabledCatalog {
    /// Their names, in the order of first use. The one without a name has the keys at the top.
    private var names: [Substring] = []
    private var tables: [Substring: [Substring]] = [:]

    private static let quotes = "\"\"\""

    init(_ toml: String) {
        var comments: [Substring] = []
        var table: Substring = ""
        var isInText = false
        for line in toml.split(separator: "\n", omittingEmptySubsequences: false) {
            let isComment: Bool = line.isEmpty || line.hasPrefix("#")
            let startsMessage: Bool = line.first?.isLetter == true
            if isInText || !(isComment || startsMessage) {
                tables[table, default: []].append(line)
            } else if startsMessage {
                table = Self.table(of: line)
                add(line.dropFirst(table.isEmpty ? 0 : table.count + 1), below: comments, to: table)
                comments = []
            } else if !line.hasPrefix("# [") {
                comments.append(line)
            }
            if line.ranges(of: Self.quotes).count == 1 { isInText.toggle() }
        }
    }

    var text: String { names.flatMap { tables[$0] ?? [] }.joined(separator: "\n") + "\n" }

    private static func table(of line: Substring) -> Substring {
        let key: Substring = line.prefix { $0 != " " }
        return key.lastIndex(of: ".").map { key[..<$0] } ?? ""
    }

    private mutating func add(_ entry: Substring, below comments: [Substring], to table: Substring)
    {
        let isNew: Bool = tables[table] == nil
        if isNew { names.append(table) }
        let gap: [Substring] = isNew && !table.isEmpty ? [""] : []
        let heading: [Substring] = gap.isEmpty ? [] : ["[\(table)]"]
        tables[table, default: []] += gap + comments.filter { !$0.isEmpty } + heading + [entry]
    }
}
