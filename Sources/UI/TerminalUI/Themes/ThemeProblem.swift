extension [ThemeProblem] {
    mutating func report(_ kind: ThemeProblem.Kind, at path: String) {
        append(ThemeProblem(path: path, kind: kind))
    }

    /// The same problems, but with several unknown keys as one.
    var joiningUnknownKeys: [ThemeProblem] {
        let paths: [String] = filter { $0.isUnknownKey }.map { $0.path }
        guard paths.count > 1 else { return self }
        let joined = ThemeProblem(path: paths[0], kind: .unknownKeys(paths))
        return [joined] + filter { !$0.isUnknownKey }
    }
}

/// A problem in a theme file. The rest of the theme still works.
package struct ThemeProblem: Error, Equatable, Sendable {
    package enum Kind: Equatable, Sendable {
        case unknownKey(String, among: [String])
        /// The paths of several unknown keys.
        case unknownKeys([String])
        case unknownColor(String, nearest: String?)
        case unknownModifier(String, nearest: String?)
        case unknownWord(String, among: [String], nearest: String?)
        case wrongKind(expected: ValueKind)
    }

    /// The kinds of value that a key in a theme file can expect.
    package enum ValueKind: Equatable, Sendable {
        case table, list, text, listOfTexts, color, colorOrTable
    }

    /// The dotted key path in the file, such as `raft.role.leader.fg`.
    package let path: String
    package let kind: Kind

    fileprivate var isUnknownKey: Bool { if case .unknownKey = kind { true } else { false } }
}
