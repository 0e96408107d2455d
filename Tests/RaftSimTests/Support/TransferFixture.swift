import TestSupport
import Testing

@testable import RaftSim
@testable import RaftTrials
@testable import RaftStore

/// A simulation that a test drives line by line. n1 leads, and n3 lacks entries that the others
/// have compacted. Small chunks and slow links leave time to act in the middle of a transfer.
struct TransferFixture {
    private var runner = SessionRunner()
    /// The last value that was written for each key.
    private var written: [String: String] = [:]
    private var writes = 0

    /// - Parameter options: for the whole run, such as `loss=10%`.
    init(seed: Int = 1, options: String = "") {
        say(
            """
            cluster nodes=3 seed=\(seed) prevote=on gc-limit=4 gc-tick=20ms chunk=64B
            campaign n1
            run until leader == n1
            """)
        write(4)
        say("run until agree")
        leaveBehind(3, writes: 12)
        say("set bandwidth=16KiB \(options)")
    }

    var world: Simulation {
        guard let world = runner.history?.world else { preconditionFailure("no cluster yet") }
        return world
    }

    var events: [Event] { runner.history.map { Array($0.events) } ?? [] }

    func peer(_ number: Int) -> Peer { world.nodes[number - 1].peer }

    // MARK: Actions

    /// Runs script lines. Each must parse, be accepted and succeed.
    mutating func say(_ text: String, _ place: SourceLocation = #_sourceLocation) {
        for line in text.split(separator: "\n") {
            do throws(ParseError) {
                guard let parsed = try SessionParser().parseLine(String(line)) else { continue }
                let outcome = runner.run(parsed)
                #expect(outcome.refusal == nil, "\(line)", sourceLocation: place)
                #expect(outcome.failure == nil, "\(line)", sourceLocation: place)
            } catch {
                Issue.record("\(line): \(error)", sourceLocation: place)
            }
        }
    }

    /// Has a client write to the keys in turn, waiting for each reply.
    mutating func write(_ count: Int, _ place: SourceLocation = #_sourceLocation) {
        for _ in 0..<count {
            writes += 1
            let key = "k\(writes % 12)"
            let value = "v\(writes)" + String(repeating: "x", count: 44)
            written[key] = value
            say("client c1 put \(key) \(value)\nrun until waiting == 0", place)
        }
    }

    /// Isolates a node until both others have compacted entries that it lacks.
    mutating func leaveBehind(
        _ number: Int, writes: Int, _ place: SourceLocation = #_sourceLocation
    ) {
        say("isolate n\(number)", place)
        write(writes, place)
        let last = peer(number).raft.log.entries.lastIndex
        let others = (1...3).filter { $0 != number }.map { "n\($0).truncated > \(last)" }
        say("run until \(others.joined(separator: " and "))", place)
    }

    /// Steps until the condition holds.
    mutating func find(
        _ what: String, _ place: SourceLocation = #_sourceLocation,
        where holds: (Simulation) -> Bool
    ) throws {
        for _ in 0..<20_000 {
            if holds(world) { return }
            guard runner.history?.stepForward() == true else { break }
        }
        try #require(holds(world), "never found: \(what)", sourceLocation: place)
    }

    /// Steps for the given duration, and calls the closure after each step.
    mutating func watch(for span: Duration, _ look: (inout TransferFixture) -> Void) {
        let end = world.now + span
        while let due = runner.history?.nextStepTime(), due <= end,
            runner.history?.stepForward() == true
        {
            look(&self)
        }
    }

    // MARK: Final expectations

    /// Runs until the cluster has converged, and expects no lost writes or stuck work.
    mutating func expectWhole(_ place: SourceLocation = #_sourceLocation) {
        let deadline = world.now + .seconds(20)
        while unrest != nil, let due = runner.history?.nextStepTime(), due <= deadline {
            runner.history?.stepForward()
        }
        #expect(unrest == nil, sourceLocation: place)
        #expect(world.violation == nil, sourceLocation: place)
        // The cluster must stay converged.
        say("run 1s", place)
        #expect(unrest == nil, sourceLocation: place)
    }

