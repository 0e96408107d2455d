import Narrators
import RaftSim
import SideViews

extension PromptQuery {
    /// Every query, in the order of help and completion.
    static let table: [PromptQuery] = screenRows + clusterRows + timeRows + programRows

    // MARK: Navigation and the screen

    private static let ruleSetNames = RuleSet.allCases.map { $0.rawValue }

    private static let screenRows = [
        PromptQuery(
            "goto STEP | TIME | \"MARK\" | mN WHAT | INDEX [tTERM] WHAT [NODE]",
            example: "goto 41 applied n3",
            offers: ["sent", "arrived", "proposed", "committed", "applied"]
        ) { $0.goTo($1.words, $1.line) }
        .namingNodes(afterWords: 2),
        PromptQuery("t TIME", example: "t 1.2s") {
            $1.words.count == 1 && $0.goToTime($1.words[0])
        },
        PromptQuery(
            "back [N] [event|tick] | until CONDITION", example: "back until leader == n2",
            offers: ["until", "event", "tick"]
        ) { $0.goBack($1.words, $1.line) }
        .namingNodes(as: .condition, afterWords: 2),
        PromptQuery(
            "breakpoint [FILE:LINE | NAME | off]", example: "breakpoint raft.go:61",
            offers: ["off"]
        ) { model, arguments in
            if model.source == nil { model.showError(model.l10n.say("live.notAttached")) }
            guard arguments.words.count <= 1 else { return false }
            model.source?.toggleBreakpoint(arguments.words.first, in: &model)
            return true
        },
        PromptQuery("retake", example: "retake") { $0.retake($1.words) },
        PromptQuery("move [WORDS]", example: "move") { $0.moveCaption(containing: $1.words) },
        PromptQuery("export FILE [OPTION]…", example: "export notes.md") {
            $0.requestExport(String($1.line.after(words: 1)))
        }
        .linear(1...99) { app, words in
            app.model.requestExport(words.joined(separator: " ")) ? [] : nil
        },
        PromptQuery.withEffects("branches", example: "branches") { model, words in
            words.isEmpty ? [.open(BranchTree(in: model))] : nil
        },
        PromptQuery.withEffects("marks", example: "marks") { model, words in
            words.isEmpty ? [.open(PageOverlay(model.player.marksPage(model.l10n)))] : nil
        },
        PromptQuery(WhyQuestion.usage, example: "why vote n4") { $0.askWhy($1.words) }
            .namingNodes(),
        PromptQuery(
            "can CONDITION [BOUND=N]…", example: "can n2.role == leader depth=8",
            offers: ["two", "leaders", "violation"]
        ) { $0.explore($1.line) }
        .namingNodes(as: .condition),
        PromptQuery(
            "logs TERM… | TERM… [leader=NODE] [term=N] [commit=N] [down=NODES]",
            example: "logs 1 1 4 | 1 1 | 1 2 2"
        ) { model, arguments in
            // A pasted table may have tabs and line breaks, but no space between words.
            let logs = String(arguments.line.after(words: 1))
            guard !logs.allSatisfy({ $0.isWhitespace }) else { return false }
            let refusal: String? =
                model.world.isObserved
                ? model.l10n.say("logs.notSimulated")
                : model.start(fromLogs: logs)
            if let refusal { model.showError(refusal) }
            return true
        },
        PromptQuery(
            "shortest [BUG]", example: "shortest figure-8", offers: Bug.allCases.map { $0.name }
        ) {
            $0.runShortest($1.words)
        },
        PromptQuery.withEffects("entry INDEX [nN]", example: "entry 41") { model, words in
            Inspector(model: model).open(entryNamed: words)
        }
        .namingNodes(afterWords: 2),
        PromptQuery.withEffects("inspect mN", example: "inspect m12") { model, words in
            Inspector(model: model).open(named: words)
        }
        .namingNodes(),
        PromptQuery("present [off]", example: "present", offers: ["off"]) {
            $0.present($1.words)
        },
        PromptQuery("tour [skip | off]", example: "tour skip", offers: ["skip", "off"]) {
            $0.runTour($1.words)
        },
        PromptQuery(
            "layout auto | rows | panes | one | hall | 80x24 | 120x40 | 200x60",
            example: "layout hall",
            offers: ["auto"] + Arrangement.allCases.map { $0.rawValue }
        ) { $0.layOut($1.words) },
        PromptQuery(
            "filter [NODE]… [\(HistoryFilter.Kind.usage)]… [WORDS]", example: "filter n3 votes",
            offers: HistoryFilter.Kind.allCases.map { $0.rawValue }
        ) { $0.filter($1.words) }
        .namingNodes(),
        PromptQuery(
            "rules [\(ruleSetNames.joined(separator: " | "))]", example: "rules paper",
            offers: ruleSetNames
        ) { $0.runRules($1.words) },
        PromptQuery.withEffects("theme [NAME]", example: "theme cvd-dark") { model, words in
            ThemePicker.choose(named: words, in: model)
        },
    ]

    // MARK: The cluster

