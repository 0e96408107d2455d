/// Reads any wording in which one line names a server, what it did, and the term: `[2] is becoming
/// the leader at term #3`, `server 1 votes for 0 in term 2`, `a0c1d2e3 became leader at term 2`.
///
/// It reports only what the line says: who is leader, candidate or follower in a term, and who got
/// a vote.
struct SentenceReader {
    /// A line split into words: the message, and the fields that the logger added to it.
    private struct Line {
        var tokens: TokenizedLine
        var loggerFields: TokenizedLine
        var number: Int

        var words: [TokenizedLine.Word] { tokens.words }
    }

    private var label = LineLabel()

    /// - Returns: nil if the line says nothing about Raft. An understood line may have no events.
    mutating func read(_ line: LogLineSplitter.Line, _ names: inout ServerNames) -> LineMeaning? {
        guard line.bytes.mayMentionRaft else { return nil }
        let (sentence, rest) = line.bytes.sentence
        let parsed = Line(
            tokens: TokenizedLine(sentence), loggerFields: TokenizedLine(rest),
            number: line.number)
        let labeled = label.read(parsed.tokens, line: line.number, &names)
        guard !parsed.tokens.has(FreeTextKeyword.hedges) else {
            return labeled.map { LineMeaning(group: RaftGroup.name(in: line.bytes), events: $0) }
        }
        let events =
            labeled.flatMap { $0.isEmpty ? nil : $0 } ?? role(in: parsed, &names)
            ?? vote(in: parsed, &names) ?? labeled
        let campaign = campaign(in: parsed, &names)
        guard events != nil || campaign != nil else { return nil }
        return LineMeaning(
            group: RaftGroup.name(in: line.bytes), events: events ?? [], campaign: campaign)
    }

    // MARK: Roles

    private func role(in line: Line, _ names: inout ServerNames) -> [ObservedEvent]? {
        let words = line.words
        guard
            let claim = RoleClaim(
                in: words.map(\.letters), isName: { isName(line, at: $0) },
                isSubject: { words[$0].number != nil || words[$0].isID }),
            let server = server(in: line, before: claim.verb, &names),
            let term = term(in: line, from: claim.roleIndex, before: claim.verb)
        else { return nil }
        return [.state(ServerState(role: claim.role, term: term), of: server, line: line.number)]
    }

    /// `starting election for term 3`
    private func campaign(
        in line: Line, _ names: inout ServerNames
    ) -> (server: ServerID, term: Int)? {
        let words = line.words
        guard let verb = line.tokens.firstIndex(of: FreeTextKeyword.starts),
            let election = words.indices.dropFirst(verb + 1).prefix(3).first(where: {
                words[$0].letters == FreeTextKeyword.election
            }), let server = server(in: line, before: verb, &names),
            let term = term(in: line, from: election)
        else { return nil }
        return (server, term)
    }

    /// Whether the word at `index` names a server. If so, the role before it is that server's.
    private func isName(_ line: Line, at index: Int) -> Bool {
        guard index < line.words.count else { return false }
        let word = line.words[index]
        return word.isNumber && word.punctuation == 0 || word.isID
            || word.punctuation == UInt8(ascii: "'")
            || FreeTextKeyword.servers.contains(word.letters) && word.number != nil
    }

    // MARK: Votes

    private func vote(in line: Line, _ names: inout ServerNames) -> [ObservedEvent]? {
        let words = line.words
        // A topic such as `VOTE` is not a verb, and a message is not a vote unless it is granted.
        guard !line.tokens.has(FreeTextKeyword.asks),
            !line.tokens.has(FreeTextKeyword.messages) || line.tokens.has(FreeTextKeyword.gives),
            let verb = words.indices.first(where: {
                FreeTextKeyword.votes.contains(words[$0].letters)
                    && !words[$0].bytes.begins(with: "VOTE")
            })
        else { return nil }
        // `votes for 2`, `grants its vote to 2`, `got a vote from 2`
        let link = words.indices.dropFirst(verb + 1).prefix(3).first {
            FreeTextKeyword.prepositions.contains(words[$0].letters)
        }
        guard let link, let other = name(line, at: link + 1, &names),
            let server = server(in: line, before: verb, &names), server != other,
            let term = term(in: line, from: link + 2)
        else { return nil }
        let isReceived = words[link].letters == FreeTextKeyword.from
        let isVote =
            isReceived
            ? line.tokens.has(FreeTextKeyword.got)
            : line.tokens.has(FreeTextKeyword.gives)
                || FreeTextKeyword.vote.contains(words[verb].letters)
        guard isVote else { return nil }
        let (voter, candidate) = isReceived ? (other, server) : (server, other)
        let reply = ObservedMessage(
            kind: .voteReply, from: voter, to: candidate, term: term, success: true)
        return [.received(reply, line: line.number)]
    }

