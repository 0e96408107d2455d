/// An explicit point in the history at which a script line takes effect.
public enum Moment: Hashable, Sendable {
    /// After exactly this many steps on this branch (`@231`), plus the time `later` since the last
    /// of them (`@231+340us`).
    case step(Int, later: Duration = .zero)
    /// After this many steps and this many of the inputs that follow them (`@231 after 0`). Only
    /// for lines that do not change the world.
    case amongInputs(step: Int, inputs: Int)
    /// At a named mark (`@mark "log repair"`). Only for lines that do not change the world.
    case mark(String)
    /// The first moment, from the previous line on, at which the condition holds (`@when (leader ==
    /// n2)`). Only for lines that do not change the world.
    indirect case first(Condition)
}

extension Moment: CustomStringConvertible {
    public var description: String {
        switch self {
        case .step(let count, let later): "@\(count)" + (later == .zero ? "" : "+\(later)")
        case .amongInputs(let step, let inputs): "@\(step) after \(inputs)"
        case .mark(let name): "@mark \(name.inQuotes)"
        case .first(let condition): "@when (\(condition))"
        }
    }
}

extension TokenReader {
    /// Parses the `@` moment at the start of a line; nil if there is none.
    mutating func moment() throws(ParseError) -> Moment? {
        guard let text = bareWord, text.hasPrefix("@") else { return nil }
        let start = self
        skip()
        switch text {
        case "@mark": return .mark(try self.text(.markName))
        case "@when":
            guard take(.open) else {
                throw fail(.doesNotFit, expected: .a(.conditionInParentheses))
            }
            let condition = try condition()
            guard take(.close) else { throw fail(.doesNotFit, expected: .a(.closingParenthesis)) }
            return .first(condition)
        default:
            let parts = text.dropFirst().split(
                separator: "+", maxSplits: 1, omittingEmptySubsequences: false)
            guard let count = parts.first.flatMap(Quantity.integer),
                count <= numberLimit
            else { throw start.fail(.isNo(.position), expected: .a(.moment)) }
            guard parts.count == 2 else { return .step(count) }
            guard let later = Duration(parts[1]) else {
                throw start.fail(.isNo(.position), expected: .a(.moment))
            }
            return .step(count, later: later)
        }
    }
}
