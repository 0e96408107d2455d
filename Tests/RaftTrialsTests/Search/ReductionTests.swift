import RaftSim
import TestSupport
import Testing

@testable import RaftTrials

@Suite("The reductions of the exhaustive search lose no state")
struct ReductionTests {
    private static let all = NodeSet(mask: .max)

    private func searched(
        _ problem: SearchProblem, pinning pinned: NodeSet, isReduced: Bool = true
    ) -> ExhaustiveSearch {
        var search = ExhaustiveSearch(problem, pinning: pinned)
        if !isReduced { search.isReduced = false }
        while search.outcome == nil { search.advance(to: .max, with: .serial) }
        return search
    }

    /// The world of each visit.
    private func worlds(of search: ExhaustiveSearch, from start: Simulation) -> [Simulation] {
        var worlds = [start]
        for visit in search.visits.all {
            guard let choice = visit.choice else { continue }
            worlds.append(worlds[Int(visit.parent)])
            worlds[worlds.count - 1].take(choice)
        }
        return worlds
    }

    /// Tries every sequence of inputs, with no visited set and none of the explorer's reductions.
    private func plainSearch(_ world: Simulation, _ left: SearchBounds, _ see: (Simulation) -> Void)
    {
        see(world)
        guard left.depth > 0 else { return }
        var inputs: [(Input, SearchBounds.Name?)] = []
        let flights = world.network.flights
        for flight in flights {
            inputs.append((.message(flight.number, .drop), nil))
            let first = flights.first { $0.message.to == flight.message.to }
            if !world.options.ordered || first?.number == flight.number {
                inputs.append((.message(flight.number, .deliver), nil))
            }
        }
        for node in world.nodes {
            inputs += [
                (.campaign(node.id), .timeouts), (.beat(node.id), .timeouts),
                (.restart(node.id), nil), (.sync(node.id), nil),
            ]
            inputs += (0...node.unsyncedWrites).map { (.crash(node.id, keep: $0), .crashes) }
        }
        for (input, bound) in inputs where bound.map({ left[$0] > 0 }) ?? true {
            var (next, rest, trace) = (world, left, [Event]())
            guard next.apply(input, into: &trace) != .wrongState else { continue }
            rest.depth -= 1
            if let bound { rest[bound] -= 1 }
            plainSearch(next, rest, see)
        }
    }

    @Test(
        "the explorer visits exactly the states that a search without reductions visits",
        arguments: sample(
            1,
            of: [
                ("disk=0", 7), ("disk=0 ordered=on prevote=on", 7), ("pace=manual writes=2", 7),
                ("disk=0;run until applied 1;propose leader put x 1", 6),
                (
                    "disk=0 ordered=on;run until applied 1;propose leader put x 1;beat leader",
                    5
                ),
            ]))
    func soundness(options: String, depth: Int) throws {
        let lines = "cluster nodes=2 " + options
        let start = try #require(try runCommands(lines).history?.world)
        // Only `quiet` can observe a lost message, so only then is every loss tried.
        let whole = try SearchProblem(lines, until: "quiet and violation") { $0.depth = depth }
        let search = searched(whole, pinning: Self.all)
        var (plain, states, ways) = (Set<Picture>(), Set<UInt64>(), 0)
        plainSearch(start, whole.bounds) { world in
            var copy = world
            plain.insert(Picture(world))
            states.insert(SearchState(world, pinning: Self.all).state(of: &copy))
            ways += 1
        }
        let pictures = Set(worlds(of: search, from: start).map { Picture($0) })
        #expect(pictures.symmetricDifference(plain).count == 0)
        #expect(Set(search.visits.all.map(\.state)).symmetricDifference(states).count == 0)
        #expect(states.count > 200 && states.count * 4 < ways)
        let usual = try SearchProblem(lines, until: "violation") { $0.depth = depth }
        let nodes = worlds(of: searched(usual, pinning: Self.all), from: start).map {
            Picture($0).nodes
        }
        #expect(Set(nodes).symmetricDifference(plain.map(\.nodes)).count == 0)
    }

    @Test(
        "commuting steps are tried in one order only, without losing any state",
        arguments: sample(
            1,
            of: [
                "", "prevote=on checkquorum=on ordered=on;campaign n1;run 60ms",
                "pace=manual writes=2",
                ";break double-vote", ";campaign n1;run 60ms;break any-log-wins;propose n1 put x 1",
                ";campaign n1;run 60ms;change n1 r3",
                ";campaign n1;run 60ms;propose n1 put x 1;transfer n1 n2",
                ";isolate n2;campaign n1;run 60ms;propose n1 put x 1;run 40ms;compact n1 1;heal",
            ]))
    func commuting(lines: String) throws {
        let problem = try SearchProblem("cluster nodes=3 " + lines, until: "n1.term == 9") {
            ($0.depth, $0.proposals) = (5, 1)
        }
        let searches = [true, false].map { searched(problem, pinning: Self.all, isReduced: $0) }
        // Each state with its depth. Whether an invariant is violated is part of a state.
        let states: [[UInt64: Int]] = searches.map(\.visits).map { visits in
            let depths = visits.all.indices.map {
                (visits.all[$0].state, visits.path(to: $0).count)
            }
            return Dictionary(depths, uniquingKeysWith: min)
        }
        #expect(states[1].count { states[0][$0.key] != $0.value } == 0)
        #expect(states[0].count == states[1].count && states[0].count > 100)
        #expect(searches[0].visits.all.count { $0.covered != 0 } > states[0].count / 4)
    }