    // MARK: Server and term

    /// The server that acts: the one in the logger's fields, or else the one named before the verb.
    private func server(in line: Line, before verb: Int, _ names: inout ServerNames) -> ServerID? {
        let aside = line.loggerFields
        for index in aside.words.indices.dropLast()
        where FreeTextKeyword.ownIDs.contains(aside.words[index].letters) {
            return name(aside.words[index + 1], &names)
        }
        let words = line.words
        // `2 became leader`, `a0c1d2e3 is now leader`, `server 1 votes for 2`
        let last = words.indices.prefix(verb).last {
            !FreeTextKeyword.fillers.contains(words[$0].letters)
        }
        if let last, last == 0 || !FreeTextKeyword.quantityNouns.contains(words[last - 1].letters),
            words[last].punctuation != UInt8(ascii: "="), let named = name(line, at: last, &names)
        {
            return named
        }
        for index in words.indices.prefix(verb) {
            if FreeTextKeyword.namesServer(words[index].letters),
                let named = name(line, at: index, &names)
            {
                return named
            }
            guard words[index].isBracketed, words[index].isNumber else { continue }
            // dragonboat's `[00010:51496]` is a group and a replica in it.
            if words[index].bytes.count == 5, index + 1 < verb, words[index + 1].punctuation == 0x3A
            {
                return names.server(named: "n" + words[index + 1].text)
            }
            if words[index].isSmallNumber { return name(words[index], &names) }
        }
        return nil
    }

    /// The server that the word at `index` names: `2`, `S2`, `server 2`, `a0c1d2e3`.
    private func name(_ line: Line, at index: Int, _ names: inout ServerNames) -> ServerID? {
        guard index < line.words.count else { return nil }
        let word = line.words[index]
        if FreeTextKeyword.namesServer(word.letters) {
            if let number = line.tokens.number(at: index), number >= 0, number < 1000 {
                return names.server(number)
            }
            guard index + 1 < line.words.count, line.words[index + 1].isID else { return nil }
            return name(line.words[index + 1], &names)
        }
        // A long number is a time if it is padded with zeros, begins the line or is a Unix time.
        if word.isNumber, 4...13 ~= word.bytes.count,
            word.bytes.first == 0x30 || index == 0 || word.bytes.count > 9
        {
            return nil
        }
        return word.isNumber || word.isID ? name(word, &names) : nil
    }

    private func name(_ word: TokenizedLine.Word, _ names: inout ServerNames) -> ServerID? {
        word.isNumber && word.number ?? 0 < 0 ? nil : word.server(&names)
    }

    /// The term named after `index` or just before the verb, or else the only term in the line.
    private func term(in line: Line, from index: Int, before verb: Int = 0) -> Int? {
        if let term = line.tokens.number(of: FreeTextKeyword.terms, from: index) { return term }
        // `t2082 became leader`
        if verb > 0, FreeTextKeyword.terms.contains(line.words[verb - 1].letters) {
            return line.words[verb - 1].number
        }
        let terms = Set(line.tokens.numbers(of: FreeTextKeyword.terms))
        if terms.count == 1 { return terms.first }
        return terms.isEmpty ? line.loggerFields.number(of: [FreeTextKeyword.term]) : nil
    }
}

/// The group that a line belongs to, in programs that run many Raft groups at once.
enum RaftGroup {
    static func name(in line: ArraySlice<UInt8>) -> String? {
        let labels: [(StaticString, String)] = [
            ("region_id=", "region"), ("\"region_id\":", "region"), ("group_id:", "group"),
        ]
        for (key, label) in labels {
            guard let start = line.index(past: key) else { continue }
            let value = line[start...].drop { $0 == UInt8(ascii: "\"") }
            return label + " " + value.prefix(while: \.isDigit).string
        }
        // CockroachDB's `[n1,s1,r7/1:/Table/{4-5}]`
        if let start = line.index(past: ",r") {
            let digits = line[start...].prefix(while: \.isDigit)
            if !digits.isEmpty, line[digits.endIndex...].first == UInt8(ascii: "/") {
                return "range " + digits.string
            }
        }
        // dragonboat's `[00010:51496]`
        if let start = line.index(past: " ["), let colon = line[start...].firstIndex(of: 0x3A) {
            let digits = line[start..<colon]
            if digits.count == 5, digits.number != nil, line[(colon + 1)...].prefix(5).number != nil
            {
                return "shard " + digits.string
            }
        }
        return nil
    }
}

