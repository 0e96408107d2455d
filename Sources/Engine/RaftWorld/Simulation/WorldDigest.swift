import RaftCore
import RaftStore

/// A 64-bit hash of a world's state. Equal worlds have equal digests in every process.
///
/// Whatever grows (logs, key-value states) updates its own digest as it changes, so this one takes
/// only one pass over the nodes and messages. It leaves out checkers, facts, capacities and display
/// options and, for a world of an earlier engine, whatever that engine did not have.
public struct WorldDigest: Hashable, Sendable {
    public let bits: UInt64

    public init(_ bits: UInt64) { self.bits = bits }
}

extension WorldDigest: CustomStringConvertible {
    /// 16 hexadecimal digits, as `check` takes them.
    public var description: String { bits.zeroPadded(to: 16, radix: 16) }
}

extension Simulation {
    /// The digest of the current state.
    public var digest: WorldDigest {
        var digest = Digest()
        digest.add(steps)
        digest.add(lastStepAt.microseconds)
        digest.add(random.state)
        for node in nodes { add(node, to: &digest) }
        network.add(to: &digest)
        for row in OptionRow.table
        where row.exists(in: setup.engine) && !OptionRow.displayOptionNames.contains(row.name) {
            let text = row.text(in: options)
            if OptionRow.newerOptionNames.contains(row.name), text == row.defaultText { continue }
            digest.add(Array(text.utf8))
        }
        if let pace = options.pace { digest.add(Array(pace.rawValue.utf8)) }
        if options.rules != .default { digest.add(Array(options.rules.rawValue.utf8)) }
        digest.add(requests.count)
        digest.add(requests.openCount)
        digest.add(requests.successCount)
        for client in clients {
            digest.add(client.sequence)
            digest.add(client.attempts)
            digest.add(client.target)
            digest.add(client.answeredCount)
        }
        digest.add(transferCount)
        digest.add(workload?.clients ?? 0)
        if setup.isStrict { observation?.addReports(to: &digest) }
        return WorldDigest(digest.bits)
    }

    private func add(_ node: Node, to digest: inout Digest) {
        digest.add(node.isUp)
        digest.add(node.isFrozen)
        digest.add(node.isStalled)
        digest.add(node.isDiskFull)
        digest.add(node.starts)
        digest.add(node.tickAnchor.microseconds)
        if node.clockRate != Node.trueClock { digest.add(node.clockRate) }
        if node.peer.phase != .idle { digest.add(node.phaseEndsAt.microseconds) }
        if !node.peer.writes.isEmpty { digest.add(node.write.end.microseconds) }
        if node.holdsReady { digest.add(true) }
        if let seen = node.reportedState { return add(seen.wrappedValue, to: &digest) }
        if node.isUp { node.peer.add(to: &digest) } else { node.peer.disk.add(to: &digest) }
    }

    /// Recordings depend on the placeholders for unknown fields.
    private func add(_ seen: NodeState, to digest: inout Digest) {
        digest.add(Int(seen.known.rawValue))
        digest.add(seen.term ?? 0)
        digest.add(seen.commit ?? 0)
        digest.add(seen.applied ?? 0)
        digest.add(UInt64((seen.role ?? .follower).rawValue))
        digest.add(seen.vote ?? NodeID.none)
        digest.add(observation?.logs[seen.id.arrayIndex]?.derived ?? seen.knownLog)
    }
}

extension ObservedClusterState {
    /// Adds what is read from a recording, and is not part of any node's status.
    fileprivate func addReports(to digest: inout Digest) {
        for finding in violations {
            digest.add(finding.node)
            digest.add(finding.isDoubtful)
        }
        for known in indexes.joined() {
            digest.add(known.match)
            digest.add(known.next)
        }
    }
}

extension Network {
    fileprivate func add(to digest: inout Digest) {
        digest.add(sentCount)
        digest.add(deliveredCount)
        digest.add(lostCount)
        for flight in flights {
            digest.add(flight.number)
            digest.add(flight.arrivesAt.microseconds)
            digest.add(flight.willBeLost)
            digest.add(flight.isDamaged)
            digest.add(flight.isHeld)
            digest.add(flight.isWaiting)
            if flight.isBehind { digest.add(true) }
            digest.add(flight.report?.outline ?? flight.message)
        }
        for link in links {
            digest.add(link.isCut)
            guard link.faults != LinkFaults() else { continue }
            digest.add(Array(link.faults.description.utf8))
        }
    }
}
