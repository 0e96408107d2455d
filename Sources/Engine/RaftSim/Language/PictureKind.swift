/// The two ways to draw a cluster.
package enum PictureKind: String, Hashable, Sendable, CaseIterable {
    case rows, ring
}