    @Test(
        "merging renamed states reaches every state of the plain search, at the same depth", .slow,
        arguments: sample(
            1,
            of: [
                // The fast tier runs only the first case, so it has messages in flight.
                "3;campaign n1;run 60ms;propose n1 put x 1;step 6",
                "3", "4", "3 prevote=on checkquorum=on ordered=on;campaign n1;run 60ms",
                "3 pace=manual writes=2", "3;break double-vote", "4 learners=n4",
                "4;campaign n1;run 60ms;change n1 r3", "4;campaign n1;run 60ms;transfer n2 n3",
                "4;isolate n2;isolate n3;campaign n1;heal;run 1s",
                "3 rules=paper;campaign n1;run 60ms", "3 rules=tinykv;campaign n1;run 60ms",
            ]))
    func symmetry(lines: String) throws {
        let problem = try SearchProblem("cluster nodes=" + lines, until: "committed 9") {
            ($0.depth, $0.proposals) = (lines.hasPrefix("3") ? 5 : 4, 1)
        }
        let merged = searched(problem, pinning: [])
        let plain = searched(problem, pinning: Self.all, isReduced: false)
        let renamings = permutations(of: problem.start.nodes.map(\.id))
        func depths(_ search: ExhaustiveSearch, _ renamings: [[NodeID]]) -> [Picture: Int] {
            var depths = [Picture: Int](minimumCapacity: search.visits.all.count * renamings.count)
            for (index, world) in worlds(of: search, from: problem.start).enumerated().reversed() {
                let depth = search.visits.path(to: index).count
                for names in renamings { depths[Picture(world, names: names)] = depth }
            }
            return depths
        }
        let reached = depths(merged, renamings)
        let missed = depths(plain, [renamings[0]]).count { reached[$0.key] ?? .max > $0.value }
        #expect(missed == 0)
        #expect(merged.visits.stateCount < plain.visits.stateCount)
    }

    private func permutations(of nodes: [NodeID]) -> [[NodeID]] {
        guard nodes.count > 1 else { return [nodes] }
        return nodes.flatMap { first in
            permutations(of: nodes.filter { $0 != first }).map { [first] + $0 }
        }
    }

    @Test(
        "nodes that the condition or the cluster tells apart are not merged",
        arguments: [
            ("", "leader == n3"), ("", "n3.vote == n2"), ("", "applied 1 on n2..n3"),
            ("", "log n2 != log n3 and n1.last == 0"), (";break double-vote n3", "violation"),
            (";cut n1 -> n2;cut n1 -> n3", "leader"), (";freeze n1", "leaders >= 2"),
            (";disk n1 full", "committed 1"), ("voters=n2,n3", "leader"),
            (";campaign n1;run 60ms;propose n1 put x 1", "value x == 1 on minority"),
        ])
    func samePath(lines: String, asked: String) throws {
        let problem = try SearchProblem("cluster nodes=3 " + lines, until: asked) {
            ($0.depth, $0.crashes) = (8, lines.contains("freeze") ? 1 : 0)
        }
        let plain = searched(problem, pinning: Self.all, isReduced: false).outcome
        #expect(searched(problem, pinning: problem.mentioned).outcome == plain)
        #expect(plain != .exhausted)
    }
}

/// A representation of a state that is independent of the search's digest.
private struct Picture: Hashable {
    struct Node: Hashable {
        var saved: HardState
        var lastSaved: Position
        /// Nil if the node is down.
        var memory: Memory?
    }

    struct Memory: Hashable {
        var state: HardState
        var role: Role
        var leader: NodeID
        var last: Position
        var applied: LogIndex
        var grants: NodeSet
        var refusals: NodeSet
        var progress: [RaftCore.Progress?] = []
    }

    var nodes: [NodeID: Node] = [:]
    var messages: [Message: Int] = [:]
    let isViolated: Bool

    /// - Parameter names: The new name of each node; nil to keep the names.
    init(_ world: Simulation, names: [NodeID]? = nil) {
        func name(_ id: NodeID) -> NodeID { id == .none ? id : names?[id.arrayIndex] ?? id }
        func renamed(_ nodes: NodeSet) -> NodeSet {
            names == nil || nodes.isEmpty ? nodes : NodeSet(nodes.map(name))
        }
        func renamed(_ state: HardState) -> HardState {
            var state = state
            state.vote = name(state.vote)
            return state
        }
        isViolated = world.violation != nil
        for node in world.nodes {
            let (raft, disk) = (node.peer.raft, node.peer.disk.raft.durable)
            var own = Node(saved: renamed(disk.local.hardState), lastSaved: disk.entries.last)
            if node.isUp {
                own.memory = Memory(
                    state: renamed(raft.hardState), role: raft.role, leader: name(raft.leader),
                    last: raft.log.entries.last, applied: raft.log.applied,
                    grants: renamed(raft.grants), refusals: renamed(raft.refusals))
            }
            if node.isUp, raft.role == .leader {
                let members = raft.configuration.members.sorted { name($0) < name($1) }
                own.memory?.progress = members.map { raft.progress(of: $0) }
            }
            nodes[name(node.id)] = own
        }
        for flight in world.network.flights {
            var message = flight.message
            (message.from, message.to, message.cause) = (name(message.from), name(message.to), 0)
            messages[message, default: 0] += 1
        }
    }
}
