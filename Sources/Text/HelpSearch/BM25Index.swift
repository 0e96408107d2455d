import Localization

/// Scores how well each entry fits a question, by the words that they share (BM25F).
///
/// A rare word counts more than a common one, one that names a subject more than one
/// that is said in passing, and one in an entry's questions or first sentence more than one in the
/// rest of its text. The more an entry says, the less each of its words counts.
/// A near match with one of an entry's own questions earns a bonus.
struct BM25Index: Sendable {
    private typealias Concept = SearchTokenizer.Concept

    private(set) var tokenizer = SearchTokenizer()
    /// The concepts of all entries, and each entry's range of them. They are compact, because page
    /// faults on fresh memory cost more than reading.
    private var postings: [(concept: Int32, weight: Float)] = []
    private var postingsOfEntries: [Range<Int>] = []
    /// Statistics for each concept.
    private var statistics: [Statistics] = []
    /// For each entry: its length, and BM25's length normalization.
    private var lengths: [Double] = []
    private var norms: [Double] = []
    /// All questions as sets of concepts in their order, where each is, and which an entry has.
    private var conceptsOfQuestions: [Concept] = []
    private var questions: [Range<Int>] = []
    private var questionsOfEntries: [Range<Int>] = []

    private struct Statistics {
        /// How many entries have it.
        var count = 0
        /// How many questions have it, and for how many of them it occurs again in the same entry.
        /// A word that names a subject does; "useful" does not.
        var asked = 0.0
        var askedAgain = 0.0
        /// The inverse document frequency.
        var rarity = 0.0
    }

    /// How much a word counts by where it appears.
    private enum Weight {
        static let question = 3.0
        static let firstSentence = 3.2
        static let meaning = 2.2
        static let cause = 1.5
        static let sentence = 0.3
    }

    /// How fast a repeated word stops counting, and how much the length of a text matters.
    private static let saturation = 2.5
    private static let lengthShare = 0.3

    /// An entry that covers less of a question than this does not answer it.
    static let minCoverage = 0.3
    /// The weight of a word that no entry has.
    private static let unknownRarity = 4.0

    /// Reads more entries. What a word counts depends on all of them, so `weigh` has to follow.
    mutating func add(_ entries: [HelpEntry]) {
        postings.reserveCapacity(postings.count + 64 * entries.count)
        questions.reserveCapacity(questions.count + 12 * entries.count)
        conceptsOfQuestions.reserveCapacity(conceptsOfQuestions.count + 64 * entries.count)
        var tally = ScoreAccumulator()
        for entry in entries {
            read(entry, into: &tally)
            while statistics.count < tokenizer.stems.count { statistics.append(Statistics()) }
            let isAsked = entry.kind.isProse && entry.kind != .test
            var length = 0.0
            postingsOfEntries.append(postings.count..<postings.count + tally.concepts.count)
            for concept in tally.concepts {
                let sum = tally.sums[concept]
                var stats = statistics[concept]
                postings.append((Int32(concept), Float(sum.weight)))
                stats.count += 1
                if isAsked { stats.asked += sum.inQuestions }
                if isAsked, sum.inQuestions + sum.inText > 1 { stats.askedAgain += sum.inQuestions }
                statistics[concept] = stats
                length += sum.weight
            }
            lengths.append(length)
            tally.reset()
        }
    }

    /// Works out how much each word counts, and each entry's length.
    mutating func weigh() {
        let average = lengths.reduce(0, +) / Double(max(1, lengths.count))
        norms = lengths.map {
            BM25Index.saturation * (1 + BM25Index.lengthShare * ($0 / average - 1))
        }
        for concept in statistics.indices {
            let stats = statistics[concept]
            let returning = (stats.askedAgain + 1) / (stats.asked + 2)
            statistics[concept].rarity = BM25Index.rarity(lengths.count, stats.count) * returning
        }
        let incidental = tokenizer.concepts(in: Synonyms.incidental)
        while statistics.count < tokenizer.stems.count { statistics.append(Statistics()) }
        for concept in incidental { statistics[concept.number].rarity *= 0.6 }
    }

