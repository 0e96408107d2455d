import RaftSim

/// Lays out sentences between commands, in pages that fit on two rows of the screen.
struct StoryPaginator {
    private(set) var lines: [Command] = []
    /// Words to put before the next sentence.
    var heading: String?
    /// Sentences that are not written yet.
    private var page: [String] = []

    /// How many characters fit on two rows of 80 columns next to the page number.
    private static let size = 114

    /// Writes a command and the sentences about its effects. A wait is split when a page is full.
    /// - Parameter breaksRule: whether the command violates an invariant.
    mutating func write(
        _ command: Command, during span: ClosedRange<VirtualTime>, _ parts: [StoryMoment.Part],
        breaksRule: Bool
    ) {
        var last = parts
        switch command {
        case .run, .runUntil: last = wait(command, during: span, parts)
        default:
            if !fits(parts) { turnPage() }
            lines.append(command)
        }
        if breaksRule { lines.append(.narration(.expect(.violation))) }
        add(last)
    }

    /// - Returns: the sentences for the last moment of the wait, which are not written yet.
    private mutating func wait(
        _ command: Command, during span: ClosedRange<VirtualTime>, _ parts: [StoryMoment.Part]
    ) -> [StoryMoment.Part] {
        var (written, reached) = (span.lowerBound, span.lowerBound)
        var last: [StoryMoment.Part] = []
        func catchUp() {
            if reached > written { lines.append(.run(reached - written)) }
            written = reached
        }
        for time in Set(parts.map { $0.time }).sorted() {
            let moment = parts.filter { $0.time == time }
            if !fits(moment) {
                catchUp()
                turnPage()
            }
            guard time < span.upperBound else {
                last = moment
                break
            }
            reached = time
            if !fits(moment) { catchUp() }
            add(moment)
        }
        if case .run = command {
            lines.append(.run(span.upperBound - written))
        } else {
            lines.append(command)
        }
        return last
    }

    private func fits(_ parts: [StoryMoment.Part]) -> Bool {
        !parts.contains { $0.isRemark } && fits(parts.map { $0.text })
    }

    private func fits(_ texts: [String]) -> Bool {
        (page + texts).joined(separator: " ").count <= StoryPaginator.size
    }

    /// Adds sentences to the page. A remark about a bug gets a page of its own.
    private mutating func add(_ parts: [StoryMoment.Part]) {
        for part in parts {
            if part.isRemark { turnPage() }
            add(part.text)
            if let remark = part.remark { add(remark) }
            if part.isRemark { turnPage() }
        }
    }

    /// Adds sentences, and keeps them on one page if they fit.
    mutating func add(_ text: String) {
        if !fits([text]) { turnPage() }
        var sentence: [Substring] = []
        let words = text.split(separator: " ")
        for (index, word) in words.enumerated() {
            sentence.append(word)
            guard word.hasSuffix(".") || index == words.count - 1 else { continue }
            let whole = ([heading.take()].compactMap { $0 } + sentence.map(String.init))
                .joined(separator: " ")
            if !fits([whole]) { turnPage() }
            page.append(whole)
            sentence = []
        }
    }

    /// Writes out the current page, or several pages if a sentence is too long for one.
    mutating func turnPage() {
        guard !page.isEmpty else { return }
        lines += Self.pages(of: page.joined(separator: " ")).map { .narration(.say($0)) }
        page = []
    }

    /// Cuts a long sentence near its middle, after a clause if it can.
    private static func pages(of text: String) -> [String] {
        guard text.count > size + 6 else { return [text] }
        let words = text.split(separator: " ")
        func penalty(ofCutBefore index: Int) -> Int {
            let pause = [":": 0, ",": 15][String(words[index - 1].suffix(1))] ?? 1_000
            return pause + abs(words[..<index].joined(separator: " ").count - text.count / 2)
        }
        let cut = words.indices.dropFirst().min {
            penalty(ofCutBefore: $0) < penalty(ofCutBefore: $1)
        }
        guard let cut else { return [text] }
        return [words[..<cut], words[cut...]].flatMap { pages(of: $0.joined(separator: " ")) }
    }
}
