/// The two ways to draw a cluster.
public enum PictureKind: String, Hashable, Sendable, CaseIterable {
    case rows, ring
}
