/// The `unsay` command, which removes a `say`, `mark` or `ask` line, often to replace it.
extension SessionRunner {
    /// The position of the most recently removed line.
    struct Vacancy: Sendable {
        /// `say`, `mark` or `ask`.
        let name: String
        let step: Int?
        let order: Int
    }

    /// The last `say`, `mark` or `ask` on the path to the cursor, or the last one with this text.
    /// This is the line that a user means after going back to a mistake.
    package func lastRemovable(_ text: String?) -> Narrated? {
        guard let history else { return nil }
        return narration.filter { item in
            item.narration.matches(text) && item.place.moves <= history.moves
                && history.isPast(item.place, of: history.branch)
        }.max { ($0.place.moves, $0.order) < ($1.place.moves, $1.order) }
    }

    /// Whether the newest line is one that still waits for its moment.
    package var isLastRemovablePending: Bool {
        pending.last.map { $0.order == narrationCount - 1 && $0.narration.matches(nil) } ?? false
    }

    /// Removes the last line with this text, or with any if nil. The line may still be pending.
    /// - Parameter moment: If it names a step, lines at that step on the current branch come first.
    mutating func unsay(_ text: String?, at moment: Moment?) throws(Failure) {
        let step = moment?.step
        let last = narration.last { item in
            guard item.narration.matches(text) else { return false }
            guard let step, let history else { return true }
            return item.step == step && history.isPast(item.place, of: history.branch)
        }
        let waiting = pending.lastIndex { item in
            item.narration.matches(text) && (step == nil || item.line.moment?.step == step)
        }
        let removed: Narration
        if let waiting, pending[waiting].order > last?.order ?? -1 {
            let item = removePending(at: waiting)
            removed = item.narration
            vacancy = Vacancy(name: removed.name, step: item.line.moment?.step, order: item.order)
        } else if let last {
            narration.removeAll { $0.order == last.order }
            removed = last.narration
            vacancy = Vacancy(name: removed.name, step: last.step, order: last.order)
            // Only in this case: a pending line was never recorded, so its removal is not either.
            recordUnsay(removed.removableText, step: step)
        } else {
            if step != nil { return try unsay(text, at: nil) }
            throw .neverSaid(text)
        }
        if case .mark(let name) = removed { forgetMark(name) }
    }

    /// Replaces a line where it is, on whichever branch; nil removes it. The cursor stays.
    package mutating func replace(_ item: Narrated, with new: Narration?) throws(Failure) {
        guard let index = narration.firstIndex(of: item) else { throw .neverSaid(nil) }
        try checkRecordingLimits(for: SessionLine(.narration(new ?? item.narration)))
        narration.remove(at: index)
        recordNarration(.unsay(item.narration.removableText), at: item.place)
        if let new {
            let line = Narrated(
                line: item.line, order: item.order, place: item.place, step: item.step,
                narration: new)
            narration.insert(line, at: index)
            recordNarration(new, at: item.place)
        }
        // The line may belong to an ancestor, and a recording is read up to its last branch.
        if item.place.branch != history?.current { recordCurrentBranch() }
        for case .mark(let name)? in [item.narration, new] { forgetMark(name) }
    }

    /// The order number for a new line. A line that replaces the one just removed gets its number,
    /// so that a corrected mark stays above its captions.
    mutating func takeOrder(for command: Narration, at moment: Moment?) -> Int {
        if command.removableText != nil, let free = vacancy.take(), free.name == command.name,
            free.step == (moment == nil ? history?.stepCount ?? 0 : moment?.step),
            free.step != nil
        {
            return free.order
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
        lastMarks[name] = narration.last { $0.narration == .mark(name) }?.place
        let mark = narration.last { if case .mark = $0.narration { true } else { false } }
        sentAtMark = mark.flatMap { world(at: $0.place) }?.network.sentByKind ?? SentCounts()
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
