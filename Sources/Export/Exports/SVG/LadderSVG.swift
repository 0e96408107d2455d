import Narrators
import RaftSim
import TerminalUI

/// Draws a span of a script as a ladder diagram: one lane per node, time running down, an arrow for
/// each message, and a description beside each row.
package struct LadderSVG {
    package let theme: Theme
    package let detail: Detail
    /// Whether it is part of an article, which is narrow and has its own title.
    var isFigure = false
    private let hasCaptions: Bool

    package init(theme: Theme, detail: Detail, hasCaptions: Bool = true) {
        self.hasCaptions = hasCaptions
        self.theme = theme
        self.detail = detail
    }

    package func svg(_ script: ExportSource, span: ExportSource.Span) -> String {
        svg(script, layout(script, span: span))
    }

    func layout(_ script: ExportSource, span: ExportSource.Span) -> LadderLayout {
        let outline = ScriptOutline(script, span, skippingIdle: detail != .phases)
        return LadderLayout(
            outline, detail: detail,
            textColumns: isFigure ? LadderLayout.narrowText : LadderLayout.wideText,
            // The rows already tell the main events.
            hasCaptions: hasCaptions && !script.hasEventCaptions)
    }

    func svg(_ script: ExportSource, _ layout: LadderLayout) -> String {
        var svg = SVGWriter()
        let size = LadderGeometry(layout, isFigure: isFigure)
        svg.element(
            "svg",
            [
                "xmlns": "http://www.w3.org/2000/svg",
                "viewBox": "0 0 \(size.width) \(size.height)", "width": "\(size.width)",
                "height": "\(size.height)", "role": "img", "font-family": LadderSVG.fontFamily,
                "font-size": "15",
            ]
        ) { svg in
            svg.element("title", words: script.title ?? layout.l10n.say("export.messages"))
            svg.background(width: size.width, height: size.height, theme)
            if let title = script.title, !isFigure {
                svg.words(
                    title, at: (LadderGeometry.margin, 40),
                    ["font-size": "21", "font-weight": "bold", "fill": theme.hexColor(.text)])
            }
            heads(layout, size, in: &svg)
            for (position, name) in layout.marks { mark(name, y: size.y(position), size, in: &svg) }
            for caption in layout.captions { self.caption(caption, size, in: &svg) }
            for segment in layout.segments { lane(segment, size, in: &svg) }
            for arrow in layout.arrows { self.arrow(arrow, size, in: &svg) }
            // Draw the labels after all lines, so that no line runs through a word.
            var labels = LadderLabels()
            for slot in layout.slots where slot.viewModel.marker != nil {
                labels.reserve((size.lane(slot.viewModel.node), size.y(slot.position)))
            }
            var lastLabels: [NodeID: String] = [:]
            for arrow in layout.arrows {
                let previous = lastLabels.updateValue(
                    arrow.shortLabel, forKey: arrow.viewModel.from)
                label(arrow, isRepeat: previous == arrow.shortLabel, size, &labels, in: &svg)
            }
            for slot in layout.slots { row(slot, size, in: &svg) }
            legend(layout, size, in: &svg)
        }
        return svg.text
    }

    private static let fontFamily =
        "system-ui, -apple-system, 'Segoe UI', 'DejaVu Sans', Roboto, Arial, sans-serif"

    // MARK: Lanes

    private func heads(_ layout: LadderLayout, _ size: LadderGeometry, in svg: inout SVGWriter) {
        for node in layout.nodes {
            let x = size.lane(node)
            svg.element(
                "rect",
                [
                    "x": "\(x - 30)", "y": "\(size.top - 52)", "width": "60", "height": "32",
                    "rx": "8", "fill": "none", "stroke": theme.hexColor(.border),
                    "stroke-width": "2",
                ])
            svg.words(
                layout.l10n.name(node), at: (x, size.top - 30),
                [
                    "text-anchor": "middle", "font-weight": "bold", "font-size": "17",
                    "fill": theme.hexColor(.text),
                ])
        }
    }

    /// A piece of a lane in which the node's role stays the same.
    private func lane(
        _ segment: LadderLayout.Segment, _ size: LadderGeometry, in svg: inout SVGWriter
    ) {
        let x = size.lane(segment.node)
        let (style, width, dashes): (StyleRole, String, String?) =
            switch segment.role {
            case .leader: (.roleLeader, "5", nil)
            case .candidate: (.roleCandidate, "5", nil)
            case .preCandidate: (.rolePreCandidate, "5", nil)
            case .follower: (.border, "2", nil)
            case nil: (.border, "2", "2 7")
            }
        svg.line(
            from: (x, size.y(segment.start)), to: (x, size.y(segment.end)), theme.hexColor(style),
            width: width, dashes: dashes)
    }

    private func mark(_ name: String, y: Int, _ size: LadderGeometry, in svg: inout SVGWriter) {
        let paint = theme.hexColor(.eventMark)
        svg.line(
            from: (LadderGeometry.margin, y), to: (size.width - LadderGeometry.margin, y),
            paint, width: "1.5", dashes: "6 5")
        svg.words(
            name, at: (size.textX, y - 7),
            ["fill": paint, "font-size": "14", "font-weight": "bold"])
    }

    /// A pale band across the lanes, with the author's words where the rows have their sentences.
    private func caption(
        _ caption: LadderLayout.Caption, _ size: LadderGeometry, in svg: inout SVGWriter
    ) {
        let padding = 5
        let top: Int = size.y(caption.position) - LadderGeometry.halfRow / 2 - padding
        svg.element(
            "rect",
            [
                "x": "\(LadderGeometry.margin)", "y": "\(top)",
                "width": "\(size.width - 2 * LadderGeometry.margin)",
                "height": "\(caption.lines.count * LadderGeometry.halfRow + 2 * padding)",
                "rx": "6", "fill": theme.hexColor(.eventMark), "fill-opacity": "0.16",
            ])
        for (number, text) in caption.lines.enumerated() {
            svg.words(
                text, at: (size.textX, size.y(caption.position + number) + 5),
                ["fill": theme.hexColor(.text), "font-size": "14", "font-weight": "bold"])
        }
    }

    // MARK: Messages

    private func line(of arrow: LadderLayout.Arrow, _ size: LadderGeometry) -> ArrowLine {
        ArrowLine(
            from: (size.lane(arrow.viewModel.from), size.y(arrow.start)),
            to: (size.lane(arrow.viewModel.to), size.y(arrow.end)), arrow)
    }

    private func arrow(_ arrow: LadderLayout.Arrow, _ size: LadderGeometry, in svg: inout SVGWriter)
    {
        let line = line(of: arrow, size)
        let paint = theme.hexColor(arrow.style)
        if let band = arrow.band {
            let corners: String =
                "M\(line.start.x) \(size.y(band.start))L\(line.end.x) \(size.y(band.end))"
                + "V\(line.end.y)L\(line.start.x) \(line.start.y)Z"
            svg.element("path", ["d": corners, "fill": paint, "fill-opacity": "0.25"])
        }
        let dashes = arrow.viewModel.arrives ? nil : "5 5"
        svg.line(from: line.start, to: line.end, paint, width: "2", dashes: dashes)
        if arrow.viewModel.arrives {
            svg.element("path", ["d": line.head, "fill": paint])
        } else {
            svg.element(
                "path", ["d": line.cross, "fill": "none", "stroke": paint, "stroke-width": "3"])
        }
    }

    /// - Parameter isRepeat: whether its sender's previous arrow has the same name. In a fan of
    ///   such arrows, a label that has no room is left out.
    private func label(
        _ arrow: LadderLayout.Arrow, isRepeat: Bool, _ size: LadderGeometry,
        _ labels: inout LadderLabels, in svg: inout SVGWriter
    ) {
        let line = line(of: arrow, size)
        let fits: Bool = TextMetrics.width(arrow.label) <= line.drawn / 8
        var forms: [String] = [fits ? arrow.label : arrow.shortLabel]
        if arrow.band == nil { forms += [arrow.shortLabel, arrow.outcome].compactMap(\.self) }
        let isNeeded: Bool = !isRepeat || arrow.band != nil
        for words in forms {
            let isLastResort: Bool = isNeeded && words == forms.last
            if let distance = labels.place(words, on: line, mayOverlap: isLastResort) {
                return write(words, along: line, at: distance, arrow.style, in: &svg)
            }
        }
    }

    private func write(
        _ words: String, along line: ArrowLine, at distance: Int, _ style: StyleRole,
        in svg: inout SVGWriter
    ) {
        svg.element(
            "text",
            [
                "transform": line.labelTransform(distance: distance),
                "font-size": "12.5",
                "text-anchor": line.goesRight ? "end" : "start",
                "fill": theme.hexColor(style), "stroke": theme.hexBackground,
                "stroke-width": "6", "stroke-linejoin": "round", "paint-order": "stroke",
            ], words: words)
    }

    // MARK: Rows

    private func row(_ slot: LadderLayout.Slot, _ size: LadderGeometry, in svg: inout SVGWriter) {
        let y = size.y(slot.position)
        svg.words(
            slot.time, at: (LadderGeometry.margin + LadderGeometry.time, y + 5),
            ["text-anchor": "end", "font-size": "13", "fill": theme.hexColor(.textDim)])
        if let marker = slot.viewModel.marker {
            let x = size.lane(slot.viewModel.node)
            let paint = ink(marker.style)
            svg.element(
                "circle",
                [
                    "cx": "\(x)", "cy": "\(y)", "r": "12", "fill": theme.hexBackground,
                    "stroke": paint, "stroke-width": "2.5",
                ])
            svg.words(
                marker.text, at: (x, y + 5),
                ["text-anchor": "middle", "font-weight": "bold", "fill": paint])
        } else if slot.viewModel.arrow == nil, slot.viewModel.node != .none {
            svg.element(
                "circle",
                [
                    "cx": "\(size.lane(slot.viewModel.node))", "cy": "\(y)", "r": "5",
                    "fill": theme.hexColor(.textDim),
                ])
        }
        let style: StyleRole = slot.isStory ? slot.viewModel.style : .textDim
        let top = y + (slot.lines.count > 1 ? -3 : 5)
        for (number, text) in slot.lines.enumerated() {
            let isViolation: Bool = number >= slot.lines.count - slot.violationLineCount
            let paint: String = ink(isViolation ? .invariantBroken : style)
            svg.words(
                text, at: (size.textX, top + number * 17), ["fill": paint, "font-size": "14"])
        }
    }

    /// A violation's text color needs its background, which a diagram doesn't draw.
    private func ink(_ style: StyleRole) -> String {
        theme.hexColor(style == .invariantBroken ? .roleDown : style)
    }

    /// Draws a legend of the markers that appear in this diagram.
    private func legend(_ layout: LadderLayout, _ size: LadderGeometry, in svg: inout SVGWriter) {
        let shown = Set(layout.slots.compactMap { $0.viewModel.marker?.text })
        let parts = EventNarrator(layout.l10n).markerLegend.filter { shown.contains($0.text) }
            .map { "\($0.text) \($0.meaning)" }
        if !layout.notes.isEmpty {
            svg.words(
                layout.notes.joined(separator: " · "),
                at: (LadderGeometry.margin, size.height - 10),
                ["font-size": "13", "fill": theme.hexColor(.textDim)])
        }
        svg.words(
            parts.joined(separator: " · "),
            at: (LadderGeometry.margin, size.height - LadderGeometry.margin),
            ["font-size": "13", "fill": theme.hexColor(.textDim)])
    }
}
