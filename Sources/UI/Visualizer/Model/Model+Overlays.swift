import Narrators
import RaftSim
import TerminalUI

/// Opens the pages and lists that cover the screen, and handles their keys.
extension Model {
    mutating func handleOverlay(_ key: Key) {
        switch input.overlay {
        case .help(let offset, let filter): handleHelp(key, offset, filter)
        case .page(let page, let offset): handlePage(key, page, offset)
        case .branches(let selected): handleBranches(key, selected)
        case .comparison(let comparison, let offset): handleComparison(key, comparison, offset)
        case .menu(let selected): handleMenu(key, selected)
        case .lessons(let selected, let filter): handleLessons(key, selected, filter)
        case .themes(let before): handleThemes(key, before: before)
        case .message(let page, let offset): handleInspector(key, page, offset)
        case nil: break
        }
    }

    // MARK: Pages

    /// Pauses and opens a page.
    package mutating func open(_ page: TextPage) {
        pause()
        input.overlay = .page(page, offset: 0)
    }

    private mutating func handlePage(_ key: Key, _ page: TextPage, _ offset: Int) {
        let last = PageView(page: page, offset: 0, l10n: l10n).lastOffset(on: size, glyphs)
        if page.isWelcome, key == .character(" "), offset >= last {
            input.overlay = nil
            return trigger(.playOrPause)
        }
        guard let offset = scrolled(offset, by: key) else { return leavePage(by: key) }
        input.overlay = .page(page, offset: min(offset, last))
    }

    /// A page's scroll offset after a key; nil if the key does not scroll.
    private func scrolled(_ offset: Int, by key: Key) -> Int? {
        switch key {
        case .up, .character("k"): max(0, offset - 1)
        case .down, .character("j"): offset + 1
        case .pageUp, .control("u"): max(0, offset - size.height / 2)
        case .pageDown, .character(" "), .control("d"): offset + size.height / 2
        case .home: 0
        case .end, .character("G"): .max
        default: nil
        }
    }

    /// Closes a page and lets the key do what it usually does. If that is not possible now, the
    /// page stays open and a notice says why.
    /// - Parameter message: the page's subject, for the keys that can act on a message.
    private mutating func leavePage(by key: Key, message: Int? = nil) {
        let closing: [Key] = [.escape, .enter, .control("c"), .character("q"), .character("?")]
        if closing.contains(key) { return input.overlay = nil }
        guard let action = preferences.keyMap.action(of: key, isPresenting: isPresenting),
            !action.onlyMoves
        else { return reject(key) }
        if let message, [.fault, .undo, .deliver, .duplicate, .menu].contains(action) {
            (selection.focus, selection.side, selection.message) = (.messages, .messages, message)
        }
        if action.disabledReason(in: self) == nil { input.overlay = nil }
        trigger(action)
    }

    mutating func openMarks(_ arguments: [String]) -> Bool {
        guard arguments.isEmpty else { return false }
        input.overlay = .page(player.marksPage(l10n), offset: 0)
        return true
    }

    // MARK: Inspecting

    /// Opens what is selected: a ballot, the entry under the log cursor, a message or a node.
    mutating func inspectSelection() {
        if let campaign = selectedCampaign { return inspect(ballotOf: target, in: campaign) }
        if selection.focus == .log, let logCursor = selection.logCursor {
            return openLifecycle(ofEntry: logCursor, on: target)
        }
        if let message = messageToInspect { return inspect(message) }
        if let node = nodeToInspect { inspect(node) }
    }

    /// Opens a vote request and its reply on one page. A cell without messages opens its column.
    private mutating func inspect(ballotOf voter: NodeID, in campaign: Campaign) {
        let pages = [campaign[voter].request, campaign[voter].reply].compactMap { message in
            message.flatMap { try? MessageHistory(of: $0.number, in: history) }
        }.map { withOwnFields(MessageInspection($0, l10n)) }
        let format = BallotFormatter(campaign, in: world, l10n)
        guard var page = pages.first else {
            return open(
                TextPage(title: format.summary, lines: world.nodes.map { format.line(of: $0.id) }))
        }
        page.rows.insert(.note(format.line(of: voter)), at: 0)
        for reply in pages.dropFirst() {
            page.title = l10n.say(
                "ballot.withReply", ["request": page.title, "number": reply.number])
            page.rows += [.heading(reply.title)] + reply.rows
        }
        pause()
        input.overlay = .message(page, offset: 0)
    }

