import RaftCore

/// A parsed script, either handwritten or recorded.
public struct Session: Hashable, Sendable {
    public var lines: [SessionLine]

    /// The version of the language that this program writes. It also reads version 1, which differs
    /// only in the engine of a script that names none.
    public static let formatVersion = 2

    public init(lines: [SessionLine] = []) { self.lines = lines }
}

extension Command {
    /// The first line of a new script.
    package static let header = Command.format(version: Session.formatVersion)
}

extension Session: CustomStringConvertible {
    /// The canonical text: one command per line, each ending in a newline.
    public var description: String { lines.map { $0.written + "\n" }.joined() }
}

/// One command of a script, with its source location and its optional moment.
public struct SessionLine: Hashable, Sendable {
    /// The 1-based line number, or 0 if the line does not come from a script.
    public var number: Int
    /// The 1-based column at which the command starts, in characters.
    public var column: Int
    /// When the command runs. If nil, it runs right after the previous command.
    public var moment: Moment?
    public var command: Command
    /// Whether the next line expects a violation, which allows this line to cause one.
    var mayViolate = false
    /// Whether the line is a caption that was written for another branch, and may be false here.
    package var isUnchecked = false
    /// What was on the screen when the caption was added.
    package var view: ShownView?
    /// The time since the step, for a moment that counts inputs: `@231+3ms after 0`.
    var laterAmongInputs = Duration.zero

    public init(number: Int = 0, column: Int = 1, moment: Moment? = nil, _ command: Command) {
        self.number = number
        self.column = column
        self.moment = moment
        self.command = command
    }

    /// The line that adds the same narration again.
    package init(moment: Moment? = nil, repeating item: Narrated) {
        self.init(moment: moment, .narration(item.narration))
        isUnchecked = item.isUnchecked
        view = item.view
    }

    /// The line that adds the same narration again, at its own moment on a branch.
    package init(repeating item: Narrated, on branch: Branch) {
        self.init(moment: branch.moment(atMove: item.place.moves), repeating: item)
        if case .step(let count, _) = moment {
            moment = .step(count, later: item.later)
        } else {
            laterAmongInputs = item.later
        }
    }

    /// The time since the step that its moment names.
    var later: Duration { if case .step(_, let later) = moment { later } else { laterAmongInputs } }
}

extension Session {
    /// Appends the next line of the script.
    mutating func append(_ line: SessionLine) {
        if case .narration(.expect(let condition)) = line.command, condition.wantsViolation,
            let last = lines.indices.last
        {
            lines[last].mayViolate = true
        }
        lines.append(line)
    }
}

extension SessionLine: CustomStringConvertible {
    public var description: String {
        var position: String? = moment?.description
        if case .amongInputs(let step, let inputs) = moment {
            position = "\(Moment.step(step, later: later)) after \(inputs)"
        }
        let parts: [String?] = [
            position, isUnchecked ? "unchecked" : nil, view?.description, command.description,
        ]
        return parts.compactMap { $0 }.joined(separator: " ")
    }

    /// The canonical text, but keeping options that were explicitly set to their default.
    public var written: String {
        guard case .cluster(let plan) = command, moment == nil else { return description }
        return "\(command.name) \(plan.written)"
    }
}

extension Session {
    /// The number of steps that the script's `@` positions span, summed over all branches.
    public var stepCount: Int {
        var reached: [String: Int] = [:]
        var branch = History.firstName
        var sum = 0
        for line in lines {
            switch line.command {
            case .branch(.branch(let name, _, let step, _)):
                (branch, reached[name]) = (name, step)
            case .branch(.switchBranch(let name)): branch = name
            case .branch(.renameBranch(let name, let new)):
                reached[new] = reached[name]
                if branch == name { branch = new }
            default: break
            }
            guard case .step(let count, _) = line.moment, count > reached[branch, default: 0] else {
                continue
            }
            sum += count - reached[branch, default: 0]
            reached[branch] = count
        }
        return sum
    }
}

extension Session {
    /// Gives a `raftarium 1` script that names no engine the one that it was stored for.
    /// - Parameter isSigned: whether its second line says that the recorder wrote it.
    mutating func settleEngine(isSigned: Bool) {
        guard lines.first?.command == .format(version: 1) else { return }
        let isRecording = isSigned || isRecorded
        change { $0.inferEngine(isRecording: isRecording) }
    }

    /// Whether the recorder wrote the script: it has digests, or commands with step counts.
    package var isRecorded: Bool { lines.contains { $0.isRecorded } }

    /// The engine version that runs this script.
    public var engine: Engine { plan?.options.actualEngine ?? .newest }

    /// The engine that the `cluster` line names, if any.
    package var namedEngine: Engine? { plan?.isEngineInferred == true ? nil : plan?.options.engine }

    /// Sets the engine in the `cluster` line.
    public mutating func run(on engine: Engine) {
        change { $0.run(on: engine) }
    }

    private mutating func change(_ body: (inout ClusterPlan) -> Void) {
        for index in lines.indices {
            guard case .cluster(var plan) = lines[index].command else { continue }
            body(&plan)
            lines[index].command = .cluster(plan)
        }
    }

    /// The first `cluster` line.
    package var plan: ClusterPlan? {
        for line in lines { if case .cluster(let plan) = line.command { return plan } }
        return nil
    }
}

extension SessionLine {
    /// Whether the line is a digest, or a command with a step count. A step count on narration is
    /// no sign of a recording, because any script may have one.
    var isRecorded: Bool {
        switch (command, moment) {
        case (.narration(.check), _): true
        case (.narration, _): false
        case (_, .step): true
        default: false
        }
    }
}
