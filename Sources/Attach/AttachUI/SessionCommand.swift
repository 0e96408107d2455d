import AttachCore

/// One thing that the user did to an attached cluster.
enum SessionCommand: Hashable {
    case start(AttachSetup, ignoring: Set<String>)
    case run(ClusterCommand)
    /// Continues after a finding.
    case resume

    var clusterCommand: ClusterCommand? {
        if case .run(let command) = self { command } else { nil }
    }

    /// The lines with which a recording begins this command's first step.
    var lines: [String] {
        switch self {
        case .start(let setup, let rules): ["DO \(setup)"] + rules.sorted().map { "IGNORE \($0)" }
        case .run(let command): ["DO \(command)"]
        case .resume: ["DO continue", "continue"]
        }
    }

    /// Reads the command that a recorded step begins.
    /// - Returns: nil if the step only continues a command, or if its command is not valid.
    init?(_ step: RecordedStep, nodeCount: Int) {
        guard let text = step.values(of: "DO").first else { return nil }
        var parser = ScheduleParser(text, nodeCount: nodeCount)
        if text == "continue" {
            self = .resume
        } else if let command = try? parser.command() {
            self = .run(command)
        } else if text.hasPrefix("cluster "),
            let schedule = try? ScheduleParser.schedule(String(text), defaultSetup: AttachSetup())
        {
            self = .start(schedule.setup, ignoring: Set(step.values(of: "IGNORE").map(String.init)))
        } else {
            return nil
        }
    }
}
