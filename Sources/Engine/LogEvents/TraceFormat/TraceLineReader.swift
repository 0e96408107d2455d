import RaftCore

/// Reads single trace lines, as a script contains them, for servers whose names are known.
package struct TraceLineReader: Sendable {
    private var names = ServerNames()
    private var reader = TraceReader()
    private let count: Int

    /// - Parameter servers: their names, such as `S0`.
    package init(servers: [String]) {
        for name in ServerNames.inTrace(servers) { _ = names.server(named: name) }
        count = names.names.count
    }

    package mutating func read(_ text: String, number: Int) -> ObservedLine {
        let bytes = Array(text.utf8)[...]
        let fields = LineFields(bytes)
        let (meaning, eventTime) = read(fields, LogLine(number: number, bytes: bytes))
        let logged = eventTime ?? fields.leadingTime
        return ObservedLine(
            number: number, time: logged.flatMap { Int64(exactly: ($0 * 1_000).rounded()) } ?? 0,
            text: logged == nil ? text : String(text.drop { $0 != " " }.drop { $0 == " " }),
            meaning: meaning)
    }

    /// - Returns: what a line says, and the time of its event.
    private mutating func read(
        _ fields: LineFields, _ line: LogLine
    ) -> (ObservedLine.Meaning, Double?) {
        guard fields.count > 0 else { return (.note, nil) }
        if let breach = breach(fields) { return (.breach(breach), nil) }
        var known = names
        guard let event = reader.read(fields, line, &known), known.names.count == count else {
            return (.note, nil)
        }
        names = known
        return (.event(event, command: event.command(in: line.bytes)), event.location.time)
    }

    private func breach(_ fields: LineFields) -> ObservedLine.Breach? {
        guard fields.count > 3 else { return nil }
        let isSure = fields.word(1) == TraceKeyword.breach
        guard isSure || fields.word(1) == TraceKeyword.doubt,
            let rule = Rule(named: fields[3].string)
        else { return nil }
        let name = fields[2].string
        return ObservedLine.Breach(
            server: names.names.firstIndex(of: name), rule: rule, isDoubtful: !isSure,
            message: fields.text(from: 4))
    }
}

extension ObservedEvent {
    /// The name of the command in the event's entry: the text after `cmd=`.
    package func command(in text: ArraySlice<UInt8>) -> String? {
        switch kind {
        case .applied, .started: break
        default: return nil
        }
        return text.split(separator: 0x20).first { $0.begins(with: "cmd=") }?.dropFirst(4).string
    }
}
