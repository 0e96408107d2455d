import Narrators
import RaftSim
import Scenes
import TerminalUI

/// One wire between a hub and a node, with the messages on it. Requests travel left, and replies
/// right. What the hub knows about the node rests at the hub's end.
///
/// It is drawn in three passes, so that the nodes' notes come before its captions.
struct Wire {
    let route: Route
    private let hub: Hub
    private let hubColor: Ink
    private let scene: Scene
    private let ballot: BallotCell?
    /// Once the election is won, a missing vote gives way to the leader's messages.
    private var isBallotOldNews = false
    /// Where messages travel.
    private var track: Range<Int>
    /// The tokens that have no place yet, the most important first.
    private var waiting: [Token]
    private var placed: [(token: Token, columns: Range<Int>, y: Int, words: String)] = []
    private var restingLabel = ""

    /// What rests on a wire leaves this much of it to a message.
    private static let leastTrack = 18
    /// The width of the legs in a cluster of five.
    private static let usualLegs = 3
    /// The blanks on each side of a passing reply.
    private static let replyGap = 2

    private var y: Int { route.band.wire }
    private var peer: SceneNode { scene[route.peer] }

    init(_ route: Route, of view: HubView, messages: [SceneMessage], _ scene: Scene) {
        self.route = route
        self.scene = scene
        hub = view.hub
        hubColor = view.color
        track = route.columns
        let ballot: BallotCell? = hub.campaign.flatMap { BallotCell(of: route.peer, in: $0, scene) }
        self.ballot = ballot
        waiting = Token.bundles(of: messages, in: scene).map { token in
            var token: Token = token
            let isFromRole: Bool = [.roleLeader, .roleCandidate].contains(token.packet.style)
            if isFromRole { token.packet.style = view.fill.style }
            if token.packet.isOutbound, token.messages[0].flight.message.kind == .append {
                let question: [String] = scene[route.peer].check?.question ?? []
                let isInRemarks: Bool = scene[route.peer].remarks.joined().contains(
                    where: question.contains)
                token.packet.details = isInRemarks ? [] : question
            }
            return ballot?.describing(token) ?? token
        }
        let lost: LostMessage? = scene.messages?.lost.first {
            [$0.from, $0.to] == ($0.isOutbound ? [hub.node, route.peer] : [route.peer, hub.node])
        }
        if let lost, let packet = scene.messages?.packet(of: lost), hub.hasWires {
            waiting.append(Token(messages: [], packet: packet, isSelected: false))
        }
        isBallotOldNews =
            hub.campaign?.campaign.outcome == .won && ballot?.isLost == true && !waiting.isEmpty
    }

    private var cut: SceneMessages.Cut? {
        hub.isActive ? scene.messages?.cut(from: hub.node, to: route.peer) : nil
    }

    // MARK: The line

    mutating func drawLine(on canvas: inout Canvas) {
        guard hub.hasWires else { return }
        let glyphs: Glyphs = canvas.glyphs
        if !hub.startsAtLogs, hub.columns.count > Self.leastTrack + Self.usualLegs {
            let name: String = canvas.fitting([" \(scene.l10n.name(route.peer)) "], track.count / 3)
            track = span(canvas.put(name, track.lowerBound, y, .line), track.upperBound)
        } else if !hub.startsAtLogs {
            track = track.dropFirst()
        }
        let isBroken: Bool = !peer.status.isUp || cut != nil
        let isLeaders: Bool = hubColor.style == .roleLeader
        let ink: Ink =
            isLeaders && !isBroken && canvas.hasTints ? Ink(.roleLeader, .deep).edge : .line
        canvas.fillBehind(isBroken ? glyphs.dashedLine : glyphs.wire, track, y, ink)
        drawLeg(isBroken && !route.isLegShared ? glyphs.dashedLane : glyphs.lane, ink, on: &canvas)
    }

    private func drawLeg(_ line: Character, _ ink: Ink, on canvas: inout Canvas) {
        let (glyphs, x) = (canvas.glyphs, track.upperBound)
        for row in route.leg {
            // A nearer wire has drawn its part of a shared leg, and has joined it.
            guard canvas.claim(x..<x + 1, row) || !route.isLegShared else { continue }
            canvas.put(line, at: x, row, ink)
        }
        let joins: Bool = route.isLegShared && !route.isOutermost
        let corner: Character =
            joins ? glyphs.junction : route.isDown ? glyphs.turnUp : glyphs.turnDown
        canvas.put(corner, at: x, y, ink)
        canvas.claim(x..<x + 1, y)
    }

    // MARK: What is on the line

