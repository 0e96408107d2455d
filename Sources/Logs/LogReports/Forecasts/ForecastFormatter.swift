import Forecasts
import Localization
import Narrators
import RaftSim
import TerminalUI

/// Describes settings, failures and simulated outcomes.
package struct ForecastFormatter: Localizing {
    package let l10n: Localizer

    package init(l10n: Localizer) { self.l10n = l10n }

    // MARK: Durations

    /// `1.2 s`, or the text for "forever" if the duration is infinite.
    func durationText(_ seconds: Double) -> String {
        if seconds.isInfinite { return say("forecast.forGood") }
        return seconds == 0 ? exact(.zero) : duration(seconds)
    }

    /// `1.0 to 1.9 s`
    func durationText(from low: Double, to high: Double) -> String {
        if durationText(low) == durationText(high) || low >= 100 { return durationText(high) }
        if high.isInfinite { return say("forecast.atLeast", "time" => durationText(low)) }
        return say(
            "forecast.range", "low" => low == 0 ? "0" : low.fixed(1), "high" => durationText(high))
    }

    /// Wraps text without separating a number from its unit.
    static func wrap(_ text: String, columns: Int) -> [String] {
        let tie: Character = "‿"
        var tied = ""
        for word in text.split(separator: " ") {
            let isUnit = ["s", "ms", "min", "h"].contains(word.filter { !$0.isPunctuation })
            if let last = tied.last { tied.append(last.isNumber && isUnit ? tie : " ") }
            tied += word
        }
        return TextMetrics.wrap(tied, columns: columns).map {
            String($0.map { $0 == tie ? " " : $0 })
        }
    }

    /// A setting's exact value: `1 s`, `250 ms`.
    private func exact(_ span: RaftSim.Duration) -> String {
        let text = span.description
        let number = text.prefix { !$0.isLetter }
        return "\(number) \(text.dropFirst(number.count))"
    }

    // MARK: Settings

    func text(of change: TuningChange) -> String {
        switch change {
        case .election(let span): say("forecast.election", "time" => exact(span))
        case .heartbeat(let span): say("forecast.heartbeat", "time" => exact(span))
        case .latency(let span): say("forecast.latency", "time" => exact(span))
        case .preVote(let isOn): say(isOn ? "forecast.preVoteOn" : "forecast.preVoteOff")
        case .checkQuorum(let isOn): say(isOn ? "forecast.checkOn" : "forecast.checkOff")
        case .voters(let count): say("forecast.voters", count: count)
        case .learners(let count): say("forecast.learners", count: count)
        case .moreVoters: say("forecast.moreVoters")
        }
    }

    func text(of changes: [TuningChange]) -> String {
        changes.map { text(of: $0) }.joined(separator: ", ")
    }

    /// Lists all settings of a cluster.
    func text(of tuning: ClusterTuning, assumed: [TuningChange.Name] = []) -> String {
        let names = TuningChange.Name.allCases.filter { $0 != .learners || tuning.learners > 0 }
        let known = text(of: names.filter { !assumed.contains($0) }.map(tuning.setting))
        guard !assumed.isEmpty else { return known }
        let rest = text(of: names.filter(assumed.contains).map(tuning.setting))
        return known.isEmpty
            ? say("forecast.allAssumed", "assumed" => rest)
            : say("forecast.assumed", "known" => known, "assumed" => rest)
    }

    package func text(of mistake: TuningChange.ParseError) -> String {
        switch mistake {
        case .unknown(let word):
            let names = TuningChange.Name.allCases.map(\.rawValue)
            return SpellingSuggester.nearest(to: word, among: names).map {
                say("forecast.wrong.nearly", "word" => word, "name" => $0)
            }
                ?? say(
                    "forecast.wrong.name", "word" => word, "names" => names.joined(separator: ", "))
        case .badValue(let word, let name):
            let expected = say(.member(name.rawValue, of: "forecast.right"))
            return say("forecast.wrong.value", "word" => word, "right" => expected)
        }
    }

    package func text(of conflict: ClusterTuning.Conflict) -> String {
        switch conflict {
        case .timeouts(let heartbeat, let election):
            say("forecast.wrong.timeouts", "heartbeat" => heartbeat, "election" => election)
        case .slowLinks(let latency, let election):
            say("forecast.wrong.slowLinks", "latency" => latency, "election" => election)
        case .fewVoters(let needed): say("forecast.wrong.fewVoters", "number" => needed)
        }
    }

    // MARK: Failures

    /// `s3 and s4 are down for 9.1 s`
    func text(of episode: FailureEpisode) -> String {
        let outages = episode.outages
        var groups: [(kind: Outage.Kind, voters: [Int], lengths: [Double])] = []
        for voter in Set(outages.map(\.voter)).sorted() {
            for kind in Outage.Kind.allCases {
                let lengths: [Double] = outages.filter { $0.voter == voter && $0.kind == kind }
                    .map { $0.length?.seconds ?? .infinity }
                guard !lengths.isEmpty else { continue }
                let alike = groups.firstIndex { group in
                    group.kind == kind
                        && group.lengths.elementsEqual(lengths) { $0 == $1 || abs($0 - $1) < 0.5 }
                }
                if let alike {
                    groups[alike].voters.append(voter)
                } else {
                    groups.append((kind, [voter], lengths))
                }
            }
        }
        return groups.map {
            text(of: $0.kind, names(of: $0.voters, in: episode), $0.voters.count, for: $0.lengths)
        }.joined(separator: "; ")
    }

    private func names(of voters: [Int], in episode: FailureEpisode) -> String {
        if let names = episode.logged?.names {
            let isOnce = episode.outages.count { $0.voter == 0 } == 1
            let leader = say(
                isOnce ? "forecast.namedLeader" : "forecast.firstLeader", "who" => names[0])
            return list(voters.map { $0 == 0 ? leader : names[$0] })
        }
        let followers = voters.count { $0 > 0 }
        return list(
            (voters.contains(0) ? [say("forecast.leader")] : [])
                + (followers > 0 ? [say("forecast.followers", count: followers)] : []))
    }

    /// - Parameter lengths: the duration of each outage, in seconds.
    func text(of kind: Outage.Kind, _ who: String, _ count: Int, for lengths: [Double]) -> String {
        let what =
            switch kind {
            case .down: say("forecast.down", count: count, "who" => who)
            case .frozen: say("forecast.frozen", count: count, "who" => who)
            case .silent: say("forecast.silent", count: count, "who" => who)
            case .cutOff: say("forecast.cutOff", count: count, "who" => who)
            }
        guard let low = lengths.min(), let high = lengths.max(), low.isFinite else { return what }
        let time = durationText(from: low, to: high)
        return say("forecast.lasting", count: lengths.count, "what" => what, "time" => time)
    }

    // MARK: Outcomes

    /// `1.2 s (0.9-2.7)`
    func timeWithoutWrites(in outcome: Forecast.Outcome) -> String {
        let (shortest, longest) = (outcome.shortest, outcome.longest)
        guard longest < 100, shortest.fixed(1) != longest.fixed(1) else {
            return durationText(from: shortest, to: longest)
        }
        return say(
            "forecast.typical",
            "time" => durationText(outcome.median), "low" => shortest.fixed(1),
            "high" => longest.fixed(1))
    }

    /// `in 3/20 runs`, or `3 to 5 times` if a run lost several leaders.
    func leadersLost(in outcome: Forecast.Outcome) -> String {
        let losses = outcome.losses
        let (fewest, most) = (losses.min() ?? 0, losses.max() ?? 0)
        if most == 0 { return say("forecast.never") }
        if fewest == most { return say("forecast.eachRun", count: most) }
        return most == 1
            ? say("forecast.inRuns", "number" => outcome.runsWithLoss, "runs" => losses.count)
            : say("forecast.timesRange", "low" => fewest, "high" => most)
    }
}

