/// Which fields of a node's state are known: all of them for a simulated node, and only those that
/// its log output mentions for an observed node.
public struct KnownFields: OptionSet, Hashable, Sendable {
    public let rawValue: UInt8

    public init(rawValue: UInt8) { self.rawValue = rawValue }

    public static let role = KnownFields(rawValue: 1)
    public static let term = KnownFields(rawValue: 1 << 1)
    public static let vote = KnownFields(rawValue: 1 << 2)
    /// The term of each entry.
    public static let log = KnownFields(rawValue: 1 << 3)
    /// The last entry, which is all that some log output mentions.
    public static let last = KnownFields(rawValue: 1 << 4)
    public static let commit = KnownFields(rawValue: 1 << 5)
    public static let applied = KnownFields(rawValue: 1 << 6)
    /// Timers, disk, ready loop and what a leader knows of the others.
    public static let inside = KnownFields(rawValue: 1 << 7)

    public static let all = KnownFields(rawValue: .max)
}
