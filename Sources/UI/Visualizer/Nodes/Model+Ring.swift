import Debugger
import Localization
import Narrators
import NodeRing
import RaftSim
import TerminalUI

extension Model {
    /// What a page can ask for, and a caption can refer to, that has no room beside a disc.
    private static let fieldsOfRows: Set<PageFocus.Field> = [.progress, .config, .timeline]

    /// Says why the screen opens with the rows, if the user has asked for the ring.
    mutating func explainMissingRing() {
        guard preferences.lessonPicture == .ring, input.notice == nil,
            let reason = reasonAgainstRing
        else { return }
        showNotice(reason)
    }

    /// Why this cluster can't be drawn as a ring on this screen, whatever pane is open.
    var reasonAgainstRing: String? {
        guard case .simulated = world.source else { return l10n.say("ring.notSimulated") }
        guard let least = RingPlan.leastWindow(nodes: world.nodes.count) else {
            return l10n.say("ring.tooManyNodes")
        }
        if glyphs != .unicode { return l10n.say("ring.noUnicode") }
        if !hasTints { return l10n.say("ring.fewColors") }
        if preferences.layout == .onePane { return l10n.say("ring.onePane") }
        if focusedPage?.focus.fields.isDisjoint(with: Self.fieldsOfRows) == false {
            return l10n.say("ring.pageNeedsRows")
        }
        // A film has no rows for the keys and the status line.
        let height: Int = size.height + (preferences.film == nil ? 0 : 2)
        let fits: Bool = size.width >= least.width && height >= least.height
        return fits ? nil : l10n.say("ring.tooSmall", "size" => least)
    }

    /// Whether the ring is drawn if the open pane leaves it room. Only the rows have ballots.
    var wantsRing: Bool {
        selection.picture == .ring && selectedCampaign == nil && reasonAgainstRing == nil
    }

    /// The sides that the ring seats together; nil if the rows are wanted.
    package var ringSides: [NodeSet]? { wantsRing ? pictured.world.connectedGroups : nil }

    /// The glide to this model's seats from those of an earlier frame; nil if the discs jump.
    package func glide(from shownSides: [NodeSet]?) -> SeatGlide? {
        guard preferences.hasMotion, let shownSides, let sides = ringSides,
            let glide = SeatGlide(from: shownSides, to: sides), layout?.ring != nil
        else { return nil }
        return glide
    }

    mutating func switchPicture() {
        selection.picture = selection.picture == .ring ? .rows : .ring
        if selection.picture == .ring, layout?.ring == nil {
            input.notice = Notice(l10n.say("ring.behindPane", "key" => l10n.key(.back)))
        }
    }
}
