import AttachCore
import AttachReports
import Narrators
import RaftSim
import TerminalUI
import Visualizer

/// The state of the Source pane and what its keys do. The main loop is its only caller.
package final class SourceDebugger: SourcePane, @unchecked Sendable {
    typealias Place = TracedRun.Place

    package var isOpen = false
    private(set) var run = TracedRun(on: nil)
    private(set) var cursor = Place(-1, 0)
    /// The selected value of the line, or the selected field while the fields are listed.
    private(set) var (operand, showsFields) = (0, false)
    /// The first lines of the calls that are folded.
    private(set) var folded: Set<Int> = []
    private(set) var breakpoints: [String] = []
    /// Where `w` was pressed.
    private var trail: [Place] = []
    /// The branch that `run` has, how many of its steps, and the step that the cursor is for.
    private var (branch, stepCount, shownStep): (BranchID?, Int, Int) = (nil, 0, -1)
    /// Nil for a recording.
    private var driver: ClusterDriver?
    private let edit: (_ path: String, _ line: Int) -> (() -> Void)?

    /// - Parameter edit: returns the function that runs the user's editor; nil if there is none.
    package init(edit: @escaping (String, Int) -> (() -> Void)?) { self.edit = edit }

    var trace: Trace? { run.trace(cursor.request) }

    /// The values that `w` can follow.
    var values: [Trace.Value] {
        if showsFields {
            return trace?.fields.map {
                var field = $0; field.field = $0.name; return field
            } ?? []
        }
        return run[cursor].map { $0.reads + $0.writes } ?? []
    }

    /// Adds the branch's new steps to `run`.
    func update(_ model: Model) {
        let (new, history) = ((model.live as? AttachedSession)?.driver, model.history)
        if new !== driver || history.current != branch {
            (driver, branch, stepCount, shownStep) = (new, history.current, 0, -1)
            run = TracedRun(on: new?.code.tracer.adapter)
        }
        for step in stride(from: stepCount + 1, through: history.tipStepCount, by: 1) {
            guard let line = model.world.logLine(ofStep: step) else { break }
            run.requests +=
                driver?.details[line.number - 1].requests.map { TracedRun.Request($0, step: step) }
                ?? RecordedSource.requests(in: line.text, step: step)
            stepCount = step
        }
    }

    /// Moves the cursor to the model's step, unless it is there.
    func follow(_ model: Model) {
        update(model)
        guard shownStep != model.history.stepCount else { return }
        (shownStep, trail) = (model.history.stepCount, [])
        let own = run.requests.indices.filter { run.requests[$0].step == shownStep }
        let request = own.last { !run.requests[$0].isQuiet } ?? own.last ?? -1
        let change = run.trace(request)?.lines.firstIndex { $0.writes.contains(where: \.isChange) }
        select(
            focus(in: model).flatMap { own.contains($0.request) ? $0 : nil }
                ?? Place(request, change ?? 0))
    }

    /// The line at which the finding of the model's step showed.
    func focus(in model: Model) -> Place? {
        guard let line = model.world.logLine(ofStep: shownStep),
            let end = run.requests.lastIndex(where: { $0.step <= shownStep })
        else { return nil }
        guard let driver else {
            return RecordedSource.focus(in: line.text).flatMap { run[$0] == nil ? nil : $0 }
        }
        return driver.details[line.number - 1].finding.flatMap {
            Evidence(of: $0, in: run, through: end).focus
        }
    }

    private func select(_ place: Place, unfolds: Bool = true) {
        if place.request != cursor.request || unfolds {
            let isTick = run.requests.dropFirst(max(0, place.request)).first?.isTick == true
            folded = run.trace(place.request)?.minorCalls(isTick: isTick) ?? []
        }
        (cursor, operand, showsFields) = (place, 0, false)
        guard unfolds, let trace, place.line < trace.lines.count, place.line > 0 else { return }
        folded.subtract(
            ([place.line] + trace.callers(of: place.line)).map { trace.lines[$0].start })
    }

    private func go(to place: Place, in model: inout Model, unfolds: Bool = true) {
        (shownStep, isOpen) = (run.requests[place.request].step, true)
        if shownStep != model.history.stepCount { model.show(step: shownStep) }
        model.pause()
        select(place, unfolds: unfolds)
    }

    /// The lines that are not folded away.
    var visibleLines: [Int] { trace?.visibleLines(folding: folded) ?? [] }

    // MARK: Keys

    package func perform(_ action: Action, in model: inout Model) -> Bool {
        let continues = !breakpoints.isEmpty && [.storyForward, .storyBack].contains(action)
        // Their panes need the same room and keys.
        if [.whatIf, .nextView, .previousView].contains(action) { isOpen = false }
        if action == .playOrPause, !breakpoints.isEmpty { follow(model) }
        guard isOpen || continues || [.source, .breakpoint, .editor].contains(action) else {
            return false
        }
        follow(model)
        let half = max(1, model.size.height / 3)
        let moves: [Action: Int] = [
            .down: 1, .up: -1, .pageDown: half, .pageUp: -half, .halfPageDown: half,
            .halfPageUp: -half,
        ]
        switch action {
        case _ where problem(in: model) != nil && !isOpen: model.showError(problem(in: model) ?? "")
        case .source where !isOpen:
            isOpen = true
            if let place = focus(in: model) { go(to: place, in: &model) }
        case .back where !trail.isEmpty: go(to: trail.removeLast(), in: &model)
        case .source, .back: isOpen = false
        case .nextPane, .previousPane: (showsFields, operand) = (!showsFields, 0)
        case .left, .right: moveOperand(by: action == .left ? -1 : 1)
        case _ where moves[action] != nil && showsFields: moveOperand(by: moves[action] ?? 0)
        case _ where moves[action] != nil: move(by: moves[action] ?? 0, in: &model)
        case .inspect: toggleFold()
        case .why: followValue(in: &model)
        case .breakpoint:
            toggleBreakpoint(
                showsFields ? values.dropFirst(operand).first?.name : run[cursor]?.location,
                in: &model)
        case .editor: openEditor(in: &model)
        case _ where continues: continueToBreakpoint(isForward: action == .storyForward, in: &model)
        default: return false
        }
        return true
    }

    /// Why there are no lines; nil if there are some.
    func problem(in model: Model) -> String? {
        if run.hasDeparted { return model.l10n.say("source.departs") }
        guard let tracer = driver?.code.tracer else {
            return run.requests.isEmpty ? model.l10n.say("source.notRecorded") : nil
        }
        return tracer.adapter == nil ? tracer.problem ?? model.l10n.say("source.notSupplied") : nil
    }

    private func moveOperand(by change: Int) {
        operand = max(0, min(operand + change, values.count - 1))
    }

    /// Moves by lines, and from the first or last one into the neighboring step.
    private func move(by change: Int, in model: inout Model) {
        let lines = visibleLines
        let row = lines.lastIndex { $0 <= cursor.line } ?? 0
        if case let next = max(0, min(row + change, lines.count - 1)), next != row {
            return select(Place(cursor.request, lines[next]), unfolds: false)
        }
        let found = search(isForward: change > 0, in: &model) { request in
            request == cursor.request || run.requests[request].isQuiet
                ? nil : run.trace(request)?.lines.indices.first
        }
        guard let found else { return model.showNotice(model.l10n.say("source.noMoreLines")) }
        go(to: found, in: &model, unfolds: false)
        if change < 0 { cursor.line = visibleLines.last ?? 0 }
    }

    /// The nearest request in which `line` finds one. At the tip, the cluster runs on for a while.
    private func search(isForward: Bool, in model: inout Model, line: (Int) -> Int?) -> Place? {
        var request =
            cursor.request >= 0
            ? cursor.request : run.requests.count { $0.step < shownStep } - (isForward ? 0 : 1)
        for _ in 0..<AttachedCluster.patience {
            while run.requests.indices.contains(request) {
                if let found = line(request) { return Place(request, found) }
                request += isForward ? 1 : -1
            }
            guard isForward, model.live != nil else { break }
            model.show(step: stepCount)
            guard model.world.stoppingFinding == nil else { break }
            model.perform("step")
            update(model)
        }
        return nil
    }

    private func toggleFold() {
        guard let lines = trace?.lines, let line = run[cursor] else { return }
        let calls = Set(lines.filter { $0.caller == cursor.line }.map(\.start))
        if calls.isEmpty || folded.contains(line.start) {
            if folded.remove(line.start) == nil {
                folded.insert(line.start); cursor.line = line.caller ?? line.start
            }
        } else {
            calls.isDisjoint(with: folded) ? folded.formUnion(calls) : folded.subtract(calls)
        }
    }

    private func followValue(in model: inout Model) {
        guard var value = values.dropFirst(operand).first else {
            return model.showError(model.l10n.say("source.noValue"))
        }
        let isWrite = !showsFields && operand >= run[cursor]?.reads.count ?? 0
        if isWrite { value.text = value.old ?? value.text }
        let (l10n, from, loss) = (model.l10n, cursor, run.loss(of: value, in: cursor.request))
        guard
            let place = loss?.change
                ?? run.origin(of: value, at: showsFields ? Place(cursor.request, .max) : cursor)
        else {
            return model.showError(l10n.say("source.noOrigin", ["name": value.name]))
        }
        go(to: place, in: &model)
        trail.append(from)
        let isOwn = run.requests[place.request].node == run.requests[from.request].node
        var notice = l10n.say(
            isOwn ? "source.origin" : "source.sent",
            ["name": value.name, "step": shownStep, "key": l10n.key(.back)])
        if let save = loss?.save, let location = run[save]?.location {
            let step = run.requests[save.request].step
            notice += " " + l10n.say("source.lastSave", ["place": location, "step": step])
        }
        model.showNotice(notice)
    }

    private func openEditor(in model: inout Model) {
        guard let folder = driver?.code.tracer.folder, let line = run[cursor],
            let editor = edit(folder + line.file, line.number)
        else { return model.showError(model.l10n.say("source.noEditor")) }
        model.leaveScreen(for: editor)
        model.showNotice(model.l10n.say("source.edited", ["key": model.l10n.key(.rebuild)]))
    }

    // MARK: Breakpoints

    package func toggleBreakpoint(_ name: String?, in model: inout Model) {
        follow(model)
        if let problem = problem(in: model) { return model.showError(problem) }
        if name == "off" {
            breakpoints = []
        } else if let name, breakpoints.contains(name) {
            breakpoints.removeAll { $0 == name }
        } else if let name {
            // An adapter need not report fields, and tracing backward repeats the run many times.
            let fields = run.requests.indices.suffix(50).reversed().lazy.compactMap {
                self.run.trace($0)?.fields
            }.first { !$0.isEmpty }
            guard
                Int(name.drop { $0 != ":" }.dropFirst()) != nil
                    || fields?.contains(where: { $0.name.isField(name) }) == true
            else { return model.showError(model.l10n.say("source.badBreakpoint", ["name": name])) }
            breakpoints.append(name)
        }
        let (l10n, list) = (model.l10n, breakpoints.joined(separator: ", "))
        let (forward, back) = (l10n.key(.storyForward), l10n.key(.storyBack))
        let all = l10n.say("source.breakpoints", ["list": list, "forward": forward, "back": back])
        model.showNotice(list.isEmpty ? l10n.say("source.noBreakpoints") : all)
    }

    /// The lines of a request at which a breakpoint stops.
    private func hits(in request: Int) -> [Int] {
        let lines = run.trace(request, window: 100)?.lines ?? []
        return lines.indices.filter { index in
            breakpoints.contains { name in
                ("/" + lines[index].location).hasSuffix("/" + name)
                    || lines[index].writes.contains {
                        $0.isChange && $0.old != nil && $0.field?.isField(name) == true
                    }
            }
        }
    }

    private func continueToBreakpoint(isForward: Bool, in model: inout Model) {
        let found = search(isForward: isForward, in: &model) { request in
            let lines = hits(in: request)
            return isForward
                ? lines.first { Place(request, $0) > cursor }
                : lines.last { Place(request, $0) < cursor }
        }
        guard let found else { return model.showError(model.l10n.say("source.notReached")) }
        stop(at: found, in: &model)
    }

    package func stopsPlayback(in model: inout Model) -> Bool {
        guard !breakpoints.isEmpty else { return false }
        update(model)
        let step = model.history.stepCount
        let own = run.requests.indices.reversed().prefix { run.requests[$0].step >= step }
        for request in own.reversed() where step != shownStep && run.requests[request].step == step
        {
            guard let line = hits(in: request).first else { continue }
            stop(at: Place(request, line), in: &model)
            return true
        }
        return false
    }

    private func stop(at place: Place, in model: inout Model) {
        go(to: place, in: &model)
        model.showNotice(model.l10n.say("source.stopped", ["place": run[place]?.location ?? ""]))
    }
}

extension String {
    /// Whether this path has a field of that name, as `rf.matchIndex[1]` has `matchIndex`.
    fileprivate func isField(_ name: String) -> Bool {
        [".", "["].contains { ("." + self + ".").contains("." + name + $0) }
    }
}
