import Narrators
import RaftSim

/// How far one call of the ready loop has come with the current Ready.
enum CallStatus: String, CaseIterable {
    /// Its fields are empty.
    case unneeded
    case waits, waitsForWrite
    case running
    /// Its write is asynchronous, and not yet on disk.
    case inBackground
    /// The disk is full.
    case blocked
    case frozen
    case done
    /// Only the commit index was written, which a crash may lose.
    case doneWithoutSync
    /// A bug sends the messages before the state that they depend on is on disk.
    case tooEarly

    /// - Parameter call: one of `LoopPhase.calls`.
    init(of call: LoopPhase, in loop: LoopViewModel) {
        if call == .send, loop.sendsBeforeSync {
            self = .tooEarly
        } else if call == loop.currentCall {
            self = loop.node.isFrozen ? .frozen : loop.node.isStalled ? .blocked : .running
        } else if !loop.hasWork(for: call) {
            self = .unneeded
        } else if loop.isAhead(call) {
            self = call == .send ? .waitsForWrite : .waits
        } else if call == .persist, !loop.ready.mustSync {
            self = .doneWithoutSync
        } else if call == .persist, loop.asyncWriteCount > 0 {
            self = .inBackground
        } else {
            self = .done
        }
    }

    var isDone: Bool { self == .done || self == .doneWithoutSync }

    func forms(_ l10n: Localizer) -> [String] { l10n.forms(.member(rawValue, of: "loop.status")) }
}
