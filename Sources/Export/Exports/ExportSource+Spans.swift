import RaftSim

extension ExportSource {
    /// A part of a script, from one mark or step to another.
    package struct Span: Sendable {
        var start: Place
        /// The index of its first leg in the script.
        var firstLeg = 0
        var legs: [Leg]
        /// The time from the last step to its start.
        var later = Duration.zero

        /// Its last line, if that is a mark that only ends it and begins no section.
        var closingMark: Narrated? {
            guard let index = legs.lastIndex(where: { $0.item?.narration.isPresented == true }),
                let item = legs[index].item, legs[index].mark != nil
            else { return nil }
            let rest = Span(start: item.place, legs: Array(legs[index...]))
            return rest.moveCount == 0 ? item : nil
        }

        /// Its captions that were written for another branch.
        package var uncheckedCaptions: [Narrated] {
            legs.compactMap { if case .item(let item) = $0, item.isUnchecked { item } else { nil } }
        }

        package var pageCount: Int { legs.count { $0.page != nil } }

        /// Its parts before and after the middle one of the pages that have moves on both sides.
        var halves: [Span]? {
            let cuts: [[Span]] = legs.indices.compactMap { index in
                guard let page = legs[index].page else { return nil }
                var (first, second) = (self, dropping(index, at: page.place))
                first.legs.removeSubrange((index + 1)...)
                second.legs.removeFirst()
                second.firstLeg += 1
                return first.moveCount > 0 && second.moveCount > 0 ? [first, second] : nil
            }
            return cuts.isEmpty ? nil : cuts[cuts.count / 2]
        }

        /// The rest of it after `count` legs, which lead to `place`.
        func dropping(_ count: Int, at place: Place) -> Span {
            let later: Duration? = legs[count].item?.later ?? legs[count].page?.moment.later
            return Span(
                start: place, firstLeg: firstLeg + count, legs: Array(legs[count...]),
                later: later ?? .zero)
        }

        /// How many moves its legs make.
        var moveCount: Int {
            var (count, here) = (0, start.moves)
            for leg in legs {
                if case .jump(let place) = leg { here = place.moves }
                if case .moves(let end) = leg, end > here {
                    (count, here) = (count + end - here, end)
                }
            }
            return count
        }
    }

    /// The span of the whole script.
    package var whole: Span {
        Span(start: Place(branch: history.branches[0].id, moves: 0), legs: legs)
    }

    /// The span between two marks, pages or steps.
    /// - Parameters:
    ///   - start: a mark's name, a page's number, or `@231` for after step 231; nil: the start.
    ///   - end: the same; nil: the end.
    package func span(from start: String?, to end: String?) throws(ExportError) -> Span {
        var span = whole
        var first: (leg: Int, place: Place) = (0, span.start)
        if let start { first = try find(start) }
        // A page begins with the lines at its caption's moment, such as its heading.
        if let page = legs[first.leg].page, let caption = page.captions.first,
            let line = page.lines.first(where: { $0.exactPlace == caption.exactPlace }),
            let leg = legs.firstIndex(where: { $0.item == line })
        {
            first = (leg, caption.place)
        }
        if let end {
            let (leg, place) = try find(end)
            guard (first.leg, first.place.moves) <= (leg, place.moves) else {
                throw .notFound(end, .beforeStart(start ?? "@0"))
            }
            // A mark that ends a part is included in it; a step cuts a leg short.
            span.legs.removeSubrange((leg + 1)...)
            if case .moves(let moves) = legs[leg] {
                span.legs[leg] = .moves(place.moves)
                if moves == place.moves { span.legs += captions(after: leg, at: place) }
            }
        }
        return start == nil ? span : span.dropping(first.leg, at: first.place)
    }

    /// The legs up to the last page that shows a place, once a leg has led there.
    private func captions(after leg: Int, at place: Place) -> ArraySlice<Leg> {
        let here: ArraySlice<Leg> = legs[(leg + 1)...].prefix {
            if case .moves(let end) = $0 { return end == place.moves }
            return ($0.item?.place ?? $0.page?.place) == place
        }
        return here.lastIndex { $0.page?.captions.isEmpty == false }.map { here[...$0] } ?? []
    }

    /// A span from where the player begins: at the first line that the audience notices. If that
    /// line is about the outcome, what leads to it is the story, and stays.
    package func skippingSetup(of span: Span) -> Span {
        guard !hasEventCaptions, pages.contains(where: { !$0.captions.isEmpty }),
            let leg = span.legs.firstIndex(where: { $0.item?.narration.isPresented == true }),
            let place = span.legs[leg].item?.place
        else { return span }
        let rest: Span = span.dropping(leg, at: place)
        let isOutcome: Bool =
            rest.moveCount == 0 || history.world(at: place)?.verdict.isStopped == true
        return isOutcome ? span : rest
    }

    /// Refuses a span with more than `limit` moves, not counting idle ones that can be skipped.
    package func checkSize(of span: Span, limit: Int, skipsIdle: Bool) throws(ExportError) {
        guard span.moveCount > limit else { return }
        guard skipsIdle else { throw .tooLong(limit: limit) }
        var (playhead, count) = (Playhead(self, span, reportsProgress: false), 0)
        while let stop = playhead.next(skippingIdle: true) {
            if case .move = stop { count += 1 }
            if count > limit { throw .tooLong(limit: limit) }
        }
    }

    private func find(_ name: String) throws(ExportError) -> (leg: Int, place: Place) {
        var here = whole.start
        let step = name.hasPrefix("@") ? Int(name.dropFirst()) : nil
        for (number, leg) in legs.enumerated() {
            switch leg {
            case .item(let item):
                if step == nil, item.narration == .mark(name) { return (number, here) }
            case .page: break
            case .switchBranch(let branch): here.branch = branch
            case .jump(let place): here = place
            case .moves(let end):
                if let step, let branch = history.branch(here.branch) {
                    let moves = branch.moves(atStep: step)
                    if step <= branch.tip.steps, (here.moves...end).contains(moves) {
                        here.moves = moves
                        return (number, here)
                    }
                }
                here.moves = end
            }
        }
        if step != nil { throw .notFound(name, .afterEnd(step: history.tipStepCount)) }
        guard let number = ScriptPage.number(named: name) else {
            throw .notFound(name, .noMark(among: legs.compactMap(\.mark)))
        }
        let pageLegs: [Int] = legs.indices.filter { legs[$0].page != nil }
        guard pageLegs.indices.contains(number - 1) else {
            throw .notFound(name, .noPage(count: pageLegs.count))
        }
        return (pageLegs[number - 1], pages[number - 1].place)
    }
}
