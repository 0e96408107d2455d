import Narrators
import RaftSim
import TerminalUI

/// Routes keys, pastes and mouse events to the prompt, an overlay or an action.
extension Model {
    /// Handles a key: passes it to the open prompt or overlay, or performs its action.
    package mutating func handle(_ key: Key) {
        if case .resize(let new) = key {
            size = new
            return updateForecast()
        }
        if case .background(let kind) = key { return follow(background: kind) }
        if key == .endOfInput { return hasQuit = true }
        if searches.isRunning { return handleWhileSearching(key) }
        let isFree = input.prompt == nil && input.overlay == nil
        if key == .control("c") || key == .escape && isFree, backend.isBuilding {
            return backend.cancelBuild(in: &self)
        }
        input.hasReceivedKey = true
        let hadNotice = input.notice != nil
        input.notice = nil
        input.clipboard = nil
        if case .mouse(let event) = key {
            input.pendingKey = nil
            // A notice covers the hints: a click dismisses it and activates none of them.
            if hadNotice, layout?.bottom.contains(event.point) == true { return }
            return handleMouse(event)
        }
        if case .paste(let text) = key { return paste(text) }
        if case .burst(let text) = key { return handle(burst: text) }
        if input.prompt != nil { return handlePrompt(key) }
        if input.overlay != nil {
            handleOverlay(key)
            return updateForecast()
        }
        let key = preferences.keyMap.isBound(key) ? key : key.onLatinKeyboard
        if let first = input.pendingKey.take() {
            if key == .escape { return }
            let action = preferences.keyMap.continuations(of: first).first { $0.second == key }?
                .action
            return handle(action, boundTo: first.name + key.name)
        }
        if preferences.keyMap.startsPair(key) { return input.pendingKey = key }
        // Some remotes turn pages with the tick key. An experiment needs it for ticks.
        let ticks = isExperimenting && preferences.keyMap.action(of: key) == .tick
        handle(
            preferences.keyMap.action(of: key, isPresenting: isPresenting && !ticks),
            boundTo: key.name)
    }

    private mutating func handle(_ action: Action?, boundTo keyName: String) {
        if let action { return trigger(action) }
        showNotice(l10n.say("notice.noSuchKey", ["key": keyName, "help": l10n.key(.help)]))
    }

    /// Handles a key during a search. Other keys are ignored, so the simulation does not change.
    private mutating func handleWhileSearching(_ key: Key) {
        if [.escape, .control("c"), .character("q")].contains(key) { endSearch() }
        if key == .control("z") { wantsSuspend = true }
    }

    /// Handles a key that the open prompt or overlay has no use for. Suspending works everywhere.
    mutating func reject(_ key: Key) {
        if preferences.keyMap.action(of: key) == .suspend { return wantsSuspend = true }
        showError(l10n.say("notice.unusedKey", ["key": key.name]))
    }

    // MARK: The prompt

    private mutating func handlePrompt(_ key: Key) {
        guard var prompt = input.prompt else { return }
        let outcome = prompt.handle(
            key, nodeCount: world.nodes.count, history: input.commandHistory,
            marks: marksHere.map(\.name), themes: preferences.themes)
        switch outcome {
        case .edited: input.prompt = prompt
        case .canceled: input.prompt = nil
        case .rejected: reject(key)
        case .chose(let node, let action): trigger(action, at: node)
        case .accepted:
            input.prompt = nil
            accept(prompt)
        }
    }

    /// Reads `d` as the node `(d)` where that turns an invalid line into a command.
    private func withBareNames(_ line: String) -> String {
        var words = line.split(separator: " ").map(String.init)
        var isCommand: Bool {
            (try? SessionParser().parseLine(words.joined(separator: " "))) != nil
        }
        guard !l10n.names.isEmpty, !isCommand,
            !["say", "ask", "mark", "title"].contains(words.first)
        else { return line }
        for index in words.indices {
            guard let node = l10n.names.firstIndex(of: "(\(words[index]))") else { continue }
            words[index] = NodeID(node + 1).description
            if isCommand { return words.joined(separator: " ") }
        }
        return line
    }

    private mutating func accept(_ prompt: Prompt) {
        let text = prompt.field.text
        switch prompt.kind {
        case .command: acceptLines(withBareNames(l10n.withNodeIDs(text)))
        case .search:
            input.search = text
            findNext(forward: false)
        case .propose(let node):
            guard !text.isEmpty else { return }
            propose(text, at: node)
            // Keep a mistyped command for correction.
            if (try? SessionParser().parseLine("propose \(node) \(text)")) == nil {
                input.prompt = prompt
            }
        case .edit(let entry): change(entry, to: text)
        case .node: break
        case .mark: setMark(text)
        case .filter: filter(by: l10n.withNodeIDs(text))
        case .goToMark: if !text.isEmpty { goToMark(text) }
        case .rename(let name): rename(name, to: text)
        case .partition(let side):
            let rest = NodeSet(first: world.nodes.count).subtracting(side)
            guard !side.isEmpty, !rest.isEmpty else {
                return showError(l10n.say("notice.partitionNeedsBoth"))
            }
            perform(.partition([NodeSetReference(side), NodeSetReference(rest)]))
        }
        synchronize()
        updateForecast()
    }