    /// Why the cluster has not converged: different logs or states, lost writes, a snapshot in
    /// flight, or a leader that is not replicating.
    private var unrest: String? {
        let world = world
        if let unrest = world.livenessFailure { return "\(unrest)" }
        guard let leader = world.leader else { return "nobody leads" }
        for node in world.nodes {
            let peer = node.peer
            for (key, value) in written
            where peer.machine.data[Array(key.utf8)] != Array(value.utf8) {
                return "\(node.id) has not \(key) = \(value)"
            }
            if !peer.outgoing.isEmpty { return "\(node.id) still sends a snapshot" }
            if !peer.incoming.isEmpty { return "\(node.id) still receives a snapshot" }
            if peer.regionWorker.current != nil || peer.regionWorker.isApplying {
                return "\(node.id)'s region worker is busy"
            }
            if peer.raft.holdsApply || peer.disk.keyValue.durable.region.status != .normal {
                return "\(node.id) still takes over a snapshot"
            }
            guard node.id != leader, let raft = world.node(leader)?.peer.raft,
                let progress = raft.progress(of: node.id)
            else { continue }
            if progress.state != .replicate { return "\(leader) to \(node.id): \(progress.state)" }
            if progress.match != raft.log.entries.lastIndex { return "\(node.id) lacks entries" }
        }
        return nil
    }
}

/// Queries on the recorded events.
extension TransferFixture {
    private var transferEvents: [TransferEvent] {
        events.compactMap { if case .transfer(let event) = $0.kind { event } else { nil } }
    }

    private var storeEvents: [StoreEvent] {
        events.compactMap { if case .store(let event) = $0.kind { event } else { nil } }
    }

    /// The transfers that started, with the positions of their snapshots.
    var begun: [(transfer: Int, snapshot: Position, chunks: Int)] {
        transferEvents.compactMap {
            if case .transferStarted(let number, _, let snapshot, let chunks) = $0 {
                (number, snapshot, chunks)
            } else {
                nil
            }
        }
    }

    var done: [Int] {
        transferEvents.compactMap {
            if case .transferDone(let number, _) = $0 { number } else { nil }
        }
    }

    var failed: [Int] {
        transferEvents.compactMap {
            if case .transferFailed(let number, _, _) = $0 { number } else { nil }
        }
    }

    /// The numbers of the data chunks that a transfer sent, in order.
    func chunksSent(by transfer: Int) -> [Int] {
        transferEvents.compactMap {
            if case .chunkSent(_, transfer, let chunk, _) = $0 { chunk } else { nil }
        }
    }

    /// The numbers of the delivered chunks, including the one that carries the message.
    func chunksDelivered(of transfer: Int) -> [Int] {
        transferEvents.compactMap {
            if case .chunkDelivered(_, transfer, let chunk, _) = $0 { chunk } else { nil }
        }
    }

    /// The reasons why chunks of a transfer were rejected.
    func refusals(of transfer: Int) -> [ChunkRefusal] {
        transferEvents.compactMap {
            if case .chunkRefused(transfer, _, let reason) = $0 { reason } else { nil }
        }
    }

    /// The positions of the snapshots that any node applied.
    var takenOver: [Position] {
        storeEvents.compactMap {
            if case .snapshotApplied(let position, _) = $0 { position } else { nil }
        }
    }

    var superseded: [Position] {
        storeEvents.compactMap {
            if case .snapshotSuperseded(let position) = $0 { position } else { nil }
        }
    }

    /// The number of times that a leader temporarily gave up generating a snapshot.
    var generationsGivenUp: Int {
        storeEvents.count { if case .generationFailed(_, true) = $0 { true } else { false } }
    }

    /// The reasons why fully received snapshots were ignored.
    var ignored: [SnapshotRefusal] {
        events.compactMap {
            if case .fact(.snapshot(.snapshotIgnored(_, _, _, let reason))) = $0.kind {
                reason
            } else {
                nil
            }
        }
    }
}
