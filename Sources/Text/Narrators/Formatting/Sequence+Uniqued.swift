extension Sequence where Element: Hashable {
    /// The elements in order, each only at its first occurrence.
    @inlinable package func uniqued() -> [Element] {
        var seen = Set<Element>(minimumCapacity: underestimatedCount)
        return filter { seen.insert($0).inserted }
    }
}
