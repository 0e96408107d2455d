import TerminalUI

/// A color of a web page. Its raw value names a CSS variable, which the theme sets.
enum PageColor: String, CaseIterable {
    case text, dim, line, accent, ok, warn, err
    case leader, candidate, secondCandidate, thirdCandidate, preCandidate, yes, conflict
    case term1, term2, term3, term4, term5, term6, term7, term8

    /// The theme's role that it comes from.
    var role: StyleRole {
        switch self {
        case .text: .text
        case .dim: .textDim
        case .line: .border
        case .accent: .borderFocus
        case .ok: .invariantOK
        case .warn: .noticeWarning
        case .err: .noticeError
        case .leader: .roleLeader
        case .candidate: .roleCandidate
        case .secondCandidate: .messageVote
        case .thirdCandidate: .notice
        case .preCandidate: .rolePreCandidate
        case .yes: .messageReplyOK
        case .conflict: .logConflict
        case .term1: .term(1)
        case .term2: .term(2)
        case .term3: .term(3)
        case .term4: .term(4)
        case .term5: .term(5)
        case .term6: .term(6)
        case .term7: .term(7)
        case .term8: .term(8)
        }
    }

    /// The CSS class that gives an element this color and its fills, like `colorClass` in
    /// `shapes.js`.
    var cssClass: String { "color-\(rawValue)" }

    /// A role that has no color on a page gets that of plain text.
    init(_ style: StyleRole) {
        switch style {
        case .timerLow, .roleLearner, .rolePaused: self = .dim
        case .messageDelayed: self = .warn
        case .linkCut, .messageReplyNo, .messageLost, .roleDown: self = .err
        default: self = Self.allCases.first { $0.role == style } ?? .text
        }
    }
}
