import Debugger
import Narrators
import RaftSim
import TerminalUI

/// The bottom row: the prompt, a notice, or the most useful keys.
struct BottomLine: View, ModelLocalizing {
    @Shared var model: Model

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        if let prompt = model.input.prompt {
            PromptView(model: model, prompt: prompt).render(in: rect, on: &buffer)
        } else if let notice = model.input.notice {
            render(notice, in: rect, on: &buffer)
        } else if isFirstScreen {
            renderInvitation(in: rect, on: &buffer)
        } else {
            render(hints, in: rect, on: &buffer)
        }
    }

    /// The hints of the highest mode that has some.
    private var hints: Hints {
        for mode in model.activeModes {
            if let hints = mode.hints(in: model) { return hints }
        }
        return .actions([])
    }

    private func render(_ hints: Hints, in rect: Rect, on buffer: inout ScreenBuffer) {
        switch hints {
        case .text(let text): buffer.write(" \(text)", .hint, in: rect)
        case .actions:
            let spans: [StyledLine.Span] = fitting(hints, columns: rect.width).flatMap {
                [StyledLine.Span($0.key, .hintKey, .bold), StyledLine.Span($0.words, .hint)]
            }
            StyledLine(spans).render(in: rect, on: &buffer)
        }
    }

    /// Whether a new cluster waits for the first key.
    private var isFirstScreen: Bool {
        model.isOpening && !model.input.hasReceivedKey && model.lessonState.tour == nil
            && !model.lessonState.catalog.groups.isEmpty
    }

    /// Draws the hint that says where to begin.
    private func renderInvitation(in rect: Rect, on buffer: inout ScreenBuffer) {
        let forms = l10n.forms(
            "status.newHere",
            [
                "lessons": l10n.key(.lessons), "count": model.lessonState.catalog.lessons.count,
                "help": l10n.key(.help), "play": l10n.key(.playOrPause),
            ])
        let text = TextMetrics.fitting(forms, columns: rect.width - 2, glyphs: buffer.glyphs)
        buffer.write(" \(text)", .notice, in: rect)
    }

    /// The most rows that a notice may take.
    static let noticeRows = 4

    /// The rows of a notice. One that is too long keeps its first sentence and its last, which says
    /// what to do.
    private func rows(of text: String, columns: Int) -> [String] {
        func wrap(_ words: ArraySlice<Substring>) -> [String] {
            TextMetrics.wrap(words.joined(separator: " "), columns: columns, glyphs: model.glyphs)
        }
        let words = text.split(separator: " ", omittingEmptySubsequences: false)
        let ends = words.indices.dropLast().filter { words[$0].hasSuffix(".") }
        let all = wrap(words[...])
        guard all.count > BottomLine.noticeRows, let first = ends.first, let last = ends.last else {
            return all
        }
        let forms = (0...first).reversed().lazy.map {
            wrap(words[...$0] + ($0 < first ? ["..."] : []) + words[(last + 1)...])
        }
        return forms.first { $0.count <= BottomLine.noticeRows } ?? all
    }

    /// Draws a notice. A long one wraps and also covers rows above the last one.
    private func render(_ notice: Notice, in rect: Rect, on buffer: inout ScreenBuffer) {
        let lines = rows(of: notice.text, columns: rect.width - 2).prefix(BottomLine.noticeRows)
        for (index, text) in lines.enumerated() {
            let row = Rect(
                x: rect.x, y: rect.y - lines.count + 1 + index, width: rect.width, height: 1)
            buffer.fill(row, style: .text)
            buffer.write(" \(text)", notice.isError ? .noticeError : .notice, in: row)
        }
    }

    func cursor(in rect: Rect) -> Point? {
        model.input.prompt.map { PromptView(model: model, prompt: $0).cursor(in: rect) }
    }

    /// The hints that fit in `columns`. None is cut short.
    private func fitting(_ hints: Hints, columns: Int) -> [(
        action: Action, key: String, words: String
    )] {
        guard model.preferences.showsKeys, case .actions(let actions, let labels) = hints else {
            return []
        }
        func entry(_ action: Action) -> (action: Action, key: String, words: String)? {
            guard action.disabledReason(in: model) == nil,
                let key = model.preferences.keyMap.bindings(to: action).first
            else { return nil }
            return (action, " \(key.name)", " \(labels[action] ?? hint(for: action)) ")
        }
        // Help leads to all other keys, so it keeps its room.
        let help = actions.contains(.help) ? entry(.help) : nil
        var used: Int = help.map { TextMetrics.width($0.key + $0.words, glyphs: model.glyphs) } ?? 0
        var result: [(action: Action, key: String, words: String)] = []
        for action in actions {
            guard let hint = entry(action) else { continue }
            if action != .help {
                used += TextMetrics.width(hint.key + hint.words, glyphs: model.glyphs)
            }
            guard used <= columns else { break }
            result.append(hint)
        }
        if let help, !result.contains(where: { $0.action == .help }) { result.append(help) }
        return result
    }

    /// The action whose hint is at a point.
    func action(at point: Point, in rect: Rect) -> Action? {
        guard model.input.prompt == nil, model.input.notice == nil, !isFirstScreen else {
            return nil
        }
        var x = rect.x
        for hint in fitting(hints, columns: rect.width) {
            x += TextMetrics.width(hint.key + hint.words, glyphs: model.glyphs)
            if point.x < x { return hint.action }
        }
        return nil
    }

    /// What an action would do now, in a word or two.
    private func hint(for action: Action) -> String {
        switch action {
        case .playOrPause where model.playback.isPlaying: return say("status.pause")
        case .propose, .fault, .undo, .isolate: return targetedHint(for: action)
        case .deliver: return targetedHint(for: action)
        // In the ballot grid, the key that elsewhere drops a message crashes a node.
        case .menu where model.selectedCampaign != nil:
            return model.messageInFocus.map { say("status.dropOrDelay", ["message": $0]) }
                ?? ActionFormatter(l10n).hint(action)
        case .menu where model.selection.isAmongLinks: return say("status.links")
        case .nextStop where model.lessonState.tour != nil:
            return say(model.lessonState.hasLeftTour ? "status.toTheTour" : "status.skipPage")
        case .back where model.why.path.leads(to: model.selectedRow): return say("why.back")
        case .back:
            return model.stepBeforeAnswer.map { say("status.backToStep", ["step": $0]) }
                ?? model.wayOut
                ?? say(model.lessonState.tour == nil ? "status.backToCluster" : "status.leaveTour")
        case .nextStop: return nextStop
        case .present: return say("status.endOfPresenting")
        default: return ActionFormatter(l10n).hint(action)
        }
    }

    /// The hint for continuing the script. It is padded to its widest form, so that the hints after
    /// it do not move.
    private var nextStop: String {
        let presentation = model.lessonState.presentation
        let isAnswered = presentation?.question == nil || presentation?.isAnswered == true
        let isUnderWay = presentation?.isPlaying == true
        let meanings: [(applies: Bool, text: String)] = [
            (model.isAtLessonEnd, say("status.nextLesson")),
            (!model.isOnScript, say("status.toTheScript")),
            (!isAnswered, say("status.answer")),
            (isUnderWay, say("status.thereAtOnce")), (true, say("status.goOn")),
        ]
        let widths = meanings.map { TextMetrics.width($0.text, glyphs: model.glyphs) }
        let now = meanings.first(where: \.applies)?.text ?? ""
        return TextMetrics.pad(now, columns: widths.max() ?? 0, glyphs: model.glyphs)
    }

    /// What a key would do now, and to which node or message if it has a target.
    private func targetedHint(for action: Action) -> String {
        switch action.command(in: model) {
        case .message(let message, .drop): say("status.drop", ["value": message])
        case .message(let message, .deliver): say("status.deliver", ["value": message])
        case .crash(let node, _, _): say("status.crash", ["target": node])
        case .restart(let node): say("status.restart", ["restartTarget": node])
        case .rejoin(let node): say("status.join", ["target": node])
        case .isolate(let node): say("status.isolate", ["target": node])
        case .propose(.node(let node), _, _): Self.proposeHint(at: node, in: model.world, l10n)
        default: ActionFormatter(l10n).hint(action)
        }
    }

    /// `propose n1`, with a warning if that node is isolated.
    static func proposeHint(at node: NodeID, in world: Simulation, _ l10n: Localizer) -> String {
        world.isIsolated(node)
            ? l10n.say("status.proposeCutOff", ["node": node])
            : l10n.say("status.propose", ["node": node])
    }
}