    /// Opens a node's page, and makes that node the one that keys act on.
    mutating func inspect(_ node: NodeID) {
        if commandTarget != node { selectedNode = node }
        if isAmongMessages { selection.focus = .nodes }
        var page = NodeDetailFormatter(l10n).page(of: facts(of: node))
        page.lines = ObservedNarrator(l10n).caveats(on: node, in: world) + page.lines
        for field in ownFields(of: node) { page.add(field, under: l10n.say("source.ownFields")) }
        open(page)
    }

    /// Opens the page of a message, or says why there is none.
    mutating func inspect(_ message: Int) {
        do {
            let events = try MessageHistory(of: message, in: history)
            guard events.flight != nil || world.source != .log else {
                return showError(l10n.say("seen.messageIsGone"))
            }
            input.overlay = .message(withOwnFields(MessageInspection(events, l10n)), offset: 0)
        } catch {
            showError(error.message(message, l10n))
        }
    }

    /// Handles `:inspect m87` and `:inspect n2`. Without a name, inspects the selection.
    mutating func inspect(_ names: [String]) -> Bool {
        if names.isEmpty, messageToInspect != nil || nodeToInspect != nil {
            inspectSelection()
            return true
        }
        if names.count == 1, let node = world.nodeID(named: names[0]) {
            inspect(node)
            return true
        }
        guard names.count == 1, names[0].hasPrefix("m"), let number = Int(names[0].dropFirst())
        else { return false }
        inspect(number)
        return true
    }

    private mutating func handleInspector(_ key: Key, _ page: MessageInspection, _ offset: Int) {
        if [.left, .character("h")].contains(key) { return inspect(page.number - 1) }
        if [.right, .character("l")].contains(key) { return inspect(page.number + 1) }
        if preferences.keyMap.action(of: key) == .inspectMessage { return trigger(.inspectMessage) }
        guard let offset = scrolled(offset, by: key) else {
            return leavePage(by: key, message: page.number)
        }
        let last = InspectorView(inspection: page, offset: 0, l10n: l10n)
            .lastOffset(on: size, glyphs)
        input.overlay = .message(page, offset: min(offset, last))
    }

    /// `:entry INDEX [nN]`: opens the story of an entry.
    /// - Returns: false if the arguments are not a valid index and node.
    mutating func openEntry(_ words: [String]) -> Bool {
        guard let index = words.first.flatMap(Int.init), index > 0, words.count <= 2 else {
            return false
        }
        guard let node = words.count == 2 ? world.nodeID(named: words[1]) : target else {
            return false
        }
        openLifecycle(ofEntry: index, on: node)
        return true
    }

    /// Opens the story of an entry as a page; events no longer in memory are recreated by replay.
    mutating func openLifecycle(ofEntry index: LogIndex, on node: NodeID) {
        if world.isObserved {
            let lines = ObservedNarrator(l10n).entries(index, in: world)
            guard !lines.isEmpty else {
                return showError(l10n.say("seen.noEntry"))
            }
            return open(
                TextPage(title: l10n.say("story.theStoryOfEntry", ["index": index]), lines: lines))
        }
        guard var story = EntryLifecycle(index, on: node, in: history) else {
            return showError(CommitExplainer(l10n).noEntry(index, in: world))
        }
        if story.appended == nil,
            let first = history.move(of: .proposed(index, term: story.position.term)),
            let whole = EntryLifecycle(
                index, on: node, in: history, events: history.pastEvents(from: first - 1))
        {
            story = whole
        }
        open(EntryNarrator(l10n, story: story).page(in: world))
    }

    // MARK: Help

    /// Opens the help: the list of keys, or the search results for a question.
    mutating func openHelp(about question: String = "") {
        preferences.searchHelp(for: question, l10n)
        input.overlay = .help(offset: 0, filter: question)
    }

    /// Shows help on a topic or a script keyword, or else searches help for the word.
    mutating func showHelp(about word: String) {
        if let topic = HelpTopic(rawValue: word) {
            let title = word.prefix(1).uppercased() + word.dropFirst()
            input.overlay = .page(
                TextPage(title: title, lines: topic.lines(glyphs, l10n)), offset: 0)
        } else if !preferences.helpExplains(word, l10n),
            let found = HelpFormatter(l10n).help(about: word)
        {
            let lines = found.split(separator: "\n", omittingEmptySubsequences: false)
            input.overlay = .page(TextPage(title: word, lines: lines.map(String.init)), offset: 0)
        } else {
            openHelp(about: word)
        }
    }

