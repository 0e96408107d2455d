/// What the page's inspector shows beyond the picture.
struct LiveDetails {
    let world: Simulation
    let l10n: Localizer

    func write(to json: inout JSONText) {
        if world.options.gcTick > .zero { json.field("compactionLimit", world.options.gcLimit) }
        json.array("nodes", of: world.nodes) { json, node in json.object { write(node, to: &$0) } }
        json.array("messages", of: world.network.flights) { json, flight in
            json.object { write(flight, to: &$0) }
        }
    }

    private func write(_ node: Node, to json: inout JSONText) {
        let state = NodeState(node)
        json.field("isFrozen", node.isFrozen)
        json.field("vote", Int(state.vote?.rawValue ?? 0))
        let unreachable = world.network.peers(of: node.id) { outbound, _ in outbound.isCut }
        json.field("unreachable", unreachable)
        json.field("commit", state.commit ?? 0)
        json.field("applied", state.applied ?? 0)
        json.array("followers") { json in
            guard state.role == .leader, let raft = node.simulatedPeer?.raft else { return }
            for id in state.configuration.members where id != node.id {
                guard let progress = raft.progress(of: id) else { continue }
                json.object { json in
                    json.field("id", Int(id.rawValue))
                    json.field("match", progress.match)
                    json.field("next", progress.next)
                }
            }
        }
    }

    private func write(_ flight: Flight, to json: inout JSONText) {
        let (names, fields) = (MessageFormatter(l10n), MessageFieldFormatter(l10n))
        json.field("number", flight.number)
        json.node("from", flight.message.from)
        json.node("to", flight.message.to)
        json.field("name", TextMetrics.escaped(names.name(flight)))
        json.field("contents", TextMetrics.escaped(names.contents(flight)))
        json.field("isHeld", flight.isHeld)
        json.array("fields", of: self.fields(of: flight)) { json, field in
            json.array { json in
                json.value(fields.name(field, in: flight.message.kind))
                json.value(fields.value(field, of: flight.message))
            }
        }
    }

    /// The fields that the paper gives this kind of message. A chunk has none of its own.
    private func fields(of flight: Flight) -> [MessageField] {
        guard case .message = flight.cargo else { return [] }
        return switch flight.message.kind {
        case .vote, .preVote: [.term, .index, .logTerm]
        case .append: [.term, .index, .logTerm, .entries, .commit]
        case .voteResponse, .preVoteResponse, .appendResponse: [.term, .reject]
        case .heartbeat: [.term, .commit]
        case .snapshot: [.term, .snapshot, .snapshotTerm]
        default: [.term]
        }
    }
}
