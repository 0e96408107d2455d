/// The `unsay` command, which removes a `say`, `mark` or `ask` line, often to replace it.
extension SessionRunner {
    /// The position of a removed line, for the line that replaces or restores it.
    struct Vacancy: Sendable {
        let narration: Narration
        let step: Int?
        let order: Int
        /// Its time since the step, if `unsay` named another, as in recordings of earlier versions.
        var impliedLater: Duration?
        /// Whether no line has been added since, so that the next one may be its correction.
        var isFresh = true
        var isTaken = false
    }

    /// As many removals as the screen can undo.
    private static let vacancyLimit = 200

    private mutating func vacate(_ vacancy: Vacancy) {
        vacancies.append(vacancy)
        if vacancies.count > SessionRunner.vacancyLimit { vacancies.removeFirst() }
    }

    /// The lines that the author has lately removed or reworded, and not restored.
    package var withdrawnLines: [Narration] {
        // A what-if that was undone still has a copy, which restores nothing.
        let present: [Narrated] = narration.filter { item in
            history.map { $0.isPast(item.place, of: $0.branch) } ?? true
        }
        return vacancies.filter { vacancy in
            !present.contains { $0.order >= vacancy.order && $0.narration == vacancy.narration }
        }.map { $0.narration }
    }

    /// The last `say`, `mark` or `ask` on the path to the cursor, or the last one with this text.
    /// This is the line that a user means after going back to a mistake.
    package func lastRemovable(_ text: String?) -> Narrated? {
        guard let history else { return nil }
        let lines: [Narrated] = narration.filter { item in
            item.narration.matches(text) && item.place.moves <= history.moves
                && history.isPast(item.place, of: history.branch)
        }.sorted { ($0.place.moves, $0.later, $0.order) < ($1.place.moves, $1.later, $1.order) }
        // `goto` reaches a line's step, but not the time after it.
        return lines.last {
            $0.place.moves == history.moves && $0.later <= history.exactPlace.later
        } ?? lines.last
    }

    /// Whether the newest line is one that still waits for its moment.
    package var isLastRemovablePending: Bool {
        pending.last.map { $0.order == narrationCount - 1 && $0.narration.matches(nil) } ?? false
    }

    /// Removes the last line with this text, or with any if nil. The line may still be pending.
    /// - Parameter moment: If it names a step, lines at that step on the current branch come first.
    mutating func unsay(_ text: String?, at moment: Moment?, later: Duration = .zero)
        throws(Failure)
    {
        let step = moment?.step
        let placed: [Narrated] = narration.filter { item in
            guard item.narration.matches(text) else { return false }
            guard let step, let history else { return true }
            return item.step == step && history.isPast(item.place, of: history.branch)
        }
        // Equal lines in one step differ by their inputs or their time.
        let exact: Narrated? = placed.last {
            guard step != nil, $0.later == later else { return false }
            guard case .amongInputs = moment else { return true }
            return history?.branch.moment(atMove: $0.place.moves) == moment
        }
        let last: Narrated? = exact ?? placed.last
        let due: [Int] = pending.indices.filter {
            pending[$0].narration.matches(text)
                && (step == nil || pending[$0].line.moment?.step == step)
        }
        let waiting: Int? = due.last { step != nil && pending[$0].line.later == later } ?? due.last
        let removed: Narration
        if let waiting, pending[waiting].order > last?.order ?? -1 {
            let item = removePending(at: waiting)
            removed = item.narration
            vacate(
                Vacancy(
                    narration: removed, step: item.line.moment?.step, order: item.order,
                    impliedLater: item.line.later != later ? item.line.later : nil))
        } else if let last {
            narration.removeAll { $0.order == last.order }
            removed = last.narration
            vacate(
                Vacancy(
                    narration: removed, step: last.step, order: last.order,
                    impliedLater: last.later != later ? last.later : nil))
            // Only in this case: a pending line was never recorded, so its removal is not either.
            recordUnsay(removed.removableText, step: step)
        } else {
            if step != nil { return try unsay(text, at: nil) }
            throw .neverSaid(text)
        }
        if case .mark(let name) = removed { forgetMark(name) }
    }

    /// Removes a line, adds one that was removed, or both, on whichever branch. The cursor stays.
    package mutating func replace(_ old: Narrated?, with new: Narrated?) throws(Failure) {
        guard let item = new ?? old, history?.branch(item.place.branch) != nil else {
            throw .neverSaid(nil)
        }
        try checkRecordingLimits(for: SessionLine(repeating: item))
        var index: Int = narration.endIndex
        if let old {
            guard let found = narration.firstIndex(where: { $0.order == old.order }) else {
                throw .neverSaid(nil)
            }
            index = found
            narration.remove(at: index)
            vacate(Vacancy(narration: old.narration, step: old.step, order: old.order))
            recordNarration(old.saying(.unsay(old.narration.removableText)))
        }
        if let new {
            // A replay does the same, so both give later lines the same order.
            _ = takeOrder(for: new.narration, at: .step(new.step))
            narration.insert(new, at: index)
            recordNarration(new)
        }
        // The line may belong to an ancestor, and a recording is read up to its last branch.
        if item.place.branch != history?.current { recordCurrentBranch() }
        for case .mark(let name)? in [old?.narration, new?.narration] { forgetMark(name) }
    }

    /// The order number for a new line. A line that corrects or restores a removed one gets its
    /// number, so that a mark stays above its captions.
    mutating func takeOrder(for command: Narration, at moment: Moment?) -> Int {
        let step: Int? = moment == nil ? history?.stepCount ?? 0 : moment?.step
        // The caption that a focus is meant for must come after it.
        if command.focus != nil {
            for (index, free) in vacancies.enumerated()
            where free.step == step && free.narration.isCaption {
                vacancies[index].isTaken = true
            }
        }
        if command.removableText != nil, let last = vacancies.indices.last {
            let isCorrection: Bool =
                vacancies[last].isFresh && vacancies[last].narration.name == command.name
            vacancies[last].isFresh = false
            let found: Int? = vacancies.indices.last { index in
                let free: Vacancy = vacancies[index]
                guard !free.isTaken, step != nil, free.step == step else { return false }
                return free.narration == command || isCorrection && index == last
            }
            if let found {
                vacancies[found].isTaken = true
                return vacancies[found].order
            }
        }
        narrationCount += 1
        return narrationCount - 1
    }

    private mutating func removePending(at index: Int) -> Pending {
        let item = pending.remove(at: index)
        if pending.indices.contains(index), pending[index].followsPending {
            pending[index].followsPending = item.followsPending
        }
        return item
    }

    /// Resets the marks as if this one had never been set.
    private mutating func forgetMark(_ name: String) {
        lastMarks[name] = narration.last { $0.narration == .mark(name) }
        let mark = narration.last { if case .mark = $0.narration { true } else { false } }
        sentAtMark = mark.flatMap { world(at: $0.place) }?.network.sentByKind ?? SentCounts()
        placeOfMark = mark?.place
    }
}

extension Narration {
    /// Whether `unsay` with this text matches the line; nil matches any text.
    fileprivate func matches(_ text: String?) -> Bool {
        removableText != nil && (text == nil || removableText == text)
    }
}

extension Moment {
    /// The step that the moment names; nil if that is only known later.
    fileprivate var step: Int? {
        switch self {
        case .step(let step, _), .amongInputs(let step, _): step
        case .mark, .first: nil
        }
    }
}
