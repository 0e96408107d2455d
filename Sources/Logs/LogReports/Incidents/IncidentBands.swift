import Incidents
import TerminalUI

/// Maps a period of an incident to columns, for one band per member and one for the gaps.
package struct IncidentBands {
    package typealias State = Incident.Span.State

    package let start: Double
    package let end: Double
    package let width: Int

    package init(start: Double, end: Double, width: Int) {
        (self.start, self.end, self.width) = (start, end, width)
    }

    package func column(of time: Double) -> Int {
        max(0, min(width - 1, Int((time - start) / max(end - start, 0.001) * Double(width))))
    }

    /// The columns that a period covers; nil if it lies outside the bands.
    package func columns(from first: Double, to last: Double) -> ClosedRange<Int>? {
        guard width > 0, last >= start, first <= end else { return nil }
        let from = column(of: first)
        return from...max(from, column(of: last) - (last < end ? 1 : 0))
    }

    /// The member's state in each column. If several share a column, the troubled one is shown.
    package func states(of member: Incident.Member) -> [State] {
        var states = [State](repeating: .unknown, count: width)
        for state in State.shown {
            for span in member.spans where span.state == state {
                guard let columns = columns(from: span.start, to: span.end) else { continue }
                // An election that takes less than 0.1 s does not count as trouble.
                let isBrief = state == .asks && span.end - span.start < 0.1
                for column in columns where !isBrief || states[column] == .unknown {
                    states[column] = state
                }
            }
        }
        return states
    }
}

extension Incident.Span.State {
    static let shown: [Self] = [
        .follows, .asks, .leads, .standsStill, .cutOff, .unreachable, .away,
    ]

    /// The character for this state in a band. `isFirst` is true in the column where it begins.
    package func symbol(_ glyphs: Glyphs, isFirst: Bool = false) -> Character {
        let isPlain = glyphs != .unicode
        switch self {
        case .leads: return isPlain ? "#" : isFirst ? glyphs.leader : glyphs.horizontalFocus
        case .follows: return isFirst && !isPlain ? glyphs.follower : glyphs.horizontal
        case .asks: return isPlain ? "?" : glyphs.candidate
        case .standsStill: return glyphs.paused
        case .away: return isFirst && !isPlain ? glyphs.down : glyphs.missing
        case .cutOff: return "/"
        case .unreachable: return "~"
        case .unknown, .removed: return " "
        }
    }

    package var style: StyleRole {
        switch self {
        case .leads: .roleLeader
        case .follows: .roleFollower
        case .asks: .roleCandidate
        case .standsStill: .text
        case .away: .roleDown
        case .cutOff, .unreachable: .linkCut
        case .unknown, .removed: .textDim
        }
    }
}

extension Incident {
    /// The states that its bands show.
    package var shownStates: [Span.State] {
        Span.State.shown.filter { state in
            members.contains { $0.spans.contains { $0.state == state } }
        }
    }
}
