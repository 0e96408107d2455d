import RaftSim

/// Counts the commands of a script that the simulation or a node has refused.
struct RefusalCount {
    private(set) var count = 0
    /// The numbers of the script's proposals that have no answer yet.
    private var waiting: [Int] = []

    mutating func note(
        _ outcome: SessionRunner.Outcome, of command: Command, in runner: SessionRunner
    ) {
        guard outcome.refusal == nil else { return count += 1 }
        guard let requests = runner.history?.world.requests else { return }
        // Another branch gives the same numbers to other requests.
        if case .branch = command { waiting = [] }
        if case .propose = command {
            // Checking only the newest keeps a long burst from taking quadratic time.
            waiting += countAnswers(to: [requests.count], in: requests)
        } else {
            waiting = countAnswers(to: waiting, in: requests)
        }
    }

    /// - Returns: the requests that are still open.
    private mutating func countAnswers(to numbers: [Int], in requests: RequestLog) -> [Int] {
        let records = numbers.compactMap(requests.record)
        count += records.count { $0.answer?.isRefusedAtOnce == true }
        return records.filter(\.isOpen).map(\.number)
    }
}

extension AnswerKind {
    /// Whether the node has declined to propose the request.
    fileprivate var isRefusedAtOnce: Bool {
        switch self {
        case .notLeader, .dropped, .epochNotMatch, .keyNotInRegion, .regionNotFound: true
        case .result, .outdated, .sessionExpired, .staleCommand, .forwarded, .connectionLost: false
        }
    }
}
