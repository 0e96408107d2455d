import Localization
import Narrators
import RaftSim
import Scenes
import TerminalUI

/// One message with every field, what each one means, and what has happened to it.
package struct MessageInspection: Hashable, Sendable {
    /// A line of the page.
    package struct Row: Hashable, Sendable {
        package enum Kind: Hashable, Sendable {
            /// Name, value, and a sentence beside them.
            case field
            /// The text alone.
            case heading, note
        }

        package var kind = Kind.field
        package var name = ""
        package var value = ""
        package var text = ""
        package var style = StyleRole.menu

        package static func field(_ name: String, _ value: String, _ text: String) -> Row {
            Row(name: name, value: value, text: text)
        }

        package static func heading(_ text: String) -> Row {
            Row(kind: .heading, text: text, style: .titleFocus)
        }

        package static func note(_ text: String) -> Row { Row(kind: .note, text: text) }
    }

    package let number: Int
    package var title: String
    package var rows: [Row]

    package init(_ history: MessageHistory, _ l10n: Localizer) {
        number = history.number
        let builder = InspectionBuilder(history: history, l10n: l10n)
        guard let flight = history.flight else {
            title = "m\(history.number)"
            rows = [.note(l10n.say("inspect.whatItCarriedCannot"))] + builder.fate()
            return
        }
        let message = flight.message
        title = l10n.say(
            "inspect.to",
            "number" => flight.number, "flight" => MessageFormatter(l10n).name(flight),
            "from" => message.from,
            "to" => message.to)
        rows = builder.rows(of: flight)
    }
}

/// Builds the rows of the page about a message.
private struct InspectionBuilder: Localizing {
    typealias Row = MessageInspection.Row

    let history: MessageHistory
    let l10n: Localizer

    func rows(of flight: Flight) -> [Row] {
        if flight.fields != nil { return reported(flight) + fate() }
        let cargo: [Row] =
            switch flight.cargo {
            case .message: contents(flight.message)
            case .chunk(let part):
                chunk(part)
                    + (part.number == 0 ? contents(flight.message) : [])
            case .reply(let answer): reply(answer)
            }
        return cargo + transit(flight) + fate()
    }

    // MARK: The message

    private func heading(_ interpreter: MessageInterpreter) -> String? {
        interpreter.receiver.map {
            say(history.end == nil ? "inspect.fieldsNow" : "inspect.fieldsOnArrival", "id" => $0.id)
        }
    }

    private func contents(_ message: Message) -> [Row] {
        let interpreter = MessageInterpreter(history, message, l10n)
        let fields = MessageFieldFormatter(l10n)
        var rows = [Row.heading(heading(interpreter) ?? say("inspect.whatItSays"))]
        let used = MessageField.used(by: message)
        rows += used.map { field in
            Row(
                name: fields.name(field, in: message.kind), value: fields.value(field, of: message),
                text: withSource(interpreter.meaning(of: field), interpreter.rule(of: field)))
        }
        let unused = MessageField.allCases.filter { !used.contains($0) }
        if !unused.isEmpty {
            let names = unused.map { fields.name($0, in: message.kind) }.joined(separator: ", ")
            rows.append(.note(say("inspect.notUsedByThis", "separator" => names)))
        }
        guard !message.entries.isEmpty else { return rows }
        rows.append(.heading(say("inspect.entries")))
        rows += message.entries.map { entry in
            Row(
                name: message.kind == .proposal ? "" : entry.position.description,
                value: CommandFormatter(l10n).full(entry.displayPayload),
                text: interpreter.meaning(of: entry))
        }
        return rows
    }

    /// A message of an observed cluster. Its fields are explained only if all of them are known.
    private func reported(_ flight: Flight) -> [Row] {
        let message = flight.message
        let interpreter = MessageInterpreter(history, message, l10n)
        let fields = MessageFieldFormatter(l10n).known(of: flight).map { field, name, value in
            // In a rejection, each implementation has its own use for the index.
            let isClear = flight.completeMessage != nil && !(field == .index && message.reject)
            let meaning = withSource(interpreter.meaning(of: field), interpreter.rule(of: field))
            return Row.field(name, value, isClear ? meaning : "")
        }
        let entries = message.entries.map { entry in
            Row.field("\(entry.position)", CommandFormatter(l10n).full(entry.payload), "")
        }
        let sent = say("inspect.atStep", "number" => history.sentStep)
        let title = flight.completeMessage == nil ? nil : heading(interpreter)
        return [.heading(title ?? say("seen.fields"))] + fields
            + (entries.isEmpty ? [] : [.heading(say("live.entries"))] + entries)
            + [
                .heading(say("inspect.onTheWay")),
                .field(say("inspect.sent"), l10n.time(history.sentAt), sent),
            ]
    }

    private func chunk(_ chunk: SnapshotChunk) -> [Row] {
        [
            .heading(say("inspect.thePieceOfThe")),
            .field(say("inspect.transfer"), "s\(chunk.transfer)", say("inspect.theSnapshotOnIts")),
            .field(
                say("inspect.chunk"),
                say("inspect.of", count: chunk.count, "number" => chunk.number + 1),
                chunk.number == 0
                    ? say("inspect.theFirstOneIt") : say("inspect.pieceOfTheState")),
            .field(
                say("inspect.bytes"), l10n.size(chunk.bytes.count),
                say("inspect.ofTheStateHeader")),
            .field(
                say("inspect.done"), "\(chunk.number + 1 == chunk.count)",
                say("inspect.isLastChunk")),
            .field(
                say("inspect.checksum"), chunk.checksum.hexadecimal,
                say("inspect.crcOfTheseBytes")),
            .field(
                say("inspect.file"), chunk.fileChecksum.hexadecimal, say("inspect.crcOfTheWhole")),
            .note(
                say(
                    history.world.follows(.chunksResetTimer)
                        ? "inspect.chunkResetsTimer" : "inspect.chunkKeepsTimer")),
        ]
    }

