import RaftCore

/// A program that hosts the nodes of somebody's Raft implementation.
package protocol Adapter: AnyObject {
    var greeting: Greeting { get }
    /// Changes whenever the program ends, which loses all its nodes.
    var generation: Int { get }

    /// Starts the program again if it has ended. If it fails, the answer reports a problem.
    func ask(_ request: NodeRequest) -> NodeAnswer
    /// Says which requests `ask` will get next, so that they can be sent at once. If it gets others
    /// instead, these nodes must be started again. A crash may be blamed on the wrong one of them.
    func announce(_ requests: [NodeRequest])
    /// Ends the program, so that the next request goes to a new process.
    func stop()
    /// Ends the program if it has started this node before and has grown large. Go cannot free a
    /// node whose goroutines are blocked, and that memory must not count against a later one.
    func makeRoom(for node: NodeID)
}

extension Adapter {
    package func announce(_ requests: [NodeRequest]) {}
    package func makeRoom(for node: NodeID) {}
}
