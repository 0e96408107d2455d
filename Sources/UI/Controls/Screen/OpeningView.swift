import Narrators
import Panes
import RaftSim
import TerminalUI
import UIState

/// The first screen, below a new cluster, where its history will appear: the program's name, what
/// the nodes are trying to do, and the keys to begin with.
struct OpeningView {
    let area: Rect
    private let name: String
    /// Whether the name is in block letters.
    private let isLarge: Bool
    private let nameRect: Rect
    private let sentence: (lines: [String], rect: Rect)
    private var buttons: [Button] = []

    private struct Button {
        let action: Action
        let key: String
        let click: Click
        let label: String
        var x = 0
        var y = 0

        var width: Int { TextMetrics.width(" \(key)  \(label)") }
        var rect: Rect { Rect(x: x, y: y, width: width, height: 1) }
    }

    private static let actions: [Action] = [.playOrPause, .tour, .lessons, .picture, .help]
    /// The columns between the name and the sentence, and between two buttons.
    private static let gap = 3
    /// Beside block letters, a narrower sentence would take more rows than they do.
    private static let leastSentenceWidth = 24

    var offersKeys: Bool { !buttons.isEmpty }

    /// - Returns: nil unless a new cluster waits for its first event, and there is room.
    init?(_ state: ScreenState, _ layout: ScreenLayout) {
        guard state.isOpening, let table = layout.table, state.selection.focus == .nodes,
            layout.legend.isEmpty, CardView(in: state) == nil
        else { return nil }
        let top: Int = max(table.maxY, layout.status == layout.clockRow ? 0 : layout.status.maxY)
        area = Rect(x: table.x, y: top, width: table.width, height: layout.bottom.y - top)
        let inside: Rect = area.withinMargins.inset(columns: 1)
        buttons = Self.buttons(in: state)

        let plain: String = state.l10n.say("opening.name")
        let capitals: String = BigText.capitals(plain)
        let letterRows: Int = BigText.Scale.single.height
        isLarge =
            BigText.canShow(capitals, state.glyphs)
            && inside.width - BigText.width(capitals) - Self.gap >= Self.leastSentenceWidth
            && inside.height >= letterRows + (buttons.isEmpty ? 0 : 1)
        name = isLarge ? capitals : plain
        let indent: Int = (isLarge ? BigText.width(name) : TextMetrics.width(name)) + Self.gap
        let lines: [String] = TextMetrics.wrap(
            state.l10n.say("opening.purpose", count: state.world.nodes.count),
            columns: max(1, inside.width - indent), glyphs: state.glyphs)

        // The buttons go below the sentence or, if they are too wide for that, below the name.
        let buttonsWidth: Int = buttons.reduce(-Self.gap) { $0 + $1.width + Self.gap }
        let areBeside: Bool = buttonsWidth <= inside.width - indent
        let textRows: Int = max(isLarge ? letterRows : 1, lines.count)
        // If there is only one row to spare, it parts the name from the status line.
        let lastRow: Int = max(textRows, inside.height - 2)
        let buttonRow: Int = min((areBeside ? lines.count : textRows) + 1, lastRow)
        let rows: Int = buttons.isEmpty ? textRows : max(textRows, buttonRow + 1)
        guard rows <= inside.height, buttonsWidth <= inside.width else { return nil }

        nameRect = inside.dropFirst(rows: (inside.height - rows + 1) / 2)
        sentence = (lines, nameRect.dropFirst(columns: indent))
        var x: Int = areBeside ? sentence.rect.x : nameRect.x
        for position in buttons.indices {
            (buttons[position].x, buttons[position].y) = (x, nameRect.y + buttonRow)
            x += buttons[position].width + Self.gap
        }
    }

    /// The tour says by itself what to press, and a cluster that plays has its key bar.
    private static func buttons(in state: ScreenState) -> [Button] {
        guard state.lessonState.tour == nil, !state.playback.isPlaying else { return [] }
        return actions.compactMap { action in
            guard action.disabledReason(in: state) == nil,
                let key = state.preferences.keyMap.bindings(to: action).first
            else { return nil }
            let label: String = ActionFormatter(state.l10n).hint(action)
            return Button(action: action, key: key.name, click: .keys(key.keys), label: label)
        }
    }

    func render(hasTints: Bool, on buffer: inout ScreenBuffer) {
        buffer.fill(area)
        if isLarge {
            renderLargeName(on: &buffer)
        } else {
            buffer.write(name, .roleLeader, .bold, in: nameRect)
        }
        buffer.write(sentence.lines.map { StyledLine($0) }, in: sentence.rect)
        for button in buttons {
            let key = " \(button.key) "
            let cap: StyledLine.Span =
                button.action == .playOrPause
                ? StyledLine.Span(key, .roleLeader, [.reversed, .bold])
                : StyledLine.Span(key, .logSnapshot, [hasTints ? .pale : .reversed, .bold])
            StyledLine([cap, StyledLine.Span(" \(button.label)")]).offering(button.click)
                .render(in: button.rect, on: &buffer)
        }
    }

    /// The letters go through the colors of the picture, from the leader's to the first terms'.
    private func renderLargeName(on buffer: inout ScreenBuffer) {
        let colors: [StyleRole] = [
            .roleLeader, .term(3), .term(8), .term(6), .roleCandidate, .term(4), .term(1), .term(7),
            .term(2),
        ]
        var rest: Rect = nameRect
        for (position, letter) in name.enumerated() {
            let text = String(letter)
            BigText(text, .single, colors[position % colors.count]).render(in: rest, on: &buffer)
            rest = rest.dropFirst(columns: BigText.width(text))
        }
    }
}
