import AttachCore
import AttachReports
import AttachTrials
import Debugger
import Localization
import Narrators
import RaftSim
import TerminalUI
import UIState
import Visualizer

/// The state of the Source pane and what its keys do. The main loop is its only caller.
package final class SourceDebugger: SourcePane, SourceFacts, @unchecked Sendable {
    typealias Place = TracedRun.Place

    package var facts: any SourceFacts { self }
    package var isOpen = false
    package let longTask = LongTask()
    private(set) var run = TracedRun(on: nil)
    private(set) var cursor = Place(-1, 0)
    /// The selected value of the line, or the selected field while the fields are listed.
    private(set) var (operand, showsFields) = (0, false)
    /// The first lines of the calls that are folded.
    private(set) var folded: Set<Int> = []
    private(set) var breakpoints: [Breakpoint] = []
    /// Where `w` was pressed.
    private var trail: [(place: Place, operand: Int)] = []
    /// The branch that `run` has, how many of its steps, and the step that the cursor is for.
    private var (branch, stepCount, shownStep): (BranchID?, Int, Int) = (nil, 0, -1)
    /// Nil for a recording.
    private(set) var driver: ClusterDriver?
    private var recorded = RecordedSource(nil)
    /// The line at which each step's finding showed, once it is known.
    private var focuses: [Int: Place] = [:]
    private let edit: ((String, Int) -> String?)?

    /// - Parameter edit: runs the user's editor, and returns what went wrong.
    package init(edit: ((_ path: String, _ line: Int) -> String?)?) { self.edit = edit }

    var trace: Trace? { run.trace(cursor.request) }

    /// The values that `w` can follow. The members of structs come last.
    var values: [Trace.Value] {
        if showsFields { return trace?.fields ?? [] }
        let own = run[cursor].map { $0.reads + $0.writes } ?? []
        return own
            + own.flatMap { whole in whole.members.map { whole.selecting($0.name) } }
            .filter { member in !own.contains { $0.name == member.name } }
    }

    /// Adds the branch's new steps to `run`.
    func update(_ state: ScreenState) {
        let (new, history) = ((state.backend as? AttachedSession)?.driver, state.history)
        if new !== driver || history.current != branch {
            (driver, branch, stepCount, shownStep) = (new, history.current, 0, -1)
            run = TracedRun(on: new?.code.tracer.adapter)
            run.proceeds = { [longTask, l10n = state.l10n] in
                longTask.proceeds(l10n.say("source.tracingStep", "step" => $0))
            }
            (recorded, focuses) = (RecordedSource(new == nil ? history : nil), [:])
        }
        for step in stride(from: stepCount + 1, through: history.tipStepCount, by: 1) {
            guard let line = state.world.logLine(ofStep: step) else { break }
            run.requests +=
                driver?.details[line.number - 1].requests.map { TracedRun.Request($0, step: step) }
                ?? recorded.requests(in: line.text, step: step)
            stepCount = step
        }
    }

    /// Moves the cursor to the model's step, unless it is there.
    func follow(_ state: ScreenState) {
        update(state)
        guard shownStep != state.history.stepCount else { return }
        (shownStep, trail) = (state.history.stepCount, [])
        let own = run.requests.indices.filter { run.requests[$0].step == shownStep }
        let request = own.last { !run.requests[$0].isQuiet } ?? own.last ?? -1
        let change = run.trace(request)?.lines.firstIndex { $0.writes.contains(where: \.isChange) }
        select(
            focus(in: state).flatMap { own.contains($0.request) ? $0 : nil }
                ?? Place(request, change ?? 0))
    }

    /// The line at which the finding of the model's step showed.
    func focus(in state: ScreenState) -> Place? {
        guard let line = state.world.logLine(ofStep: shownStep),
            let end = run.requests.lastIndex(where: { $0.step <= shownStep })
        else { return nil }
        guard let driver else {
            return RecordedSource.focus(in: line.text).flatMap { run[$0] == nil ? nil : $0 }
        }
        if focuses[shownStep] == nil, let finding = driver.details[line.number - 1].finding {
            let focus = Evidence(of: finding, in: run, through: end).focus
            if !longTask.isCanceled { focuses[shownStep] = focus }
        }
        return focuses[shownStep]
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
        model.state.pause()
        select(place, unfolds: unfolds)
    }

    /// The lines that are not folded away.
    var visibleLines: [Int] { trace?.visibleLines(folding: folded) ?? [] }

    // MARK: Keys

    package func perform(_ action: Action, in model: inout Model) -> Bool {
        let continues = !breakpoints.isEmpty && [.storyForward, .storyBack].contains(action)
        // Their panes need the same room and keys.
        if [.whatIf, .nextView, .previousView].contains(action) { isOpen = false }
        if action == .playOrPause, !breakpoints.isEmpty { follow(model.state) }
        guard isOpen || continues || [.source, .breakpoint, .editor].contains(action) else {
            return false
        }
        follow(model.state)
        let half = max(1, model.size.height / 3)
        let moves: [Action: Int] = [
            .down: 1, .up: -1, .pageDown: half, .pageUp: -half, .halfPageDown: half,
            .halfPageUp: -half,
        ]
        switch action {
        case _ where problem(in: model.state) != nil && !isOpen:
            model.state.showError(problem(in: model.state) ?? "")
        case .source where !isOpen:
            isOpen = true
            if let place = focus(in: model.state) { go(to: place, in: &model) }
        case .back where !trail.isEmpty:
            let last = trail.removeLast()
            go(to: last.place, in: &model)
            moveOperand(by: last.operand)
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
        if longTask.isCanceled { model.state.showNotice(model.l10n.say("source.canceled")) }
        return true
    }

    /// Why there are no lines; nil if there are some.
    func problem(in state: ScreenState) -> String? {
        if longTask.isCanceled, trace == nil { return state.l10n.say("source.canceled") }
        if let obstacle = run.obstacle { return SourceFormatter(state.l10n).sentence(obstacle) }
        guard let tracer = driver?.code.tracer else {
            return run.requests.isEmpty ? state.l10n.say("source.notRecorded") : nil
        }
        return tracer.adapter == nil ? tracer.problem ?? state.l10n.say("source.notSupplied") : nil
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
        guard let found else { return model.state.showNotice(model.l10n.say("source.noMoreLines")) }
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
                if longTask.isCanceled { return nil }
                if let found = line(request) { return Place(request, found) }
                request += isForward ? 1 : -1
            }
            guard isForward, model.backend is AttachedSession, !longTask.isCanceled else { break }
            model.show(step: stepCount)
            guard model.world.stoppingFinding == nil else { break }
            model.perform(.step(count: 1, .event))
            update(model.state)
        }
        return nil
    }

    private func toggleFold() {
        guard let lines = trace?.lines, let line = run[cursor] else { return }
        let calls = Set(lines.filter { $0.caller == cursor.line }.map(\.start))
        if calls.isEmpty || folded.contains(line.start) {
            if folded.remove(line.start) == nil {
                folded.insert(line.start)
                cursor.line = line.caller ?? line.start
            }
        } else {
            calls.isDisjoint(with: folded) ? folded.formUnion(calls) : folded.subtract(calls)
        }
    }

    private func followValue(in model: inout Model) {
        let (l10n, from, provenance) = (model.l10n, cursor, Provenance(run, guessesSends: false))
        guard let value = values.dropFirst(operand).first?.replaced else {
            guard from.request >= 0, run.requests[from.request].isTask,
                let place = provenance.scheduler(of: from.request)
            else { return model.state.showError(l10n.say("source.noValue")) }
            trail.append((from, 0))
            go(to: place, in: &model)
            return model.state.showNotice(l10n.say("source.scheduled", "step" => shownStep))
        }
        let isWrittenHere: Bool = run[from]?.writes.contains(where: value.overlaps) == true
        if !showsFields, isWrittenHere, let line = run[from], line.kind != .call {
            if line.operation == .take {
                return model.state.showNotice(l10n.say("source.received", "name" => value.name))
            }
            let isDeclaredHere: Bool =
                value.old == nil && value.field == nil && !line.reads.contains(value)
            // An earlier write would belong to another pass of a loop.
            if isDeclaredHere {
                return model.state.showError(l10n.say("source.noOrigin", "name" => value.name))
            }
        }
        // A parameter comes from the caller, and not from an earlier line.
        let start = showsFields ? .max : from.line + (run[from]?.kind == .call ? 1 : 0)
        let loss = provenance.loss(of: value, in: from.request)
        let origin = provenance.origin(of: value, at: Place(from.request, start))
        guard let place = loss?.change ?? origin?.place, place != from || showsFields,
            !longTask.isCanceled
        else {
            let isPassed = origin?.place == from
            return model.state.showError(
                l10n.say(isPassed ? "source.fromAdapter" : "source.noOrigin", "name" => value.name))
        }
        trail.append((from, showsFields ? 0 : operand))
        go(to: place, in: &model)
        // If the line has only copied the value, the next `w` follows it further.
        let reads = run[place]?.reads ?? []
        operand =
            reads.firstIndex { $0.into != nil && $0.into == origin?.member }
            ?? reads.firstIndex { $0.text == value.text } ?? values.firstIndex(
                where: value.overlaps) ?? 0
        let isOwn = run.requests[place.request].node == run.requests[from.request].node
        var notice = l10n.say(
            isOwn ? "source.origin" : "source.sent",
            "name" => value.name, "step" => shownStep, "key" => l10n.key(.back))
        if let save = loss?.save, let location = run[save]?.location {
            let step = run.requests[save.request].step
            notice += " " + l10n.say("source.lastSave", "place" => location, "step" => step)
        }
        model.state.showNotice(notice)
    }

    private func openEditor(in model: inout Model) {
        guard let folder = driver?.code.tracer.folder, let line = run[cursor], let edit
        else { return model.state.showError(model.l10n.say("source.noEditor")) }
        model.leaveScreen { edit(folder + line.file, line.number) }
        model.state.showNotice(model.l10n.say("source.edited", "key" => model.l10n.key(.rebuild)))
    }

    // MARK: Breakpoints

    package func toggleBreakpoint(_ name: String?, in model: inout Model) {
        follow(model.state)
        if let problem = problem(in: model.state) { return model.state.showError(problem) }
        if name == "off" {
            breakpoints = []
        } else if let name {
            do {
                let place = driver?.greeting.point(name)?.location ?? name
                let named = try parser(model.l10n).breakpoints(place)
                let others = breakpoints.filter { !named.contains($0) }
                breakpoints = named.allSatisfy(breakpoints.contains) ? others : others + named
            } catch {
                let omissions = driver?.code.tracer.omissions(model.l10n) ?? []
                return model.state.showError(([error.reason] + omissions).joined(separator: " "))
            }
        }
        let (l10n, list) = (model.l10n, breakpoints.map(\.name).joined(separator: ", "))
        let (forward, back) = (l10n.key(.storyForward), l10n.key(.storyBack))
        let all = l10n.say(
            "source.breakpoints", "list" => list, "forward" => forward, "back" => back)
        model.state.showNotice(list.isEmpty ? l10n.say("source.noBreakpoints") : all)
    }

    private func parser(_ l10n: Localizer) -> BreakpointParser {
        // Without a map, only the lines that have run are known. In a recording, those are all.
        let (map, all) = (driver?.code.tracer.map, run.requests.indices)
        var (sites, fields): (Set<SourceMap.Site>, [Trace.Value]) = ([], trace?.fields ?? [])
        for request in map == nil ? all : all.prefix(1) {
            sites.formUnion(run.trace(request)?.lines.map(\.site) ?? [])
            if request == 0 { fields += run.trace(request)?.fields ?? [] }
        }
        return BreakpointParser(
            sites: map?.sites ?? Array(sites), isComplete: map != nil || driver == nil,
            fields: fields, l10n: l10n)
    }

    /// Keeps each breakpoint on its statement in a new build.
    /// - Returns: a sentence for each one whose statement is gone.
    func moveBreakpoints(from old: SourceMap?, to new: SourceMap?, _ l10n: Localizer) -> [String] {
        let moved = breakpoints.map { $0.following(from: old?.sites ?? [], to: new?.sites ?? []) }
        defer { breakpoints = moved.compactMap(\.self) }
        return zip(breakpoints, moved).filter { $1 == nil }.map {
            l10n.say("source.breakpointGone", "name" => $0.0.name)
        }
    }

    /// The lines of a request at which a breakpoint stops.
    private func hits(in request: Int) -> [Int] {
        let window = TracedRun.window(
            after: (cursor.request < 0 ? run.requests.count : cursor.request) - request)
        let lines = run.trace(request, window: window)?.lines ?? []
        return lines.indices.filter { index in breakpoints.contains { $0.stops(at: lines[index]) } }
    }

    private func continueToBreakpoint(isForward: Bool, in model: inout Model) {
        let found = search(isForward: isForward, in: &model) { request in
            let lines = hits(in: request)
            return isForward
                ? lines.first { Place(request, $0) > cursor }
                : lines.last { Place(request, $0) < cursor }
        }
        guard let found else { return model.state.showError(model.l10n.say("source.notReached")) }
        stop(at: found, in: &model)
    }

    package func stopsPlayback(in model: inout Model) -> Bool {
        guard !breakpoints.isEmpty else { return false }
        update(model.state)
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
        model.state.showNotice(
            model.l10n.say("source.stopped", "place" => run[place]?.location ?? ""))
    }
}

extension Trace.Line {
    fileprivate var site: SourceMap.Site {
        SourceMap.Site(
            file: file, function: function, text: text, kind: kind.rawValue, line: number)
    }
}
