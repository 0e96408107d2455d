import RaftCore

/// One request to a node.
package struct NodeRequest: Hashable, Sendable {
    package enum Action: Hashable, Sendable {
        case start(
            nodes: Int, base: Int, snapshotEvery: Int, options: [LibraryOption] = [],
            isStrict: Bool = false)
        case tick
        /// - Parameter hasMore: whether another message of the same batch follows.
        case deliver(from: NodeID, NodeMessage, hasMore: Bool)
        case fail(call: Int)
        case propose(command: Int, ClientOperation? = nil)
        case compact
        case crash
        case restart
        case pause(point: String)
        case resume
        /// Runs the store's next background task.
        case task
        /// Makes the store crash before one of its next writes, counted from 1.
        case arm(writes: Int)
    }

    package var node: NodeID
    /// The seed for the node's random numbers during this request.
    package var draw: Int
    package var action: Action
    /// Whether a store leaves its Ready to a later request.
    var isBatched = false
    /// The nodes for which a store's `Send` fails.
    var unreachable = NodeSet()
    /// For a start or a restart, the time in milliseconds of the clock that all nodes share.
    var clock: Int?
    /// For a start, whether nobody will read the explanation of a deadlock.
    var isQuick = false
    package var isTraced = false
    /// Whether the trace may leave out the later passes of long loops.
    package var isBrief = false
    /// Whether the node is known not to survive it.
    package var isLast = false

    /// Appends the request as one line of JSON.
    package func encode(into line: inout [UInt8]) {
        func text(_ text: StaticString) { text.withUTF8Buffer { line += $0 } }
        func number(_ prefix: StaticString, _ value: Int) {
            text(prefix)
            line += String(value).utf8
        }
        switch action {
        case .start(let nodes, let base, let snapshotEvery, let options, let isStrict):
            number(#"{"do":"start","nodes":"#, nodes)
            number(#","base":"#, base)
            number(#","snapshotEvery":"#, snapshotEvery)
            if isStrict { text(#","strict":true"#) }
            for option in options { line += #","\#(option.name)":\#(option.value)"#.utf8 }
        case .pause(let point): line += #"{"do":"pause","point":"\#(point)""#.utf8
        case .resume: text(#"{"do":"resume""#)
        case .tick: text(#"{"do":"tick""#)
        case .deliver(let from, let message, let hasMore):
            number(#"{"do":"deliver","from":"#, Int(from.rawValue))
            if let call = message.call { number(#","call":"#, call) }
            if let reply = message.reply { number(#","reply":"#, reply) }
            if hasMore, !isBatched { text(#","more":true"#) }
            text(#","data":"#)
            line += message.data
        case .fail(let call): number(#"{"do":"fail","call":"#, call)
        case .propose(let command, let operation):
            number(#"{"do":"propose","command":"#, command)
            for (name, word) in zip(["op", "key", "value"], operation?.words ?? []) {
                line += #","\#(name)":"\#(word)""#.utf8
            }
        case .task: text(#"{"do":"task""#)
        case .arm(let writes): number(#"{"do":"arm","writes":"#, writes)
        case .compact: text(#"{"do":"compact""#)
        case .crash: text(#"{"do":"crash""#)
        case .restart: text(#"{"do":"restart""#)
        }
        if let clock { number(#","clock":"#, clock) }
        if isQuick { text(#","quick":true"#) }
        if isBatched { text(#","more":true"#) }
        if !unreachable.isEmpty {
            number(#","unreachable":"#, unreachable.reduce(0) { $0 | 1 << Int($1.rawValue) })
        }
        if isTraced { text(isLast ? #","trace":true,"last":true"# : #","trace":true"#) }
        if isTraced, isBrief { text(#","brief":true"#) }
        number(#","node":"#, Int(node.rawValue))
        number(#","draw":"#, draw)
        text("}\n")
    }
}