    /// - Parameter copies: the entry that the leader counts, and whose copies it has counted.
    mutating func drawRiders(copies: (index: LogIndex, nodes: NodeSet)?, on canvas: inout Canvas) {
        guard hub.hasWires else {
            ballot?.draw(in: hub.columns, route.band, on: &canvas)
            return
        }
        drawResting(copies: copies, on: &canvas)
        // A reply passes beside the wire while a request is on it.
        let hasRequest: Bool = waiting.contains { $0.packet.isOutbound && $0.packet.state != .lost }
        let canPass: Bool = !route.band.rowsBesideWire.isEmpty
        let tokens: [Token] = waiting
        waiting = []
        for token in tokens {
            let passes: Bool = canPass && hasRequest && !token.packet.isOutbound
            if passes || isOvershadowed(token) || !ride(token, on: &canvas) {
                waiting.append(token)
            }
        }
        if let cut {
            // While messages pass in the other direction, the label stays out of their way.
            let isOnWire: Bool = cut.isMutual || placed.isEmpty && !scene.isMoving
            let rows: [Int] =
                isOnWire ? [y] + route.band.rowsBesideWire : route.band.rowsBesideWire + [y]
            canvas.place(
                cut.labels, in: track, rows: rows, near: Canvas.leftEnd, Ink(.linkCut, .bold))
        }
        // The reason for a refusal comes before any note.
        let told: [String] = placed.map(\.words) + [restingLabel]
        if !isBallotOldNews, let reason = ballot?.reason(unlessIn: told) {
            canvas.place(
                reason, in: track, rows: route.band.rowsBesideWire, near: Canvas.rightEnd, .soft)
        }
    }

    /// Beside a message that stands out, a routine one in the same direction has only its
    /// arrowhead. A page's caption may be about either.
    private func isOvershadowed(_ token: Token) -> Bool {
        let isRoutine: Bool = !token.standsOut && !token.isSelected && token.packet.state != .lost
        return isRoutine && !scene.isFocused
            && placed.contains {
                $0.token.standsOut && $0.token.packet.isOutbound == token.packet.isOutbound
            }
    }

    private mutating func drawResting(
        copies: (index: LogIndex, nodes: NodeSet)?, on canvas: inout Canvas
    ) {
        var forms: [String] = []
        var ink: Ink = hubColor
        let box: Character = canvas.glyphs.boxFull
        if let ballot {
            guard !ballot.isInFlight, !isBallotOldNews else { return }
            forms = ballot.labels(canvas.glyphs)
            ink = ballot.ink
        } else if let copies, copies.nodes.contains(route.peer) {
            // The leader may count a copy that is gone, or that the node's output doesn't show.
            let isHeld: Bool = peer.log.last >= copies.index
            forms = scene.forms(isHeld ? "wire.holds" : "wire.counted", ["index": copies.index]).map
            { "\(box) \($0)" }
            forms.append("\(box)")
        }
        let room: Int = waiting.isEmpty ? track.count : max(3, track.count - Self.leastTrack)
        restingLabel = canvas.fitting(forms.flatMap { [" \($0) ", $0] }, min(room, track.count))
        let columns: Range<Int> = track.suffix(canvas.width(restingLabel))
        guard !restingLabel.isEmpty, canvas.isFree(columns, y) else { return }
        canvas.put(restingLabel, columns.lowerBound, y, ink)
        if restingLabel.contains(box) {
            canvas.marks.symbols.insert(ballot == nil ? .countedCopy : .counted)
        }
    }

    /// Puts a token on the wire, and lights the way that it has come.
    private mutating func ride(_ token: Token, on canvas: inout Canvas) -> Bool {
        let labels: [String] = token.labels(hasCaption: !route.band.rowsBesideWire.isEmpty)
        let free: Range<Int> = track.dropLast(canvas.width(restingLabel))
        guard
            let (columns, label) = token.draw(
                labels, in: free, y, isFilled: route.band.base != nil, on: &canvas)
        else { return false }
        let isFirst: Bool = placed.isEmpty
        placed.append((token, columns, y, label))
        guard isFirst, token.packet.state != .lost else { return true }
        let glyphs: Glyphs = canvas.glyphs
        let line: Character = token.standsOut && glyphs == .unicode ? glyphs.heavyLine : glyphs.wire
        if token.packet.isOutbound {
            canvas.fillBehind(line, span(columns.upperBound, track.upperBound), y, token.color)
            if !route.isLegShared { drawLeg(glyphs.lane, token.color, on: &canvas) }
        } else if token.standsOut {
            canvas.fillBehind(line, span(track.lowerBound, columns.lowerBound), y, token.color)
            drawArrival(of: token, on: &canvas)
        }
        return true
    }

    /// An arrowhead at the port shows where a reply is going.
    private func drawArrival(of token: Token, on canvas: inout Canvas) {
        guard !route.isLegShared, let row = route.isDown ? route.leg.first : route.leg.last else {
            return
        }
        let arrow: Character = route.isDown ? canvas.glyphs.arrowUp : canvas.glyphs.arrowDown
        canvas.put(arrow, at: track.upperBound, row, token.color)
    }