    private mutating func handleHelp(_ key: Key, _ offset: Int, _ filter: String) {
        let oldFilter = filter
        var (offset, filter) = (offset, filter)
        switch key {
        case .escape where !filter.isEmpty: filter = ""
        case .enter where !filter.isEmpty:
            if let offer = HelpView(model: self, offset: 0, filter: filter).offer { accept(offer) }
            return
        case .escape, .enter, .control("c"):
            input.overlay = nil
            return
        case .character("q") where filter.isEmpty, .character("?") where filter.isEmpty:
            input.overlay = nil
            return
        case .up: offset = max(0, offset - 1)
        case .down: offset += 1
        case .pageUp: offset = max(0, offset - size.height / 2)
        case .pageDown: offset += size.height / 2
        case .backspace: filter = String(filter.dropLast())
        case .character(let character):
            filter.append(character)
            offset = 0
        default: reject(key)
        }
        if filter != oldFilter { preferences.searchHelp(for: filter, l10n) }
        let help = HelpView(model: self, offset: 0, filter: filter)
        input.overlay = .help(offset: min(offset, help.lastOffset(on: size)), filter: filter)
    }

    /// Performs what a help result offers; if that is not possible, the help stays open.
    private mutating func accept(_ offer: HelpReply.Offer) {
        switch offer {
        case .lesson(let name):
            input.overlay = nil
            acceptCommand("lessons \(name)")
        case .act(let action): accept(action)
        case .press(let key):
            let action = Action.allCases.first { action in
                preferences.keyMap.bindings(to: action).contains { $0.name == key }
            }
            if let action { accept(action) }
        case .type(let line):
            input.overlay = nil
            input.prompt = Prompt(.command, text: line)
        case .run(let line):
            input.overlay = nil
            acceptCommand(line)
        }
    }

    /// Performs an action chosen in the help. One that would change the cluster or quit is put
    /// in the prompt first, for the user to confirm.
    private mutating func accept(_ action: Action) {
        guard !action.onlyMoves else { return }
        input.overlay = nil
        if action == .quit { return input.prompt = Prompt(.command, text: "quit") }
        let asksItself = [.propose, .partition, .menu].contains(action)
        if action.row.group == .cluster, !asksItself, let command = action.command(in: self) {
            return input.prompt = Prompt(.command, text: "\(command)")
        }
        trigger(action)
    }

    // MARK: The action menu

    private mutating func handleMenu(_ key: Key, _ selected: Int) {
        let items = menu
        var selected = min(selected, items.count - 1)
        switch key {
        case .up, .character("k"): selected = (selected + items.count - 1) % items.count
        case .down, .character("j"): selected = (selected + 1) % items.count
        case .escape, .control("c"), .character("q"): return closeMenu()
        case .enter: return choose(items[selected])
        case .left, .right:
            let rows = ActionMenu(model: self, selected: selected).grid(in: Rect(size)).rows
            selected = min(max(0, selected + (key == .left ? -rows : rows)), items.count - 1)
        default:
            if let item = items.first(where: { key == .character($0.key) }) { return choose(item) }
            // The keys that act on the cluster work here as they do everywhere.
            guard let action = preferences.keyMap.action(of: key), action.row.group == .cluster
            else {
                return reject(key)
            }
            closeMenu()
            return action == .menu ? () : trigger(action)
        }
        input.overlay = .menu(selected: selected)
    }

    mutating func closeMenu() {
        input.overlay = nil
        playback.isPlaying = input.resumesAfterMenu
        input.resumesAfterMenu = false
    }

    mutating func choose(_ item: MenuItem) {
        if let reason = item.disabledReason {
            return showError("\(item.title): \(reason)")
        }
        closeMenu()
        switch item.effect {
        case .action(let action): update(action)
        case .command(let command): performAimed(command)
        case .commands(let commands):
            let start = player.checkpoint
            for command in commands { perform(command) }
            player.joinSteps(since: start)
        case .draft(let text): input.prompt = Prompt(.command, text: text)
        }
    }

