/// The names under which members and files are shown.
struct DisplayNames {
    private var members: [String: String] = [:]
    private let files: [String: String]
    private let rotatedParts: RotatedParts
    /// In anonymous output, the real name for each replacement.
    private(set) var real: [String: String] = [:]

    init(
        _ own: [String: [TimedLogRecord]], others: Set<String>, directory: MemberDirectory,
        files: [String: String], rotatedParts: RotatedParts, isAnonymous: Bool
    ) {
        self.files = files
        self.rotatedParts = rotatedParts
        let ids = others.union(own.keys).sorted()
        let candidates = ids.map { id -> [String] in
            let source = own[id]?.first?.source
            let hasFile = source?.group == nil && files.count > 1
            let file = source.flatMap { hasFile && files[$0.file] != nil ? $0.file : nil }
            let candidates: [String?] = [
                own[id]?.last { $0.kind == .named }?.content.text, directory.name(of: id),
                source?.label, file.map(DisplayNames.stem),
            ]
            return candidates.compactMap(\.self)
        }
        for (id, own) in zip(ids, candidates) {
            let unique = own.first { name in candidates.count { $0.contains(name) } == 1 }
            let short = id.hasPrefix("#") ? String(id.dropFirst()) : directory.short(id)
            // A member that was added again has its old name but a new id.
            members[id] = unique ?? own.first.map { "\($0)/\(short)" } ?? short
        }
        guard isAnonymous else { return }
        for (number, (id, name)) in members.sorted(by: { $0.value < $1.value }).enumerated() {
            (members[id], real["m\(number + 1)"]) = ("m\(number + 1)", name)
        }
        for (path, name) in files { real[name] = path }
    }

    func name(of id: String) -> String { members[id] ?? "?" }

    func location(ofLine line: Int, in log: String) -> Incident.Location {
        rotatedParts.location(ofLine: line, in: log, named: files[log] ?? "")
    }

    /// `/var/log/s1.log` is the log of s1, and so is `s1/etcd.log`.
    static func stem(of file: String) -> String {
        let parts = file.split(separator: "/")
        var words = (parts.last ?? "").split(separator: ".")
        let endings: Set<Substring> = ["log", "txt", "json", "gz"]
        if let end = words.dropFirst().firstIndex(where: { endings.contains($0) }) {
            words.removeSubrange(end...)
        }
        let stem = words.joined(separator: ".")
        let isCommon = ["etcd", "consul", "nomad", "vault", "0"].contains(stem) && parts.count > 1
        return isCommon ? String(parts[parts.count - 2]) : stem
    }
}
