/// The servers that a log mentions, in the order of their first appearance.
package struct ServerNames: Sendable {
    package private(set) var names: [String] = []
    private var ids: [String: ServerID] = [:]
    /// Servers by number (6 for `S6`), which is how most logs refer to them.
    private var numbered: [ServerID?] = []

    package init() {}

    /// The names that trace lines use for these servers. They are kept if all look like `S0`;
    /// otherwise the servers become `S1`, `S2` and so on.
    package static func inTrace(_ names: [String]) -> [String] {
        let isPlain = names.allSatisfy { name in
            name.first == "S" && Array(name.utf8)[1...].number.map { $0 < 1000 } ?? false
        }
        return isPlain ? names : names.indices.map { "S\($0 + 1)" }
    }

    package mutating func server(named name: String) -> ServerID {
        if let known = ids[name] { return known }
        names.append(name)
        ids[name] = names.count - 1
        return names.count - 1
    }

    /// - Parameter number: at most 999.
    package mutating func server(_ number: Int) -> ServerID {
        if number < numbered.count, let known = numbered[number] { return known }
        let server = server(named: "S\(number)")
        while numbered.count <= number { numbered.append(nil) }
        numbered[number] = server
        return server
    }
}

/// An optional value for each server, looked up without hashing.
package struct ByServer<Value> {
    @usableFromInline var values: [Value?] = []

    @inlinable package init() {}

    @inlinable package subscript(_ server: ServerID) -> Value? {
        get { server < values.count ? values[server] : nil }
        set {
            while values.count <= server { values.append(nil) }
            values[server] = newValue
        }
    }
}

extension ByServer: Sendable where Value: Sendable {}