    private static let clusterRows = [
        PromptQuery("nodes", 0...0) { app, _ in LinearNodePresenter(app.model).nodes() },
        PromptQuery("node [nN]", 0...1) { app, arguments in
            guard let node = app.node(arguments) else { return nil }
            app.model.selectedNode = node
            return LinearNodePresenter(app.model).details(node)
        },
        PromptQuery("log [nN]", 0...1) { app, arguments in
            if arguments.isEmpty { return LinearLogPresenter(app.model).logs() }
            guard let node = app.node(arguments) else { return nil }
            return LinearLogPresenter(app.model).log(of: node)
        },
        PromptQuery("messages", 0...0) { app, _ in
            LinearNetworkPresenter(app.model.sideContext).messages()
        },
        PromptQuery("message mN", 1...1) { app, arguments in app.select(message: arguments[0]) },
        PromptQuery("network", 0...0) { app, _ in
            LinearNetworkPresenter(app.model.sideContext).links()
        },
        PromptQuery("snapshots", 0...0) { app, _ in
            LinearPresenter(app.model).sideView(.snapshots)
        },
        PromptQuery("loop [nN]", 0...1) { app, arguments in app.side(.loop, arguments) },
        PromptQuery("disk [nN]", 0...1) { app, arguments in app.side(.disk, arguments) },
        PromptQuery("request [rN]", 0...1) { app, arguments in app.request(arguments) },
        PromptQuery("invariants", 0...0) { app, _ in
            LinearPresenter(app.model).invariants()
        },
        PromptQuery("source", 0...0) { app, _ in
            let listing = app.model.source?.listing(in: app.model)
            return (listing?.spoken ?? [app.l10n.say("live.notAttached")]).map {
                app.format.line(.done, $0)
            }
        },
        PromptQuery("clients", 0...0) { app, _ in
            LinearPresenter(app.model).sideView(.clients)
        },
    ]

    // MARK: Time

    private static let timeRows = [
        PromptQuery("say", 0...0) { app, _ in
            [app.format.line(.now, LinearPresenter(app.model).statusLine())]
        },
        PromptQuery("status", 0...0) { app, _ in LinearPresenter(app.model).status() },
        PromptQuery("play TIME", 1...1) { app, arguments in
            guard let span = arguments.first.flatMap({ Duration($0) }) else { return nil }
            if let reason = Action.playOrPause.disabledReason(in: app.model) {
                return [app.format.line(.error, reason)]
            }
            app.repeatedLine = "play \(arguments[0])"
            return app.play(for: span)
        },
        PromptQuery("time", 0...0) { app, _ in
            // Linear mode has no idle time in which to scan a long branch bit by bit.
            app.model.scanWholeBranch()
            return LinearHistoryPresenter(app.model).timeline()
        },
        PromptQuery("history [N]", 0...1) { app, arguments in
            guard let count = arguments.isEmpty ? 10 : Int(arguments[0]), count > 0 else {
                return nil
            }
            app.model.scanWholeBranch()
            return LinearHistoryPresenter(app.model).history(count: count)
        },
        PromptQuery("event STEP [NUMBER]", 1...2) { app, arguments in app.select(event: arguments)
        },
        PromptQuery("forecast", 0...0) { app, _ in LinearHistoryPresenter(app.model).forecast() },
        PromptQuery.withEffects("compare [[BRANCH] BRANCH]", example: "compare main") {
            model, words in
            words.count <= 2 ? ComparisonOverlay.compare(named: words, in: model) : nil
        }
        .linear(0...2) { app, arguments in app.compare(arguments) },
        PromptQuery("caption", 0...0) { app, _ in
            let lines = app.model.captions.map { app.format.caption($0, app.model.glyphs) }
            guard lines.isEmpty else { return lines }
            return [app.format.line(.done, app.l10n.say("linear.nothingIsToldHere"))]
        },
        PromptQuery("goals", 0...0) { app, _ in
            let lines = LinearHistoryPresenter(app.model).goals()
            guard lines.isEmpty else { return lines }
            return [app.format.line(.done, app.l10n.say("linear.noGoalIsSet"))]
        },
    ]

    // MARK: The program

    private static let programRows = [
        PromptQuery("menu [GROUP]", 0...3) { app, arguments in
            app.openMenu(arguments.joined(separator: " ").lowercased())
        },
        PromptQuery("select [node|message|event|request|mark|branch|pane]", 0...1) {
            app, arguments in
            app.openList(arguments.first?.lowercased() ?? "")
        },
        PromptQuery("lessons [WORD]… | NAME | off", example: "lessons an-election", offers: ["off"])
        {
            $0.runLessons($1.words)
        }
        .linear(0...9) { app, arguments in
            let line = arguments.joined(separator: " ")
            let isOne = line == "off" || app.model.lessonState.catalog.named(line) != nil
            return isOne ? app.perform(command: "lessons \(line)") : app.offerLessons(line)
        },
        PromptQuery("help WORD | QUESTION", 1...200) { app, arguments in
            app.help(arguments.joined(separator: " "))
        },
        PromptQuery("read", 0...0) { app, _ in LinearPresenter(app.model).focusedPane() },
        PromptQuery("keys [WORD]", 0...1) { app, arguments in
            LinearHelp(app.model.l10n).keys(filter: arguments.first ?? "")
        },
        PromptQuery("cancel", 0...0) { app, _ in
            [app.format.line(.done, app.l10n.say("linear.nothingWasAsked"))]
        },
    ]
}
