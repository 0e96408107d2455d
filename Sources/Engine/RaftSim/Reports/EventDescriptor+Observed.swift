import RaftCore

extension ObservedNews {
    /// The coarsest level at which it is shown.
    package var level: Detail {
        switch self {
        case .became, .voted, .logCut, .logReplaced, .started, .killed, .misstep, .tookCommand,
            .paused, .resumed:
            .story
        case .committed, .termRose, .logGrew, .lostSight, .tookSnapshot, .logCompacted: .messages
        case .applied, .noted: .phases
        }
    }

    func descriptor(_ row: EventDescriptor.Builder) -> EventDescriptor {
        guard row.includesOperands else { return row("", level) }
        let (name, operands) = report
        return row(name, level, nil, operands)
    }

    /// The name and operands of an observed event. The term is omitted if the log omits it.
    private var report: (String, [EventOperand]) {
        switch self {
        case .became(let role, let term):
            ("seenRole", [.word("role", role.word)] + Self.term(term))
        case .termRose(let term): ("seenTerm", [.number("term", term)])
        case .voted(let candidate, let term):
            ("seenVote", [.node("candidate", candidate)] + Self.term(term))
        case .logGrew(let end, let count):
            ("seenLogGrow", [.position("last", end), .number("entries", count)])
        case .logCut(let from, let through):
            ("seenLogCut", [.number("from", from), .number("through", through)])
        case .logReplaced(let index, let old, let new):
            (
                "seenLogReplaced",
                [.number("from", index), .number("oldTerm", old), .number("newTerm", new)]
            )
        case .logCompacted(let index): ("seenLogTruncated", [.number("through", index)])
        case .committed(let index): ("seenCommit", [.number("through", index)])
        case .applied(let index, let command):
            ("seenApplied", [.number("index", index)] + Self.command(command))
        case .tookCommand(let index, let command):
            ("seenCommand", [.number("index", index)] + Self.command(command))
        case .tookSnapshot(let index): ("seenSnapshot", [.number("through", index)])
        case .started: ("seenStart", [])
        case .killed: ("seenKill", [])
        case .lostSight(let message): ("seenNowhere", [.number("m", message)])
        case .paused(let place): ("seenPause", [.word("at", place)])
        case .resumed(let place): ("seenResume", [.word("at", place)])
        case .noted(let text): ("seenNote", [.word("text", text)])
        case .misstep(let finding):
            (
                "ruleBroken",
                [
                    .word("rule", finding.name),
                    .number("line", finding.line),
                    .word("says", finding.says), .flag("isDoubtful", finding.isDoubtful),
                ]
            )
        }
    }

    private static func term(_ term: Term?) -> [EventOperand] {
        term.map { [.number("term", $0)] } ?? []
    }

    private static func command(_ command: String?) -> [EventOperand] {
        command.map { [.word("command", $0)] } ?? []
    }
}
