// These shadow what compiles but goes wrong in a browser, so that `.ci/engine --check` names it.

extension DefaultStringInterpolation {
    @available(*, deprecated, message: "Embedded Swift cannot print this value")
    mutating func appendInterpolation<Value>(_: Value) { appendLiteral("cannot print value") }
}

extension Int {
    @available(
        *, deprecated, message: "Embedded Swift has a 32-bit Int; use scaled, clamping or exactly"
    )
    init(_ wide: Int64) { self.init(clamping: wide) }
}
