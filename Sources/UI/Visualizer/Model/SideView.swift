import RaftSim
import TerminalUI

/// What the pane beside the nodes shows.
package enum SideView: String, Sendable, CaseIterable {
    case messages, network, snapshots, loop, disk, request, clients

    /// The view with which the cycle begins.
    static let first = SideView.messages

    /// The type that implements this view.
    func pane(in world: Simulation) -> any SidePane.Type {
        switch self {
        case .disk where world.attachedStore != nil: AttachedStoreView<AttachedDiskRows>.self
        case .request where world.attachedStore != nil, .clients where world.attachedStore != nil:
            AttachedStoreView<AttachedRequestRows>.self
        case .messages: MessagesView.self
        case .network: NetworkView.self
        case .snapshots: SnapshotsView.self
        case .loop: LoopView.self
        case .disk: DiskView.self
        case .request: RequestView.self
        case .clients: ClientsView.self
        }
    }

    /// The view that comes `step` positions after this one.
    func moved(by step: Int, in world: Simulation) -> SideView {
        let all = Self.cycle(in: world)
        let index = all.firstIndex(of: self) ?? 0
        return all[(index + step + all.count) % all.count]
    }

    /// The views that have data, in the order in which their key shows them.
    static func available(in world: Simulation) -> [SideView] {
        cycle(in: world).filter { !$0.lacksData(in: world) }
    }

    private static func cycle(in world: Simulation) -> [SideView] {
        world.attachedStore == nil ? allCases : [.messages, .snapshots, .disk, .clients]
    }

    /// The size below which this view's diagram folds, including its title; nil if the view needs
    /// no more than any pane.
    func diagramSize(in world: Simulation) -> Size? {
        guard !world.isObserved else { return nil }
        return switch self {
        case .loop, .disk: Size(width: 80, height: 11)
        case .messages, .network, .snapshots, .request, .clients: nil
        }
    }

    /// Whether this view has no data because the cluster is read from a log: a log says nothing
    /// about links, disks and ready loops. An attached store reports on some of them.
    func lacksData(in world: Simulation) -> Bool {
        world.isObserved && self != .messages
            && (world.attachedStore == nil || self == .network || self == .loop)
    }
}

/// A view beside the nodes: everything that the screen, the keys and linear mode need from it.
protocol SidePane: View {
    init(model: Model)

    /// The note at the end of its title: a position or a count.
    static func note(_ model: Model) -> String

    /// How it is read aloud.
    static func spoken(_ model: Model) -> [String]

    /// Moves its selection, or scrolls it, for the up and down keys.
    static func move(_ model: inout Model, by change: Int)

    /// How many rows it can be scrolled when drawn in `inside`.
    func lastOffset(in inside: Rect) -> Int
}

extension SidePane {
    static func move(_ model: inout Model, by change: Int) { model.scrollSide(by: change) }
    func lastOffset(in inside: Rect) -> Int { 0 }
}