    // MARK: Branches

    mutating func openBranches(_ words: [String]) -> Bool {
        guard words.isEmpty else { return false }
        input.overlay = .branches(selected: history.current)
        return true
    }

    private mutating func handleBranches(_ key: Key, _ selected: BranchID) {
        let rows = BranchRow.all(history)
        let index = rows.firstIndex { $0.id == selected } ?? 0
        func at(_ index: Int) -> BranchID { rows[min(max(index, 0), rows.count - 1)].id }
        guard let branch = history.branch(at(index)) else { return input.overlay = nil }
        switch key {
        case .up, .character("k"): input.overlay = .branches(selected: at(index - 1))
        case .down, .character("j"): input.overlay = .branches(selected: at(index + 1))
        case .home: input.overlay = .branches(selected: at(0))
        case .end: input.overlay = .branches(selected: at(rows.count - 1))
        case .enter:
            input.overlay = nil
            switchBranch(to: branch)
        case .character("r"): input.prompt = Prompt(.rename(branch.name), text: branch.name)
        case .character("x"), .character("d"): prune(branch, next: at(index - 1))
        case .character("="), .character("c"): compare(with: branch)
        case .escape, .character("q"), .character("B"), .control("c"): input.overlay = nil
        default:
            showError(l10n.say("notice.noSuchKeyInBranches", ["name": key.name]))
        }
    }

    private mutating func switchBranch(to branch: Branch) {
        guard branch.id != history.current else {
            return showNotice(l10n.say("notice.thisBranchAlready", ["name": branch.name]))
        }
        jump(to: Place(branch: branch.id, moves: branch.tip.moves))
        showPosition()
    }

    private mutating func prune(_ branch: Branch, next: BranchID) {
        let items = lessonState.presentation?.script.items ?? []
        if items.contains(where: { $0.place.branch == branch.id }) {
            return showError(
                l10n.say("notice.toldBranch", ["name": branch.name, "key": l10n.key(.present)]))
        }
        guard runOrShowError(.branch(.pruneBranch(branch.name))) else { return }
        input.overlay = .branches(selected: history.branch(next) == nil ? history.current : next)
        showNotice(l10n.say("notice.branchGone", ["name": branch.name]))
    }

    /// Compares a branch with the current one, or the current one with its parent.
    private mutating func compare(with branch: Branch) {
        let current = history.branch
        let other = branch.id == current.id ? current.parent.flatMap(history.branch) : branch
        guard let other else {
            return showError(l10n.say("notice.chooseAnother"))
        }
        compare(current.id, other.id)
    }

    /// Opens the comparison of two branches, at their outcomes.
    mutating func compare(_ one: BranchID, _ other: BranchID, madeBy known: BranchEdit? = nil) {
        playback.isPlaying = false
        // A lesson's branches are written by hand.
        let edit =
            known ?? (isPresenting ? nil : BranchEdit(of: one, in: runner, commands))
        guard var sides = ComparisonViewModel(history, one, other, commands, madeBy: edit) else {
            return showNotice(l10n.say("comparison.canceled"))
        }
        if case .branches = input.overlay { sides.returnsToTree = true }
        input.overlay = .comparison(sides, offset: 0)
    }

    /// `:compare [[ONE] OTHER]`.
    /// - Returns: false if more than two names are given.
    mutating func compare(_ names: [String]) -> Bool {
        guard names.count <= 2 else { return false }
        do {
            let (one, other) = try history.branchesToCompare(names, l10n)
            compare(one, other)
        } catch { showNotice(error) }
        return true
    }