extension TokenizedLine.Word {
    /// Whether the word looks like a server ID: `a0c1d2e3f4051627`, `127.0.0.1:8080`, `node-2`.
    var isID: Bool {
        bytes.count > 2 && letters == .max && bytes.contains(where: \.isDigit)
            || bytes.count >= 8 && bytes.allSatisfy(\.isHexadecimal)
    }
}

extension ArraySlice<UInt8> {
    /// Whether the line mentions a pre-vote or a pre-candidate, in any spelling.
    var mentionsPreVotes: Bool {
        withUnsafeBufferPointer { bytes in
            guard bytes.count > 6 else { return false }
            for index in 0..<bytes.count - 6
            where bytes[index] | 0x20 == 0x70 && bytes[index + 1] | 0x20 == 0x72
                && bytes[index + 2] | 0x20 == 0x65
            {
                // `preVote`, `pre-vote`, `pre_candidate`, `pre election`
                let isOneWord = 0x61...0x7A ~= bytes[index + 3] | 0x20
                let next = index + (isOneWord ? 3 : 4)
                switch (bytes[next] | 0x20, bytes[next + 1] | 0x20) {
                case (0x76, 0x6F), (0x63, 0x61), (0x65, 0x6C): return true
                default: continue
                }
            }
            return false
        }
    }

    /// A quick test of whether the line may mention a role, a vote or an election.
    var mayMentionRaft: Bool {
        withUnsafeBufferPointer { bytes in
            guard bytes.count > 8 else { return false }
            for index in 1..<bytes.count - 2 {
                let (before, letter) = (bytes[index - 1] | 0x20, bytes[index] | 0x20)
                switch (before, letter, bytes[index + 1] | 0x20, bytes[index + 2] | 0x20) {
                // `ader`, `vot`, `ect`, `did` and `llow`, in upper or lower case.
                case (0x61, 0x64, 0x65, 0x72), (0x76, 0x6F, 0x74, _), (0x65, 0x63, 0x74, _),
                    (_, 0x64, 0x69, 0x64), (0x6C, 0x6C, 0x6F, 0x77):
                    return true
                default: continue
                }
            }
            return false
        }
    }
}

/// The words in which a line says that its subject has a role: `is now the leader`.
struct RoleClaim {
    let role: ServerRole
    /// The positions of the verb and of the role among the words.
    let verb: Int
    let roleIndex: Int

    /// Words that introduce a clause about another server.
    private static let hearsay = keys(
        "some", "someone", "somebody", "another", "other", "else", "who", "whether", "since",
        "because", "that", "knows", "thinks", "finds", "found", "sees", "learns", "believes")
    private static let ownSubjects = keys("and", "it", "i")

    /// - Parameters:
    ///   - isName: whether a word after the role names another server, as in `is leader S2`.
    ///   - isSubject: whether a word before `is` names or labels the server.
    init?(in words: [UInt64], isName: (Int) -> Bool, isSubject: (Int) -> Bool) {
        for first in words.indices where FreeTextKeyword.role(words[first]) != nil {
            let lead = words[..<first].reversed().prefix(5).prefix {
                FreeTextKeyword.fillers.contains($0) || FreeTextKeyword.transitionVerbs.contains($0)
            }
            let start = first - lead.count
            guard
                let verb = words[start..<first].firstIndex(
                    where: FreeTextKeyword.transitionVerbs.contains)
            else { continue }
            // `converts from leader to follower`, `becomes Leader -> Follower`
            let next = words[(first + 1)...].firstIndex { $0 != key("to") && $0 != 0 }
            let roleIndex =
                next.flatMap { FreeTextKeyword.role(words[$0]) == nil ? nil : $0 } ?? first
            guard let role = FreeTextKeyword.role(words[roleIndex]),
                words[roleIndex - 1] != FreeTextKeyword.from,
                roleIndex + 1 == words.count
                    || !isName(roleIndex + 1) && words[roleIndex + 1] != FreeTextKeyword.isNow
            else { continue }
            let isOwn =
                words[verb] != FreeTextKeyword.isNow || start == 0 || isSubject(start - 1)
                || RoleClaim.ownSubjects.contains(words[start - 1])
            let isHearsay = words[..<start].suffix(4).contains(where: RoleClaim.hearsay.contains)
            guard role == .follower || isOwn && !isHearsay else { continue }
            (self.role, self.verb, self.roleIndex) = (role, verb, roleIndex)
            return
        }
        return nil
    }
}
