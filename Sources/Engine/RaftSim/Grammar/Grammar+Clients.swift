/// Commands for clients and disks.
extension Grammar {
    static let clientRows: [CommandRow] = [
        CommandRow(
            "client", "CLIENT put K V | get K | delete K | scan FROM TO | batch ... ; ...",
            example: "client c1 put x 1",
            offers: ["c1", "put", "get", "delete", "scan", "batch"]
        ) { reader throws(ParseError) in
            let client = try reader.parseWord(.client, expected: .client) {
                $0.number(after: "c", upTo: 99)
            }
            let start = reader.column
            let command = try reader.proposedCommand()
            if case .raw = command {
                throw ParseError(
                    column: start, .rawFromClient,
                    expected: .either(["put", "get", "delete", "scan", "batch"]))
            }
            return .client(ClientID(client), command)
        },
        CommandRow(
            "workload", "[clients=N] [keys=N] [puts=SHARE] [rate=N/s] [shared=on] [short=on] | off",
            example: "workload clients=3 keys=10 puts=50% rate=20/s",
            offers: ["clients=", "keys=", "puts=", "rate=", "shared=on", "short=on", "off"],
            parse: workload),
        CommandRow(
            "disk", "NODE [latency=RANGE] [full|ok]",
            example: "disk n1 latency=20ms..40ms full",
            offers: ["leader", "latency=", "full", "ok"], parse: disk),
    ]

    private static func workload(_ reader: inout TokenReader) throws(ParseError) -> Command {
        if reader.take("off") { return .workload(nil) }
        var workload = Workload()
        var seen: [Substring] = []
        while !reader.isAtEnd {
            let (name, value) = try reader.assignment(
                .either(["clients=", "keys=", "puts=", "rate=", "shared=", "short="]))
            try name.checkUnique(in: &seen, expected: .eachOnce)
            switch name.text {
            case "clients":
                workload.clients = try TokenReader.number(value, in: 1...99)
            case "keys":
                workload.keys = try TokenReader.number(value, in: 1...1_000_000)
            case "puts":
                guard let share = Quantity.share.value(of: value.text), share <= 1_000_000 else {
                    throw value.fail(.isNo(.share), expected: .a(.share))
                }
                workload.puts = share
            case "rate":
                guard value.text.hasSuffix("/s"),
                    let rate = Quantity.integer(value.text.dropLast(2)),
                    (1...1_000_000).contains(rate)
                else { throw value.fail(.isNo(.rate), expected: .a(.rate)) }
                workload.rate = rate
            case "shared":
                workload.isShared = try OptionKind.flag.parse(value) == .flag(true)
            case "short":
                workload.isShort = try OptionKind.flag.parse(value) == .flag(true)
            default:
                throw name.fail(
                    .misplaced,
                    among: ["clients", "keys", "puts", "rate", "shared", "short", "off"])
            }
        }
        return .workload(workload)
    }

    private static func disk(_ reader: inout TokenReader) throws(ParseError) -> Command {
        let node = try reader.node()
        var faults = DiskFaults()
        repeat {
            if reader.take("full") {
                faults.isFull = true
            } else if reader.take("ok") {
                faults.isFull = false
            } else {
                let words = ["latency=RANGE", "full", "ok"]
                let (name, value) = try reader.assignment(.either(words))
                guard name.text == "latency" else {
                    throw name.fail(
                        .isNo(.diskFault), expected: .either(words),
                        among: ["latency", "full", "ok"])
                }
                guard let range = DurationRange(value.text) else {
                    throw value.fail(.isNo(.range), expected: .a(.range))
                }
                faults.latency = range
            }
        } while !reader.isAtEnd
        return .disk(node, faults)
    }
}