    /// Inserts a paste into the prompt, and opens the prompt if necessary. Pasted letters never
    /// trigger key bindings.
    private mutating func paste(_ text: String) {
        let text = text.replacing("\t", with: " ")
        guard text.contains(where: { !$0.isWhitespace }) else { return }
        // On pages that are searched by typing, the paste goes into the search.
        switch input.overlay {
        case .help, .lessons:
            for character in text { handleOverlay(.character(character == "\n" ? " " : character)) }
            return
        default: break
        }
        if input.prompt == nil {
            input.overlay = nil
            playback.isPlaying = false
            input.prompt = Prompt(.command)
        }
        if case .partition = input.prompt?.kind {
            for character in text where character.isNumber { handlePrompt(.character(character)) }
        } else if let excess = input.prompt?.paste(text), excess > 0 {
            showError(l10n.say("notice.pasteTooLong", count: excess))
        }
    }

    /// Treats a burst as a paste if all its lines look like commands. Otherwise each character is a
    /// key press, as when a program types.
    private mutating func handle(burst text: String) {
        let lines = text.split(separator: "\n")
        if lines.allSatisfy(Prompt.looksLikeCommand), input.prompt == nil || lines.count > 1 {
            return paste(text)
        }
        for character in text { handle(character == "\n" ? .enter : .character(character)) }
    }

    // MARK: The mouse

    private mutating func handleMouse(_ event: MouseEvent) {
        if let prompt = input.prompt { return answer(event, to: prompt) }
        if input.overlay != nil { return handleOverlayMouse(event) }
        if source?.isOpen == true, event.point.y < size.height - 1 {
            if event.kind != .click { trigger(event.kind == .wheelUp ? .up : .down) }
            return
        }
        let target = RootView(self).target(at: event.point)
        switch event.kind {
        case .click:
            let isInTable = layout?.table?.contains(event.point) == true
            click(target)
            // A click on a wire also opens the message; in the Messages pane, it only selects.
            if isInTable, case .message(let number)? = target {
                pause()
                inspect(number)
            }
        case .wheelUp, .wheelDown:
            guard let pane = layout?.slot(at: event.point)?.pane else { return }
            // The wheel scrolls the pane under the pointer; the focus stays where it is.
            let (focused, change) = (selection.focus, event.kind == .wheelUp ? -1 : 1)
            selection.focus = pane
            if case .entry? = target {
                selection.scrollLog(by: change, in: world)
            } else {
                moveSelection(by: change)
            }
            selection.focus = focused
        }
    }

    /// A click on a node answers a prompt that asks for a node. Other prompts ignore the mouse.
    private mutating func answer(_ event: MouseEvent, to prompt: Prompt) {
        guard case .node(let action) = prompt.kind, event.kind == .click,
            case .node(let node)? = RootView(self).target(at: event.point)
        else { return }
        trigger(action, at: node)
    }

    private mutating func click(_ target: PointerTarget?) {
        input.chosenNode = nil
        switch target {
        case .action(let action): return trigger(action)
        case nil: return
        case .pane(let pane), .tab(let pane): selection.focus(on: pane, in: world)
        case .moment(let moves, let time):
            jump(toMove: moves, clock: time)
            showPosition()
        case .node(let node): (selectedNode, input.chosenNode) = (node, node)
        case .entry(let node, let index):
            selection.focus = .log
            selectedNode = node
            selection.logCursor = index
        case .ballot(let node, let campaign):
            selectedNode = node
            selection.select(campaign: campaign)
        case .message(let number):
            selection.focus = .messages
            selection.message = number
        case .row(let row):
            selection.focus = .history
            selectedRow = row
        case .pastEntry(let entry):
            selection.focus = .history
            select(entry)
        }
    }

    /// The wheel scrolls the overlay. A click chooses a menu item, or closes the menu if it misses.
    /// Pages stay open until a key closes them.
    private mutating func handleOverlayMouse(_ event: MouseEvent) {
        switch event.kind {
        case .wheelUp: handleOverlay(.up)
        case .wheelDown: handleOverlay(.down)
        case .click:
            guard case .menu(let selected) = input.overlay else { return }
            let grid = ActionMenu(model: self, selected: selected).grid(in: Rect(size))
            let index = grid.shown.first { grid.rect(of: $0).contains(event.point) }
            if let index { choose(menu[index]) } else { closeMenu() }
        }
    }
}
