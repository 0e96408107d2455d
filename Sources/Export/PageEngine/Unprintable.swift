extension DefaultStringInterpolation {
    /// Shadows the library's last resort, so that `.ci/engine --check` names each use.
    @available(*, deprecated, message: "Embedded Swift cannot print this value")
    mutating func appendInterpolation<Value>(_: Value) { appendLiteral("cannot print value") }
}