    /// The stems of an entry, each with its share in it, from 0 to 1.
    func stems(ofEntry entry: Int) -> [(stem: String, share: Double)] {
        postings[postingsOfEntries[entry]].map { posting in
            let own = Double(posting.weight)
            return (tokenizer.stems[Int(posting.concept)], own / (own + norms[entry]))
        }
    }

    private mutating func read(_ entry: HelpEntry, into tally: inout ScoreAccumulator) {
        let firstQuestion = questions.count
        entry.forEachQuestion { read(question: $0, into: &tally) }
        questionsOfEntries.append(firstQuestion..<questions.count)
        func add(_ text: SearchTokenizer.Bytes.SubSequence, weight: Double) {
            tokenizer.read(.init(rebasing: text)) { tally.add($0.number, inText: weight) }
        }
        var meaning = entry.meaning
        meaning.withUTF8 { text in
            let first = text.firstSentence
            add(first, weight: Weight.firstSentence)
            add(text[first.endIndex...], weight: Weight.meaning)
        }
        for var cause in entry.causes { cause.withUTF8 { add($0[...], weight: Weight.cause) } }
        for var sentence in entry.sentences {
            sentence.withUTF8 { add($0[...], weight: Weight.sentence) }
        }
    }

    private mutating func read(question: String, into tally: inout ScoreAccumulator) {
        var question = question
        let start = conceptsOfQuestions.count
        question.withUTF8 { text in
            tokenizer.read(text) { concept in
                if tally.add(concept.number, inQuestion: questions.count, weight: Weight.question) {
                    conceptsOfQuestions.append(concept)
                }
            }
        }
        questions.append(start..<conceptsOfQuestions.count)
    }

    /// The binary logarithm of how rare a concept is, plus 1.5, because a rare word may match by
    /// accident. It is interpolated linearly, so that every platform ranks answers the same way.
    private static func rarity(_ all: Int, _ count: Int) -> Double {
        let share = 1 + Double(all - count) / (Double(count) + 0.5)
        return 0.5 + Double(share.exponent) + share.significand
    }

    // MARK: Asking

    /// What a question and an entry share.
    struct Match {
        var score = 0.0
        /// The share of the question that the entry covers, by weight. The total is capped, because
        /// much of a long question is irrelevant.
        var coverage = 0.0
        /// The similarity to the closest of the entry's own questions, from 0 to 1.
        var similarity = 0.0
    }

    /// - Returns: a match for each entry, in their order.
    func matches(with text: String) -> [Match] {
        let (concepts, unknownWords) = concepts(in: text)
        var matches = Array(repeating: Match(), count: norms.count)
        let whole = concepts.reduce(0) { $0 + rarity(of: $1.number) * $1.share }
        // If a third of the question is unknown words, it is about something else.
        guard whole > 3 * Double(unknownWords) * BM25Index.unknownRarity else { return matches }
        // For each concept: its share in the question, and the concept that precedes it.
        var asked: [(share: Double, previous: Int?)] = Array(
            repeating: (0, nil), count: statistics.count)
        var previous: Int?
        for concept in concepts where concept.number < statistics.count {
            asked[concept.number] = (concept.share, previous)
            if concept.share == 1 { previous = concept.number }
        }
        for (entry, range) in postingsOfEntries.enumerated() {
            for posting in range where asked[Int(postings[posting].concept)].share > 0 {
                let concept = Int(postings[posting].concept)
                let own = Double(postings[posting].weight)
                let weight = statistics[concept].rarity * asked[concept].share
                matches[entry].score +=
                    weight * own * (BM25Index.saturation + 1) / (own + norms[entry])
                matches[entry].coverage += weight / min(whole, 32)
            }
        }
        for entry in matches.indices where matches[entry].coverage >= BM25Index.minCoverage {
            var best = 0.0
            for question in questions[questionsOfEntries[entry]] {
                let (own, shared, pairs) = weights(of: question, asked: asked)
                let similarity = 2 * shared / (whole + own)
                best = max(best, similarity * (shared + pairs / 4))
                matches[entry].similarity = max(matches[entry].similarity, similarity)
            }
            matches[entry].score += 2.5 * best
        }
        return matches
    }

