import RaftCore

/// Commands that create the cluster and change its options.
extension Grammar {
    static let worldRows: [CommandRow] = [
        CommandRow(
            "raftarium", "2",
            example: "raftarium 2", offers: ["2"]
        ) { reader throws(ParseError) in
            let word = try reader.word(.version(Session.formatVersion))
            guard let version = Quantity.integer(word.text),
                (1...Session.formatVersion).contains(version)
            else {
                throw word.fail(.isNo(.version), expected: .version(Session.formatVersion))
            }
            return .format(version: version)
        },
        CommandRow(
            "cluster",
            "nodes=N [voters=SET] [learners=SET] [seed=S] [pace=auto|manual|observed] "
                + "[rules=default|paper|tinykv|etcd] [names=LIST] [strict=on] [OPTION=...]",
            example: "cluster nodes=5 voters=n1..n3 seed=42 latency=1ms..3ms",
            offers: planNames.map { "\($0)=" } + optionWords, parse: cluster),
        CommandRow(
            "observe", "LINE \"TEXT\"",
            example: #"observe 12 "397 STAT S1 role=C term=1 vote=S1""#
        ) { reader throws(ParseError) in
            .observe(line: try reader.number(.number), try reader.text(.text))
        },
        CommandRow(
            "set", "OPTION=VALUE ...",
            example: "set loss=5% prevote=on", offers: optionWords + ["pace="], parse: set),
    ]

    /// The settings that only `cluster` takes, in addition to the options.
    private static let planNames = [
        "nodes", "voters", "learners", "seed", "pace", "rules", "names", "strict",
    ]

    private static func cluster(_ reader: inout TokenReader) throws(ParseError) -> Command {
        var plan = ClusterPlan(nodes: 0)
        var settings = ParsedSettings()
        var members: [(SourceWord, NodeSet)] = []
        let start = reader.column
        repeat {
            let (name, value) = try reader.assignment(.a(.nodesOrOption))
            try settings.checkUnique(name)
            switch name.text {
            case "nodes":
                plan.nodes = try TokenReader.number(value, in: 1...63)
            case "voters":
                plan.voters = try TokenReader.numberedNodes(value)
                members.append((value, plan.voters ?? []))
            case "learners":
                plan.learners = try TokenReader.numberedNodes(value)
                members.append((value, plan.learners))
            case "seed":
                guard let seed = UInt64(value.text), value.text.first != "+" else {
                    throw value.fail(.isNo(.seed), expected: .a(.seed))
                }
                plan.seed = seed
            case "pace":
                plan.pace = try value.choice(.pace)
                if plan.pace == .auto { plan.namedDefaults.insert(ClusterPlan.paceName) }
            case "rules":
                plan.options = Options(rules: try value.choice(.optionValue))
                plan.namedDefaults.insert(ClusterPlan.rulesName)
            case "names":
                plan.names = value.text.split(separator: ",").flatMap(NameRange.names)
            case "strict" where value.text == "on" || value.text == "off":
                plan.isStrict = value.text == "on"
            case "strict":
                throw value.fail(.isNo(.optionValue), expected: .either(["on", "off"]))
            default:
                try settings.add(name, value, alsoKnown: planNames)
                if case .start(let start)? = settings.list.last?.value,
                    max(start.index, start.term) > reader.numberLimit
                {
                    throw value.fail(
                        .outOfRange, expected: .number(.number, in: 0...reader.numberLimit))
                }
            }
        } while !reader.isAtEnd
        guard plan.nodes > 0 else {
            throw ParseError(column: start, .nodeCountMissing, expected: .written("nodes=N"))
        }
        try checkMembers(members, nodes: plan.nodes)
        if plan.configuration.voters.isEmpty, let (word, _) = members.first {
            throw word.fail(.leavesNoVoter, expected: .a(.oneVoter))
        }
        let engine = try settings.applied(to: plan.options).engine
        plan.options = try settings.applied(to: Options(rules: plan.options.rules, asOf: engine))
        let options = plan.options
        let named = settings.list.filter { $0.row.isDefault(in: options) }
        plan.namedDefaults.formUnion(named.map({ $0.name }))
        return .cluster(plan)
    }

    /// Checks that all voters and learners exist, and that no node is both.
    private static func checkMembers(
        _ members: [(SourceWord, NodeSet)], nodes: Int
    ) throws(ParseError) {
        let all = NodeSet(first: nodes)
        var seen: NodeSet = []
        for (word, set) in members {
            if let unknown = set.subtracting(all).first {
                throw word.fail(.namesStranger(unknown), expected: .nodesUpTo(NodeID(nodes)))
            }
            if let twice = set.intersection(seen).first {
                throw word.fail(.namesAgain(twice), expected: .a(.voterOrLearner))
            }
            seen = seen.union(set)
        }
    }

    private static func set(_ reader: inout TokenReader) throws(ParseError) -> Command {
        var settings = ParsedSettings()
        repeat {
            let (name, value) = try reader.assignment(.a(.option))
            try settings.checkUnique(name)
            let isFixed = OptionRow.named(String(name.text))?.mayChange == false
            let isPace: Bool = name.text == ClusterPlan.paceName
            if isFixed || planNames.contains(String(name.text)) && !isPace {
                throw name.fail(.isFixed, expected: .a(.inClusterLine))
            }
            try settings.add(name, value, alsoKnown: [])
        } while !reader.isAtEnd
        if settings.timeoutCount == 2 { _ = try settings.applied(to: Options()) }
        return .set(settings.list)
    }
}

/// The settings of one line, with the words to point at if two of them conflict.
private struct ParsedSettings {
    var list: [OptionSetting] = []
    private var names: [Substring] = []
    /// The value of `heartbeat` or `election`, whichever comes later in the line.
    private var timeout: SourceWord?
    /// How many of these two the line sets.
    private(set) var timeoutCount = 0
    /// The value of `destroy` or `machine`, whichever comes later in the line.
    private var store: SourceWord?

    mutating func checkUnique(_ name: SourceWord) throws(ParseError) {
        // An unknown name is an error at once, so this list never outgrows the option tables.
        try name.checkUnique(in: &names, expected: .eachOptionOnce)
    }

    mutating func add(_ name: SourceWord, _ value: SourceWord, alsoKnown: [String])
        throws(ParseError)
    {
        if name.text == Preset.optionName {
            let preset = try Preset.named(value)
            // Options that are set explicitly override those of a preset.
            list.insert(contentsOf: preset.settings.filter { isNew($0.name) }, at: 0)
            return
        }
        let setting = try OptionSetting(
            name: name, value: value, alsoKnown: alsoKnown + [Preset.optionName])
        list.removeAll { $0.name == setting.name }
        list.append(setting)
        if name.text == "destroy" || name.text == "machine" { store = value }
        guard name.text == "heartbeat" || name.text == "election" else { return }
        timeout = value
        timeoutCount += 1
    }

    private func isNew(_ name: String) -> Bool { !list.contains { $0.name == name } }

    func applied(to options: Options) throws(ParseError) -> Options {
        do throws(OptionConflict) {
            return try options.applying(list)
        } catch {
            let word = if case .timeouts = error { timeout } else { store }
            throw word?.fail(.conflict(error)) ?? ParseError(column: 1, .conflict(error))
        }
    }
}
