import Debugger
import RaftSim

/// Where the user is in a session. Together with the recording, it restores the session.
///
/// Links and browsers store its text, `MOVES,TIME,PAGE,PICTURE,BRANCH`, so that format must stay.
package struct SessionMoment: Sendable, CustomStringConvertible {
    /// The page that is open.
    enum Page {
        /// Counted from 1; 0 is before the first page.
        case presented(Int)
        /// The same with the answer to its question, and written after an `a`.
        case answered(Int)
        /// Counted from 0, and written after a `t`.
        case tour(Int)
    }

    var moves: Int
    var time: VirtualTime
    var page: Page?
    var picture: PictureKind?
    /// Empty for the branch on which the script ends.
    var branch: String

    package var description: String {
        let number: String =
            switch page {
            case .presented(let number): "\(number)"
            case .answered(let number): "a\(number)"
            case .tour(let index): "t\(index)"
            case nil: ""
            }
        return "\(moves),\(time.microseconds),\(number),\(picture?.rawValue ?? ""),\(branch)"
    }
}

extension SessionMoment {
    /// About 30 years, in microseconds. Scaling a later time to the screen would overflow.
    private static let latestTime: Microseconds = 1_000_000_000_000_000

    package init?(_ text: String) {
        let fields = text.split(separator: ",", maxSplits: 4, omittingEmptySubsequences: false)
        guard fields.count == 5, let moves = Int(fields[0]), moves >= 0,
            let time = Microseconds(fields[1]), (0...Self.latestTime).contains(time)
        else { return nil }
        let page: Page? =
            switch fields[2].first {
            case "a": Int(fields[2].dropFirst()).map { .answered($0) }
            case "t": Int(fields[2].dropFirst()).map { .tour($0) }
            default: Int(fields[2]).map { .presented($0) }
            }
        self.init(
            moves: moves, time: VirtualTime(microseconds: time), page: page,
            picture: PictureKind(rawValue: String(fields[3])), branch: String(fields[4]))
    }
}
