import Narrators
import RaftSim
import Scenes
import TerminalUI

/// The colors of a node's card. Leaders and candidates are light, so that they stand out among the
/// gray followers and the deep colors of the entries.
struct CardLook {
    let ground: Ink
    /// The gray plate that text of any color can be on; nil if the card has a color of its own.
    let plate: StyleRole?
    private let isGray: Bool
    private let isReceded: Bool

    static let faintPlate = Ink(.border, .pale)

    init(of node: SceneNode, in scene: Scene, hasTints: Bool) {
        isReceded = node.emphasis == .nothing
        isGray = node.isGray
        guard !isGray else {
            ground = Self.faintPlate
            plate = .border
            return
        }
        var ink: Ink? = scene.roleInk(of: node)
        // With few colors, a deep card would be as light as the leader's.
        if let deep = ink, deep.modifiers.fill == .deep, !hasTints { ink = Ink(deep.style, .pale) }
        ground = ink ?? Ink(.roleFollower, .pale)
        plate = ink == nil ? .roleFollower : nil
    }

    var timer: Ink { isGray ? .line : plate == nil ? .text : Ink(.timerLow) }

    func onCard(_ ink: Ink) -> Ink { plate == nil ? ground : onPanel(ink) }

    func onPanel(_ ink: Ink) -> Ink { isGray ? .gray : ink }

    /// The one word that says why a crashed node is gray keeps its color.
    func role(_ style: StyleRole) -> Ink {
        if plate == nil { return ground.bold }
        if style == .roleDown, !isReceded { return Ink(.roleDown) }
        return onPanel(style == .text ? .soft : Ink(style))
    }
}

extension SceneNode {
    /// Whether all of it is drawn in gray.
    var isGray: Bool { !status.isUp || emphasis == .nothing }
}

extension Scene {
    /// The fill of a leader's or candidate's card and port; nil for any other node.
    func roleInk(of node: SceneNode) -> Ink? { roleFill(of: node).map { Ink($0.style, $0.fill) } }
}