    /// The weight of an entry's question, of its words that were asked, and of those that follow
    /// each other in both: they say more than the same words apart.
    private func weights(
        of question: Range<Int>, asked: [(share: Double, previous: Int?)]
    ) -> (own: Double, shared: Double, pairs: Double) {
        var (own, shared, pairs) = (0.0, 0.0, 0.0)
        var previous: Int?
        for concept in conceptsOfQuestions[question] {
            let rarity = statistics[concept.number].rarity
            own += rarity * concept.share
            shared += rarity * min(concept.share, asked[concept.number].share)
            guard concept.share == 1 else { continue }
            if let previous, previous == asked[concept.number].previous {
                pairs += rarity + statistics[previous].rarity
            }
            previous = concept.number
        }
        return (own, shared, pairs)
    }

    /// Whether a question has one of these words, or one that means the same.
    func mentions(_ words: String, in text: String) -> Bool {
        var tokenizer = tokenizer
        let (sought, asked) = (tokenizer.concepts(in: words), tokenizer.concepts(in: text))
        return asked.contains { concept in sought.contains { $0.number == concept.number } }
    }

    /// A long unknown word is corrected to the nearest known one with the same first letter.
    private func concepts(in text: String) -> (concepts: [Concept], unknownWords: Int) {
        let known = tokenizer.stems
        var tokenizer = tokenizer
        let concepts: [Concept] = tokenizer.concepts(in: text).map { concept in
            let stem = tokenizer.stems[concept.number]
            guard concept.number >= known.count, stem.utf8.count > 5 else { return concept }
            let names = known.filter { $0.utf8.count > 4 && $0.utf8.first == stem.utf8.first }
            let meant = SpellingSuggester.nearest(to: stem, among: names.sorted()).flatMap(
                known.firstIndex)
            return Concept(number: meant ?? concept.number, share: concept.share)
        }.uniqued
        // IDs and units, such as `8211f1d0` and `GB`, do not change the subject.
        let unknown = concepts.filter { $0.number >= known.count }
            .map { tokenizer.stems[$0.number] }
        return (concepts, unknown.count { $0.utf8.count > 2 && $0.utf8.allSatisfy { $0.isLetter } })
    }

    private func rarity(of concept: Int) -> Double {
        concept < statistics.count && statistics[concept].count > 0
            ? statistics[concept].rarity : BM25Index.unknownRarity
    }
}

extension HelpEntry {
    /// Every wording that leads to it. A test is also found without its part's number,
    /// which differs from year to year.
    func forEachQuestion(_ visit: (String) -> Void) {
        visit(kind == .test ? GoTestName.base(of: name) : title)
        if kind != .test, kind != .symbol { phrases.forEach(visit) }
        if kind != .rule, kind != .page, name != title { visit(name) }
    }
}

/// Adds up the weights of one entry's concepts, in arrays that are reused for every entry.
struct ScoreAccumulator {
    struct Sum {
        var weight = 0.0
        /// How often the concept occurred.
        var inQuestions = 0.0
        var inText = 0.0
        fileprivate var lastQuestion = -1
    }

    private(set) var sums: [Sum] = []
    /// The concepts that occurred.
    private(set) var concepts: [Int] = []

    /// A word that is repeated in a text counts less each time.
    @inline(__always)
    mutating func add(_ concept: Int, inText weight: Double) {
        var sum = register(concept)
        sum.inText += 1
        sum.weight += weight / sum.inText.squareRoot()
        sums[concept] = sum
    }

    /// In questions it fades faster: the tenth with a word says little that is new.
    /// - Returns: false, and nothing is added, if the same question had the concept already.
    @inline(__always)
    mutating func add(_ concept: Int, inQuestion number: Int, weight: Double) -> Bool {
        var sum = register(concept)
        guard sum.lastQuestion != number else { return false }
        sum.lastQuestion = number
        sum.inQuestions += 1
        sum.weight += weight / sum.inQuestions
        sums[concept] = sum
        return true
    }

    @inline(__always)
    private mutating func register(_ concept: Int) -> Sum {
        while sums.count <= concept { sums.append(Sum()) }
        if sums[concept].weight == 0 { concepts.append(concept) }
        return sums[concept]
    }

    mutating func reset() {
        for concept in concepts { sums[concept] = Sum() }
        concepts.removeAll(keepingCapacity: true)
    }
}