    // MARK: What is beside the line

    /// Draws the passing replies, the captions, and the messages that have only an arrowhead.
    /// - Returns: the numbers of the messages that are neither drawn nor counted.
    mutating func drawRest(on canvas: inout Canvas) -> [Int] {
        // A reply that matters comes before the captions, and a routine one after them.
        squeezeWaiting(where: \.standsOut, on: &canvas)
        for index in placed.indices where placed[index].y == y {
            let (token, columns, _, label) = placed[index]
            placed[index].words +=
                drawCaption(of: token, at: columns, label: label, on: &canvas) ?? ""
        }
        squeezeWaiting(where: { _ in true }, on: &canvas)

        var missing: [Int] = []
        for (token, _, _, words) in placed {
            let hidden: [Int] = drawArrowheads(of: token.messages.dropFirst(), token, on: &canvas)
            let isCounted: Bool = token.names.contains(where: words.containsSubstring)
            if isCounted { canvas.marks.countedMessages += hidden } else { missing += hidden }
        }
        for token in waiting {
            missing += drawArrowheads(of: token.messages[...], token, on: &canvas)
        }
        let rows: [Int] = route.band.rowsBesideWire
        if canvas.drawCount(of: missing, in: track, rows: [y] + rows, scene.l10n) { missing = [] }
        if let ballot, hub.hasWires, !isBallotOldNews {
            canvas.place(ballot.details, in: track, rows: rows, near: Canvas.rightEnd, .dim)
        }
        return missing
    }

    /// - Returns: the numbers of the messages that have found no room.
    private func drawArrowheads(
        of messages: ArraySlice<SceneMessage>, _ token: Token, on canvas: inout Canvas
    ) -> [Int] {
        var missing: [Int] = []
        for message in messages {
            let isDrawn: Bool = token.drawArrowhead(of: message, in: track, y, on: &canvas)
            if !isDrawn { missing.append(message.flight.number) }
        }
        return missing
    }

    /// Gives some of the waiting tokens a place beside the wire, or else on it.
    private mutating func squeezeWaiting(where isDue: (Token) -> Bool, on canvas: inout Canvas) {
        let tokens: [Token] = waiting
        waiting = []
        for token in tokens {
            let isPlaced: Bool =
                isDue(token) && !isOvershadowed(token) && squeeze(token, on: &canvas)
            if !isPlaced { waiting.append(token) }
        }
    }

    private mutating func squeeze(_ token: Token, on canvas: inout Canvas) -> Bool {
        pass(token, on: &canvas) || (token.standsOut || placed.isEmpty) && ride(token, on: &canvas)
    }

    private mutating func pass(_ token: Token, on canvas: inout Canvas) -> Bool {
        guard !token.packet.isOutbound else { return false }
        for row in route.band.rowsBesideWire {
            guard
                let (columns, label) = token.draw(
                    token.labels(hasCaption: true), in: track, row, isFilled: false, on: &canvas)
            else { continue }
            placed.append((token, columns, row, label))
            // Next to the reply, the request's caption would be read as the reply's name.
            let (start, end) = (columns.lowerBound, columns.upperBound)
            canvas.claim((start - Self.replyGap..<end + Self.replyGap).clamped(to: track), row)
            if token.standsOut { drawArrival(of: token, on: &canvas) }
            return true
        }
        return false
    }

    /// Writes what a token's label leaves out: its name, and the fields that decide its fate.
    private func drawCaption(
        of token: Token, at columns: Range<Int>, label: String, on canvas: inout Canvas
    ) -> String? {
        let isNamed: Bool = token.packet.names.contains { label.hasPrefix($0) }
        let details: [String] = token.packet.details
        let names: [String] = isNamed ? [] : token.tellingNames
        let both: [String] = names.prefix(1).flatMap { name in details.map { "\(name): \($0)" } }
        let wordings: [String] = Array(both.prefix(1)) + details + names
        return canvas.place(
            wordings, in: track, rows: route.band.rowsBesideWire,
            near: columns.lowerBound + (token.packet.isOutbound ? 1 : 0),
            details.isEmpty ? .dim : .soft)
    }
}

extension Canvas {
    /// Writes how many messages have found no room.
    /// - Returns: false if that has found none either.
    mutating func drawCount(
        of numbers: [Int], in columns: Range<Int>, rows: [Int], _ l10n: Localizer
    )
        -> Bool
    {
        guard !numbers.isEmpty else { return true }
        let forms: [String] = l10n.forms("wire.more", count: numbers.count).suffix(1)
        guard place(forms, in: columns, rows: rows, near: Canvas.rightEnd, Ink.text.bold) != nil
        else {
            return false
        }
        marks.symbols.insert(.moreMessages)
        marks.countedMessages += numbers
        return true
    }
}
