import Localization
import Narrators
import RaftSim

/// Formats link faults, delays and partitions.
struct LinkFormatter: Localizing {
    let l10n: Localizer

    init(_ l10n: Localizer) { self.l10n = l10n }

    /// Describes the link's faults, or says that it is cut.
    func state(_ link: Link, _ options: Options) -> String {
        if link.isCut { return say("inspect.itIsCut") }
        return effects(of: link.faults.over(LinkFaults(options)), omitsNone: true)
    }

    /// A link's faults in one line.
    /// - Parameter omitsNone: whether settings that have no effect are left out.
    private func effects(of faults: LinkFaults, omitsNone: Bool) -> String {
        var parts: [String] = []
        func add(_ amount: Int?, _ name: String) {
            guard let amount, amount > 0 || !omitsNone else { return }
            parts.append("\(name) \(l10n.share(amount))")
        }
        if let latency = faults.latency { parts.append(self.latency(latency)) }
        add(faults.loss, say("network.loss"))
        add(faults.duplicate, say("network.twice"))
        add(faults.corrupt, say("network.damaged"))
        if let bandwidth = faults.bandwidth, bandwidth > 0 || !omitsNone {
            parts.append(
                bandwidth == 0 ? say("network.noBandwidthLimit") : "\(l10n.size(bandwidth))/s")
        }
        if let ordered = faults.ordered, ordered || !omitsNone {
            parts.append(ordered ? say("network.keepsOrder") : say("network.anyOrder"))
        }
        return parts.joined(separator: ", ")
    }

    /// A duration in at most five columns: `0.4ms`, `31ms`, `1.2s`.
    func shortDuration(_ span: Duration) -> String {
        let tenths = (span.microseconds + 50) / 100
        if tenths < 100 {
            return say("network.ms", "tenths" => tenths / 10, "tenths2" => tenths % 10)
        }
        let millis = (span.microseconds + 500) / 1_000
        if millis < 1_000 { return say("network.ms2", "millis" => millis) }
        let parts = (millis + 50) / 100
        return parts < 100 ? "\(parts / 10).\(parts % 10)s" : "\(parts / 10)s"
    }

    /// The groups that the network is partitioned into.
    func partitions(_ groups: [NodeSet]) -> String {
        groups.count == 1
            ? say("network.noPartition")
            : say("network.partitions") + " " + groups.map(runs).joined(separator: " | ")
    }

    /// Lists the nodes, shortening a run of more than three to `n1-n20`.
    private func runs(_ nodes: NodeSet) -> String {
        let names = nodes.map(l10n.name)
        // Within a run, a node's ID exceeds its offset by the same amount.
        return nodes.enumerated().map { $1.arrayIndex - $0 }.runs.map { run, _ in
            run.count > 3
                ? "\(names[run.lowerBound])-\(names[run.upperBound - 1])"
                : names[run].joined(separator: " ")
        }.joined(separator: " ")
    }

    /// Describes the behavior of all links that have no settings of their own.
    func defaults(_ options: Options) -> String {
        var faults = LinkFaults(options)
        // Ordering is described last. A fixed delay also counts as "in order".
        faults.ordered = nil
        let order =
            !options.ordered && options.latency.low < options.latency.high
            ? say("network.mayOvertake") : say("network.inOrder")
        return say(
            "network.links", "faults" => effects(of: faults, omitsNone: true), "order" => order)
    }

    /// Describes how one link differs from the default.
    func faults(_ own: NetworkViewModel.OwnFaults) -> String {
        let direction: String =
            own.isBothWays
            ? say("network.fromAndTo", "from" => own.from, "to" => own.to)
            : say("network.fromTo", "from" => own.from, "to" => own.to)
        return "\(direction): \(effects(of: own.faults, omitsNone: false))"
    }

    /// `2-8ms`, `5ms`.
    private func latency(_ range: DurationRange) -> String {
        let isWhole = [range.low, range.high].allSatisfy { $0.microseconds % 1_000 == 0 }
        guard isWhole else {
            let high = shortDuration(range.high)
            return range.low < range.high
                ? say("network.to", "low" => shortDuration(range.low), "high" => high) : high
        }
        let high = "\(range.high.microseconds / 1_000)ms"
        return range.low < range.high ? "\(range.low.microseconds / 1_000)-\(high)" : high
    }
}