    private func reply(_ reply: ChunkReply) -> [Row] {
        [
            .heading(say("inspect.thePieceOfThe")),
            .field(say("inspect.transfer"), "s\(reply.transfer)", say("inspect.theSnapshotOnIts")),
            .field(
                say("inspect.firstMissing"), "\(reply.firstMissing + 1)",
                say("inspect.theSenderGoesOn")),
            .field(
                say("inspect.gap"), reply.hasGap ? say("inspect.yes") : say("inspect.no"),
                say("inspect.whetherLaterOnesAre")),
            .field(
                say("inspect.done"), reply.isDone ? say("inspect.yes") : say("inspect.no"),
                say("inspect.whetherTheWholeFile")),
        ]
    }

    // MARK: Transit

    private func transit(_ flight: Flight) -> [Row] {
        let message = flight.message
        let link = history.world.network[message.from, message.to]
        var rows = [
            Row.heading(say("inspect.onTheWay")),
            .field(
                say("inspect.sent"), l10n.time(history.sentAt),
                say("inspect.atStep", "number" => history.sentStep)),
        ]
        if history.end == nil, history.world.pace == .auto {
            let progress = FlightProgress(flight, at: history.world.now)
            let due = flight.sentAt + Duration(microseconds: progress.total)
            rows.append(.field(say("inspect.due"), l10n.time(due), timeLeft(progress, of: flight)))
        }
        rows.append(
            .field(
                say("inspect.link"), say("inspect.to2", "from" => message.from, "to" => message.to),
                LinkFormatter(l10n).state(link, history.world.options)))
        rows.append(
            .field(
                say("inspect.size"), l10n.size(flight.size),
                say("inspect.onTheWireWith", "header" => Flight.header)))
        if let original = flight.original {
            rows.append(
                .field(say("inspect.copyOf"), "m\(original)", say("inspect.theSameMessageOnce")))
        }
        return rows
    }

    // MARK: Its fate

    func fate() -> [Row] {
        var rows = [Row.heading(say("inspect.whatBecameOfIt"))]
        // In a log, the effects of a message are on later lines.
        let isLog = history.world.source == .log
        rows += history.inputs.map { entry in
            Row(
                name: say("inspect.step", "number" => entry.step),
                value: l10n.time(entry.time),
                text: intervention(entry.input), style: .messageDelayed)
        }
        guard let end = history.end else {
            rows.append(.note(say(isLog ? "seen.notArrived" : "inspect.itIsOnIts")))
            return rows
        }
        let isLost = end.event.node == .none
        rows.append(
            Row(
                name: say("inspect.step", "number" => end.step), value: l10n.time(end.time),
                text: EventNarrator(l10n).sentence(end.event),
                style: isLost ? .messageLost : .messageReplyOK))
        let isNews = end.consequences.contains { consequence($0) != nil }
        if !isLost, !isNews, !isLog { rows.append(.note(say("inspect.nothingCameOfIt"))) }
        var shown = end.step
        for event in end.consequences
        where !end.consequences.contains(where: { $0.kind.restates(event.kind) }) {
            guard let text = consequence(event) else { continue }
            let isSame = event.step == shown
            shown = event.step
            rows.append(
                Row(
                    name: isSame ? "" : say("inspect.step", "number" => event.step),
                    value: isSame ? "" : l10n.time(event.time), text: text,
                    style: event.kind.isFact ? .menu : .textDim))
        }
        return rows
    }

    /// A sentence followed by the source of its rule, in parentheses.
    private func withSource(_ sentence: String, _ rule: Rule?) -> String {
        rule.map { "\(sentence) (\(RuleFormatter(l10n).source($0)))" } ?? sentence
    }

    private func timeLeft(_ progress: FlightProgress, of flight: Flight) -> String {
        if flight.isHeld { return say("inspect.itIsHeldBack") }
        if flight.isWaiting { return say("inspect.itWaitsAtA") }
        if flight.isBehind { return say("inspect.itWaitsForAnother") }
        return say("inspect.leftOf", "left" => l10n.milliseconds(progress.left)) + " "
            + l10n.milliseconds(Duration(microseconds: progress.total))
    }

    /// Describes what the user did to a message.
    private func intervention(_ input: Input) -> String {
        switch input {
        case .message(_, .deliver): say("inspect.aPersonDeliversIt")
        case .message(_, .drop): say("inspect.aPersonDropsIt")
        case .message(_, .duplicate): say("inspect.aPersonDoublesIt")
        case .message(_, .delay(let span)):
            say("inspect.aPersonDelaysIt", "span" => l10n.milliseconds(span))
        case .message(_, .hold): say("inspect.aPersonHoldsIt")
        case .message(_, .release): say("inspect.aPersonLetsIt")
        default: "\(input)"
        }
    }

    /// Describes an event that a delivery caused; nil for events not worth mentioning.
    private func consequence(_ event: Event) -> String? {
        switch event.kind {
        case .fact, .observed, .network(.sent), .loop(.persisted), .loop(.applied),
            .loop(.installed), .store,
            .transfer:
            EventNarrator(l10n).sentence(event)
        default: nil
        }
    }
}

extension MessageInspection {
    /// As plain text: every field, with its value and its meaning.
    package var lines: [String] {
        [title + "."]
            + rows.map { $0.name.isEmpty ? $0.text : "\($0.name): \($0.value). \($0.text)" }
    }
}