    private mutating func handleComparison(_ key: Key, _ sides: ComparisonViewModel, _ offset: Int)
    {
        let time = sides.time
        var sides = sides
        var offset = offset
        switch key {
        case .character("s"), .right, .character("l"):
            if !sides.stepForward() { showNotice(l10n.say("comparison.bothBranchesEndHere")) }
        case .character("S"), .left, .character("h"):
            if !sides.stepBack() { showNotice(l10n.say("comparison.theyAreTheSame")) }
        case .home: sides.go(to: sides.divergence ?? .start)
        case .character("w"):
            (sides.explanation, offset) = (ComparisonFormatter(l10n).explanation(sides), 1)
        case .character("u"):
            input.overlay = nil
            return perform(.branch(.switchBranch(sides.other.name)))
        case .end, .character("G"): sides.go(to: .end)
        case .escape where offset > 0: offset = 0
        case .escape, .enter, .control("c"), .character("q"):
            return input.overlay = sides.returnsToTree ? .branches(selected: history.current) : nil
        case .character("B"): return input.overlay = .branches(selected: history.current)
        default:
            guard let new = scrolled(offset, by: key) else { return reject(key) }
            offset = new
        }
        guard commands.proceeds else { return showNotice(l10n.say("whatIf.canceled")) }
        if sides.explanation != nil, offset == 0 || sides.time != time {
            (sides.explanation, offset) = (nil, 0)
        }
        let details = ComparisonView(sides: sides, model: self, offset: 1).details
        input.overlay = .comparison(
            sides, offset: min(offset, details.lastOffset(on: size, glyphs) + 1))
    }

    // MARK: Lessons

    /// Handles a key while the list of lessons is open; typing searches it.
    private mutating func handleLessons(_ key: Key, _ selected: Int, _ filter: String) {
        var (selected, filter) = (selected, filter)
        let page = max(1, size.height / 2)
        switch key {
        case .escape where !filter.isEmpty: (selected, filter) = (0, "")
        case .escape, .control("c"): return input.overlay = nil
        case .up, .backTab: selected -= 1
        case .down, .tab: selected += 1
        case .pageUp: selected -= page
        case .pageDown: selected += page
        case .home: selected = 0
        case .end: selected = .max
        case .left, .right:
            let starts = lessonState.catalog.filtered(filter).starts
            let start =
                key == .left ? starts.last { $0 < selected } : starts.first { $0 > selected }
            selected = start ?? selected
        case .backspace: (selected, filter) = (0, String(filter.dropLast()))
        case .character(let character): (selected, filter) = (0, filter + String(character))
        case .enter:
            let found = lessonState.catalog.filtered(filter).lessons
            if found.indices.contains(selected) { open(found[selected]) }
            return
        default: reject(key)
        }
        let last = lessonState.catalog.filtered(filter).lessons.count - 1
        input.overlay = .lessons(selected: max(0, min(selected, last)), filter: filter)
    }

    // MARK: Themes

    /// Switches to the default dark or light theme when the terminal's background changes.
    mutating func follow(background: Theme.Kind) {
        let name = background == .light ? "default-light" : "default-dark"
        guard preferences.followsBackground, let index = preferences.themes.position(of: name)
        else { return }
        // While the theme list is open, only change the theme that canceling returns to.
        if case .themes? = input.overlay {
            input.overlay = .themes(before: index)
        } else {
            preferences.themes.choose(index)
        }
    }

    /// Handles a key in the theme list. Moving the selection previews the theme at once.
    private mutating func handleThemes(_ key: Key, before: Int) {
        let index = preferences.themes.chosen
        switch key {
        case .up, .character("k"), .backTab: preferences.themes.choose(index - 1)
        case .down, .character("j"), .tab: preferences.themes.choose(index + 1)
        case .home, .pageUp: preferences.themes.choose(0)
        case .end, .pageDown: preferences.themes.choose(preferences.themes.entries.count - 1)
        case .enter, .character(" "):
            input.overlay = nil
            preferences.followsBackground = false
            if index != before {
                showNotice(
                    l10n.say("theme.isShownNowTheme", ["name": preferences.themes.entry.name]))
            }
        case .escape, .character("q"), .control("c"): restoreTheme(before)
        default:
            if preferences.keyMap.action(of: key) == .theme { return restoreTheme(before) }
            showError(l10n.say("theme.doesNothingHereArrows", ["name": key.name]))
        }
    }

    private mutating func restoreTheme(_ before: Int) {
        preferences.themes.choose(before)
        input.overlay = nil
    }

    /// Handles `:theme NAME`. Without a name, opens the theme list.
    mutating func runTheme(_ names: [String]) -> Bool {
        guard let name = names.first else {
            input.overlay = .themes(before: preferences.themes.chosen)
            return true
        }
        guard names.count == 1 else { return false }
        do {
            let index = try preferences.themes.index(ofTyped: name, l10n)
            preferences.themes.choose(index)
            preferences.followsBackground = false
            showNotice(l10n.say("theme.isShownNowTheme", ["name": name]))
        } catch {
            showNotice(error)
        }
        return true
    }
}
