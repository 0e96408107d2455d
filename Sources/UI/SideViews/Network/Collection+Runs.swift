extension Array where Element: Equatable {
    /// The runs of equal elements, each with its indices.
    package var runs: [(indices: Range<Int>, value: Element)] {
        var result: [(indices: Range<Int>, value: Element)] = []
        var start = 0
        for index in indices where index + 1 == count || self[index + 1] != self[start] {
            result.append((start..<index + 1, self[start]))
            start = index + 1
        }
        return result
    }
}