extension TuningChange {
    /// The etcd flag for this setting, if there is one.
    var flag: String? {
        switch self {
        case .election(let span): "--election-timeout=\(span.microseconds / 1_000)"
        case .heartbeat(let span): "--heartbeat-interval=\(span.microseconds / 1_000)"
        case .preVote(let isOn): "--pre-vote=\(isOn)"
        case .latency, .checkQuorum, .voters, .learners, .moreVoters: nil
        }
    }
}

extension FailureEpisode {
    /// A `raftarium try` command for a similar failure; nil if the outages are of several kinds.
    var similarCommand: String? {
        let options: [Outage.Kind: String] = [.down: "--crash", .frozen: "--freeze"]
        let kinds = Set(outages.map { options[$0.kind] ?? "--cut" })
        guard let option = kinds.first, kinds.count == 1 else { return nil }
        let voters = Set(outages.map(\.voter)).sorted()
        var value = voters.map { $0 == 0 ? "leader" : "follower" }.joined(separator: "+")
        if let longest = outages.compactMap(\.length).max() {
            let times = outages.count / voters.count
            value += "=\(max(0.1, longest.seconds).fixed(1))s" + (times > 1 ? "x\(times)" : "")
        }
        let cluster = [
            "election=\(tuning.election)", "heartbeat=\(tuning.heartbeat)",
            "prevote=\(tuning.preVote ? "on" : "off")", "voters=\(tuning.voters)",
        ]
        return "raftarium try --cluster \(cluster.joined(separator: ",")) \(option) \(value)"
    }
}
