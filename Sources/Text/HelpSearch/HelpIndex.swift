/// Searches all help entries.
///
/// Symbols and how-to questions are looked up directly (`HelpLookup`). Other questions are compared
/// word by word (`BM25Index`) and by what their words mean (`WordVectors`), error messages and
/// names of tests by their fixed parts (`PastedError`).
package struct HelpIndex: Sendable {
    package let entries: [HelpEntry]
    /// Whether the question comes from a shell, where keys do nothing.
    private let isInShell: Bool
    private let wordings: [HelpEntry]
    private let index: BM25Index
    private let vectors: WordVectors
    private let messages: [[ErrorMessagePattern]]
    /// The tests of the labs in lower case.
    private let tests: Set<String>

    /// - Parameter later: more entries. They are requested after the first ones are indexed, so
    ///   that another thread can build them meanwhile.
    package init(
        _ first: [HelpEntry], later: () -> [HelpEntry] = { [] },
        vectors: WordVectors = WordVectors(), wordings: [HelpEntry] = [], isInShell: Bool = false
    ) {
        let wordingsByID = Dictionary(wordings.map { ($0.name, $0) }) { first, _ in first }
        func withWordings(_ entries: consuming [HelpEntry]) -> [HelpEntry] {
            for number in entries.indices where !entries[number].kind.isProse {
                guard let wording = wordingsByID[entries[number].id] else { continue }
                entries[number].phrases += wording.phrases
                if !wording.lines.isEmpty { entries[number].lines = wording.lines }
            }
            return entries
        }
        let first = withWordings(first)
        var index = BM25Index()
        index.add(first)
        let rest = withWordings(later())
        index.add(rest)
        index.weigh()
        let entries = first + rest
        (self.entries, self.index) = (entries, index)
        (self.vectors, self.wordings, self.isInShell) = (vectors, wordings, isInShell)
        messages = entries.indices.map {
            entries[$0].kind == .trouble ? entries[$0].phrases.map(ErrorMessagePattern.init) : []
        }
        tests = Set(
            entries.indices.filter { entries[$0].kind == .test }
                .map { entries[$0].name.lowercased() })
    }

    /// The lesson with this name.
    package func lesson(named name: String) -> HelpEntry? {
        entries.indices.first { entries[$0].kind == .lesson && entries[$0].name == name }
            .map { entries[$0] }
    }

    /// The best lessons for a name, as the list of lessons finds them; none for a question.
    /// - Returns: with them, whether the name is that of a lesson or is from code.
    package func lessons(about name: String, limit: Int) -> (
        places: [HelpEntry.Place], isSpecific: Bool
    ) {
        guard name.count > 3,
            name.allSatisfy({ $0.isLetter || $0.isNumber || "-_.()".contains($0) })
        else { return ([], false) }
        let lessons: [LessonSearch.Lesson] = entries.compactMap { $0.lessonWords }
        let search = LessonSearch(name)
        let matches = search.matches(in: lessons).prefix(limit)
        let places = matches.map {
            HelpEntry.Place(lesson: lessons[$0.lesson].name, chapter: $0.chapter)
        }
        // A term such as matchIndex or PreVote has an answer that knows its lessons better.
        let isFromLab: Bool =
            search.isCodeName && name.first?.isUppercase == true
            && matches.contains { lessons[$0.lesson].isInCourse }
        return (places, isFromLab || matches.first?.isExact == true)
    }

    /// Whether a word has a meaning in Raft besides its use in the program; `stop` does not.
    package func explains(_ text: String) -> Bool {
        guard let first = answers(to: text, limit: 1).first else { return false }
        return first.isClose && [.answer, .lesson].contains(first.entry.kind)
            || first.entry.kind == .use && first.entry.phrases.contains(text)
    }

    /// The English words for the glossary's terms in a Chinese question, along with the question's
    /// own Latin words. Any other question stays as it is.
    package func inEnglish(_ question: String) -> String {
        guard question.unicodeScalars.contains(where: { $0.properties.isIdeographic }),
            let glossary = wordings.first(where: { $0.name == "CHINESE" })
        else { return question }
        var text: String = question
        // A longer term is listed before those that it contains.
        for pair in glossary.patterns.map({ $0.split(separator: "=" as Character) }) {
            text = text.replacing(String(pair[0]), with: " \(pair[1]) ")
        }
        let words: [Substring] = text.split { !$0.isASCII || $0 == " " }
        return words.isEmpty ? question : words.joined(separator: " ")
    }

    // MARK: Searching

    /// The program's own entries that answer a question directly, and the ranked answers to show
    /// after them. Both are empty if nothing fits.
    package func search(_ text: String) -> (direct: [HelpEntry], ranked: [HelpMatch]) {
        let found = answers(to: text)
        let wantsAdvice = ProductionAdvice.isWanted(by: text, matches: found)
        let further = found.filter { wantsAdvice || !ProductionAdvice.isGiven(by: $0.entry) }
        // The best answer stays, whatever it is about.
        let ranked = found.prefix(1) + further.filter { $0 != found.first }
        return search(text, ranked: Array(ranked), further: further)
    }

    /// - Parameter further: the answers that may follow another one.
    private func search(_ text: String, ranked: [HelpMatch], further: [HelpMatch])
        -> (direct: [HelpEntry], ranked: [HelpMatch])
    {
        guard text.utf8.count <= 300 else { return ([], ranked) }
        var lookup = HelpLookup(text, entries: entries, wordings: wordings)
        let aboutRaft = further.filter { $0.entry.kind != .use && $0.entry.kind.isProse }
        let closeMatches = aboutRaft.filter { $0.isClose }
        for found in [lookup.symbols, lookup.labels] where !found.isEmpty {
            return (found, closeMatches)
        }
        guard let (direct, isCertain) = lookup.howTo() else { return ([], ranked) }
        if isCertain { return (direct, closeMatches) }
        let isExact = ranked.first?.entry.has(HelpIndex.wording(of: text)) == true
        return direct.isEmpty || isExact ? ([], ranked) : (direct, aboutRaft)
    }

    /// The ranked answers, best first; empty if nothing fits well enough.
    package func answers(to text: String, limit: Int = 20) -> [HelpMatch] {
        Array(ranked(text).filter { $0.coverage >= BM25Index.minCoverage }.prefix(limit))
    }

    private func ranked(_ text: String) -> [HelpMatch] {
        let message = PastedError(text)
        // In a pasted log, only error messages and test names count.
        let isLog = text.utf8.count > 600 || text.split(whereSeparator: { $0.isNewline }).count > 2
        let matches = isLog ? [] : index.matches(with: text)
        let nearness = isLog ? [] : nearness(to: text, matches)
        let asksForKey = !isLog && index.mentions("key screen", in: text)
        let asked = isLog ? "" : HelpIndex.wording(of: text)
        let found = entries.indices.compactMap { number -> HelpMatch? in
            let printed = score(of: number, in: message, isLog: isLog)
            let match = isLog ? BM25Index.Match() : matches[number]
            // A question in an entry's own words means that entry. For a key, case matters too.
            let isExact =
                (match.similarity > 0.99 || asked.utf8.count > 3) && entries[number].has(asked)
            guard match.score > 0 || printed > 0 || isExact else { return nil }
            let entry = entries[number]
            // `verifyleader` shares no stem with `VerifyLeader`, so its score may be 0.
            let score =
                isExact ? 1.5 * max(1, match.score) : isLog ? 0 : match.score * nearness[number]
            return HelpMatch(
                entry: entry,
                score: printed + score
                    * weight(of: entry, match, asksForKey: asksForKey || isExact),
                coverage: printed > 0 || isExact ? 1 : match.coverage,
                isClose: isExact || match.similarity > 0.74, isQuoted: printed > 0)
        }
        // Best first; ties keep the order of the list.
        return found.indices.sorted { (found[$1].score, $0) < (found[$0].score, $1) }
            .map { found[$0] }
    }

    /// A question in lower case, with single spaces and without its question mark.
    private static func wording(of text: String) -> String {
        let line = text.lowercased().split(whereSeparator: { $0.isWhitespace }).joined(
            separator: " ")
        return line.count > 1 && line.hasSuffix("?") && !line.hasSuffix(" ?")
            ? String(line.dropLast()) : line
    }

    /// For each entry, how similar its vector is to the question's: 1 for the best. Only the
    /// entries that share the most words are compared, and all others count as the worst of these.
    private func nearness(to text: String, _ matches: [BM25Index.Match]) -> [Double] {
        var tokenizer = index.tokenizer
        let asked = vectors.embedding(of: tokenizer.stems(ofQuestion: text))
        let near = matches.indices.filter { matches[$0].score > 0 }
            .sorted { matches[$0].score > matches[$1].score }.prefix(HelpIndex.compared)
        let cosines: [Double] = near.map {
            1 + vectors.embedding(of: index.stems(ofEntry: $0)).cosine(with: asked)
        }
        let best = cosines.max() ?? 1
        let factors: [Double] = cosines.map { cosine in
            (0..<HelpIndex.sharpness).reduce(1) { power, _ in power * cosine / best }
        }
        var all = [Double](repeating: factors.min() ?? 1, count: matches.count)
        for (number, factor) in zip(near, factors) { all[number] = factor }
        return all
    }

    private static let compared = 80
    /// The power to which a similarity is raised. From 6 to 16 it makes little difference.
    private static let sharpness = 8

    /// Explanations rank above keys, commands and options. Lessons and troubles
    /// share some words with almost any long question, so they count in full only for their own.
    /// An answer with many wordings is a basic one, and most questions are basic; one with few
    /// counts in full only for its own.
    private func weight(of entry: HelpEntry, _ match: BM25Index.Match, asksForKey: Bool) -> Double {
        switch entry.kind {
        case .answer:
            max(
                (Double(entry.phrases.count + 1) / 11).squareRoot().squareRoot(),
                match.similarity * match.similarity)
        case .lesson: 0.7 + 0.3 * match.similarity * match.similarity
        case .trouble: 0.95 + 0.05 * match.similarity * match.similarity
        case .test: 0.6
        case .use, .key: isInShell && !asksForKey ? 0.7 : entry.kind == .key ? 0.7 : 1
        case .page, .rule, .bug, .command, .option, .symbol: 0.5
        }
    }

    /// The score for a text that contains an entry's error message or test name. Two
    /// words of a message count more than a test's name beside them, and one word less. In a
    /// question three words in a row do not count as a message, unless the rest is only numbers.
    private func score(of number: Int, in text: PastedError, isLog: Bool) -> Double {
        if entries[number].kind == .test {
            return text.names(test: entries[number].name, known: tests) ? 90 : 0
        }
        let minWords = isLog ? 1 : text.wordCount == 3 && text.hasNumber ? 3 : 4
        let contained = messages[number].filter { $0.wordCount >= minWords && text.contains($0) }
        return 60 * Double(contained.map { $0.wordCount }.max() ?? 0)
    }
}

