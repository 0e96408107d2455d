/// Commands that advance and stop virtual time.
extension Grammar {
    static let timeRows: [CommandRow] = [
        CommandRow(
            "step", "[N] [event|tick]",
            example: "step 3 tick", offers: ["event", "tick"]
        ) { reader throws(ParseError) in
            let count = reader.isAtNumber ? try reader.number(.count, in: countRange) : 1
            if reader.isAtEnd { return .step(count: count, .event) }
            return .step(count: count, try reader.choice(StepUnit.self))
        },
        CommandRow(
            "run", "DURATION | until CONDITION [within DURATION]",
            example: "run until leaders == 1 and agree within 5s",
            offers: ["until"] + conditionWords
        ) { reader throws(ParseError) in
            guard reader.take("until") else {
                let span = try reader.parseWord(
                    .duration, expected: .durationOrUntil, among: ["until"]
                ) { Duration($0) }
                return .run(span)
            }
            let condition = try reader.condition()
            reader.hasReadTimeLimit = reader.take("within")
            let limit = reader.hasReadTimeLimit ? try reader.duration() : Command.patience
            return .runUntil(condition, within: limit)
        },
        CommandRow("continue", "", example: "continue") { _ throws(ParseError) in .goOn },
        CommandRow(
            "stop", "when CONDITION | off",
            example: "stop when sent MsgSnap", offers: ["when", "off"] + conditionWords
        ) { reader throws(ParseError) in
            switch try reader.choice(StopWord.self) {
            case .when: return .stopWhen(try reader.condition())
            case .off: return .stopOff
            }
        },
        CommandRow(
            "timers", "align|spread",
            example: "timers align", offers: ["align", "spread"]
        ) { reader throws(ParseError) in .timers(try reader.choice(TimerOrder.self)) },
    ]

    static let countRange = 1...1_000_000_000

    private enum StopWord: String, CaseIterable {
        case when, off
    }

    /// Commands for branches: alternative futures that fork from the same point.
    static let branchRows: [CommandRow] = [
        CommandRow(
            "branch", "NAME from NAME at STEP [after INPUTS]",
            example: #"branch "what-if-1" from "main" at 190"#
        ) { reader throws(ParseError) in
            let name = try reader.text(.newBranch)
            try reader.require("from", expected: .fromBranch)
            let parent = try reader.text(.branchName)
            try reader.require("at", expected: .atEvents)
            let step = try reader.number(.events)
            let inputs = reader.take("after") ? try reader.number(.inputs) : nil
            return .branch(.branch(name, from: parent, at: step, inputs: inputs))
        },
        CommandRow(
            "switch", "NAME", example: #"switch "main""#
        ) { reader throws(ParseError) in .branch(.switchBranch(try reader.text(.branchName))) },
        CommandRow(
            "rename", "NAME NAME",
            example: #"rename "what-if-1" "with PreVote""#
        ) { reader throws(ParseError) in
            .branch(.renameBranch(try reader.text(.branchName), to: try reader.text(.newName)))
        },
        CommandRow(
            "prune", "NAME",
            example: #"prune "what-if-1""#
        ) { reader throws(ParseError) in .branch(.pruneBranch(try reader.text(.branchName))) },
    ]
}
