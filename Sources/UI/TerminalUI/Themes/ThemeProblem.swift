extension [ThemeProblem] {
    mutating func report(_ kind: ThemeProblem.Kind, at path: String) {
        append(ThemeProblem(path: path, kind: kind))
    }
}

/// A problem in a theme file. The rest of the theme still works.
package struct ThemeProblem: Error, Equatable, Sendable {
    package enum Kind: Equatable, Sendable {
        case unknownKey(nearest: String?)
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
}