/// An entry that was found, and how well it fits.
package struct HelpMatch: Hashable, Sendable {
    package let entry: HelpEntry
    package let score: Double
    /// The share of the question that the entry covers, by weight.
    package let coverage: Double
    /// Whether the question is nearly one of the entry's own.
    package let isClose: Bool
    /// Whether the question contains the entry's error message or test name.
    let isQuoted: Bool

    /// Whether it may be presented as the answer. It may not if it leaves out much of the question,
    /// and scores little for the rest. Nor may it if the question is little more than a name in the
    /// user's code, of which it shares only a part, as `SetMeta` does with "meta".
    package func answers(_ question: String) -> Bool {
        let names = question.split { !$0.isLetter && $0 != "_" }.filter { word in
            word.contains("_")
                || zip(word, word.dropFirst()).contains { $0.isLowercase && $1.isUppercase }
        }
        let text = ([entry.title, entry.meaning] + entry.phrases + entry.causes).joined(
            separator: " "
        ).lowercased()
        let knowsName =
            names.isEmpty || question.split(separator: " ").count > 4
            || names.contains { text.contains($0.lowercased()) }
        return isQuoted || knowsName && (isClose || coverage >= 0.6 || score >= 20)
    }
}

extension HelpIndex {
    /// The entries and some questions as the search reads them, for `.ci/tools/train-word-vectors`.
    ///
    /// A line begins with `entry` and its title, `own` and the number of the entry that has this
    /// question, or `question` and its index in the list. Then come stems and their shares, with
    /// `||` between all of them.
    package func stems(withQuestions questions: [String]) -> [String] {
        var lines: [String] = entries.map { "entry || " + $0.title.prefix { !$0.isNewline } }
        for entry in lines.indices {
            lines[entry] += index.stems(ofEntry: entry).map { " || \($0) || \(Float($1))" }.joined()
        }
        var tokenizer = index.tokenizer
        func stems(in text: String) -> String {
            tokenizer.stems(ofQuestion: text).map { " || \($0.stem) || \($0.share)" }.joined()
        }
        for (number, entry) in entries.enumerated() {
            var own: Set<String> = [entry.firstSentence]
            entry.forEachQuestion { own.insert($0) }
            lines += own.subtracting([""]).sorted().map { "own || \(number)" + stems(in: $0) }
        }
        return lines + questions.enumerated().map { "question || \($0)" + stems(in: $1) }
    }
}

/// The help content that the executable hands to the UI: answers, lessons, errors, subcommands.
///
/// It is loaded with the first question, so that the first frame does not wait for it.
package struct HelpLibrary: Sendable {
    private let makeEntries: @Sendable () -> [HelpEntry]
    private let makeVectors: @Sendable () -> WordVectors
    private let makeWordings: @Sendable () -> [HelpEntry]

    package init(
        _ entries: @autoclosure @escaping @Sendable () -> [HelpEntry] = [],
        vectors: @autoclosure @escaping @Sendable () -> WordVectors = WordVectors(),
        wordings: @autoclosure @escaping @Sendable () -> [HelpEntry] = []
    ) {
        (makeEntries, makeVectors, makeWordings) = (entries, vectors, wordings)
    }

    package var entries: [HelpEntry] { makeEntries() }

    /// An index of this content and the given entries.
    package func makeIndex(
        adding others: @autoclosure () -> [HelpEntry], isInShell: Bool = false
    ) -> HelpIndex {
        HelpIndex(
            entries, later: others, vectors: makeVectors(), wordings: makeWordings(),
            isInShell: isInShell)
    }
}
