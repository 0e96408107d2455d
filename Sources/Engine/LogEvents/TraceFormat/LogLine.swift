/// One line of a log, without its line ending.
package struct LogLine {
    package let number: Int
    package var bytes: ArraySlice<UInt8>
    /// Whether the file ends in the middle of this line.
    package var isCut: Bool
    /// How far ahead the clock of this line's file is.
    package var clockOffset: Double

    package init(
        number: Int, bytes: ArraySlice<UInt8>, isCut: Bool = false, clockOffset: Double = 0
    ) {
        self.number = number
        self.bytes = bytes
        self.isCut = isCut
        self.clockOffset = clockOffset
    }
}
