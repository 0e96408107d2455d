// In a browser, `Int` has 32 bits. So it counts only what is in memory or on the screen, and other
// quantities have 64 bits everywhere.

/// Virtual time in microseconds.
public typealias Microseconds = Int64

/// A number of bytes that need not fit into memory, such as a link's bytes per second.
public typealias ByteCount = Int64

extension Int64 {
    /// This part of `whole`, on a scale from 0 to `length`, rounded down. It can't overflow.
    /// A part outside of the whole counts as the nearer end.
    package func scaled(of whole: Int64, to length: Int) -> Int {
        guard self > 0, length > 0 else { return 0 }
        guard self < whole else { return length }
        let product = multipliedFullWidth(by: Int64(length))
        return Int(clamping: whole.dividingFullWidth(product).quotient)
    }
}
