import Localization
import Narrators
import PictureParts
import RaftSim
import Scenes
import TerminalUI

/// The votes as a table: a row for each voter, and a column for each candidate. A candidate's own
/// cell has its tally.
struct VoteTable: Localizing {
    struct Column {
        let campaign: Campaign
        /// Without the blank before the next one.
        let columns: Range<Int>
    }

    let columns: [Column]
    private let scene: Scene

    /// These widths include the blank between two columns. The least has room for `1/5` or `down`,
    /// the usual for `voted n3`, and the roomy one for `can't win`.
    private static let narrowestPitch = 5
    static let usualPitch = 9
    static let roomyPitch = 12
    private static let mostPitch = 20
    /// A page's caption may be about the comparison of two logs, which is long.
    private static let mostPitchOnPage = 26

    /// An illegal vote is as red as its voter's card.
    private static let illegalGround = Ink(.logConflict, .bright)

    var l10n: Localizer { scene.l10n }
    /// The screen column after it.
    var end: Int? { columns.last?.columns.upperBound }

    /// Every column has room for its tally, which is longer in joint consensus.
    static func leastPitch(of campaigns: [Campaign], in scene: Scene) -> Int {
        campaigns.reduce(narrowestPitch) { pitch, campaign in
            let marks = TallyMarks(scene.tally(of: campaign), color: .text, scene.glyphs)
            let narrowest: Int = marks.forms.map { $0.width(scene.glyphs) }.min() ?? 0
            return max(pitch, narrowest + 1)
        }
    }

    static func mostWidth(of count: Int, in scene: Scene) -> Int {
        count * (scene.isFocused ? mostPitchOnPage : mostPitch)
    }

    init(_ campaigns: [Campaign], in room: Range<Int>, _ scene: Scene) {
        self.scene = scene
        let chosen: [Campaign] = Self.choose(among: campaigns, width: room.count + 1, scene)
        let width: Int = min(room.count + 1, Self.mostWidth(of: chosen.count, in: scene))
        let pitch: Int = width / max(1, chosen.count)
        columns = chosen.enumerated().map { position, campaign in
            let x: Int = room.lowerBound + position * pitch
            return Column(campaign: campaign, columns: span(x, x + pitch - 1))
        }
    }

    /// The campaign that the user or the headline points at comes first, then the live ones, and
    /// then those nearest to it. Only live ones make the columns narrower than usual.
    private static func choose(among all: [Campaign], width: Int, _ scene: Scene) -> [Campaign] {
        let wanted: Int? = scene.cursor.ballot?.campaign ?? scene.ballots?.subject
        let anchor: Int = all.firstIndex { $0.id == wanted } ?? 0
        func urgency(_ position: Int) -> (Int, Int, Int) {
            let campaign: Campaign = all[position]
            let isLive: Bool = campaign.outcome == .running
            return (campaign.id == wanted ? 1 : 0, isLive ? 1 : 0, -abs(position - anchor))
        }
        let needed: Int = all.count { $0.outcome == .running || $0.id == wanted }
        let least: Int = leastPitch(of: all, in: scene)
        let count: Int = max(width / max(least, usualPitch), min(needed, width / least))
        let kept: [Int] = all.indices.sorted { urgency($0) > urgency($1) }
        return kept.prefix(count).sorted().map { all[$0] }
    }

    func hasColumn(of candidate: NodeID) -> Bool {
        columns.contains { $0.campaign.candidate == candidate }
    }

    func hasLiveColumn(of candidate: NodeID) -> Bool {
        columns.contains { $0.campaign.candidate == candidate && $0.campaign.outcome == .running }
    }

    // MARK: Drawing

    /// - Parameter voters: the nodes whose rows it has, each with its band.
    func draw(for voters: [(id: NodeID, band: Band)], on canvas: inout Canvas) {
        for column in columns {
            let format: BallotFormatter = scene.formatter(of: column.campaign)
            for (voter, band) in voters {
                let isOwn: Bool = voter == column.campaign.candidate
                let plate: StyleRole = isOwn ? .roleFollower : .border
                let isIllegal: Bool = scene.evidence?.includes(voter, in: column.campaign) == true
                let ground: Ink = isIllegal ? Self.illegalGround : Ink(plate, .pale)
                let slab = Slab(columns: column.columns, band: band, ink: ground)
                slab.drawBody(on: &canvas)
                if canvas.glyphs == .unicode { slab.drawBase(on: &canvas) }
                var lines: [Phrase] =
                    isOwn
                    ? tallyLines(of: column, isTall: band.isTall)
                    : ballotLines(of: voter, in: column, format, isTall: band.isTall)
                if isIllegal { lines = illegal(lines, width: column.columns.count) }
                let top: Int = band.isTall ? band.wire - 1 : band.wire
                for (offset, line) in lines.enumerated() {
                    canvas.center(line, in: column.columns, top + offset)
                }
                let area = Rect(
                    x: column.columns.lowerBound, y: band.text.lowerBound,
                    width: column.columns.count, height: band.text.count)
                if !isIllegal { canvas.overlay(area, style: plate) }
            }
        }
        if !columns.isEmpty { canvas.marks.symbols.formUnion([.acknowledged, .counted]) }
    }

    func drawTitles(atRow y: Int, on canvas: inout Canvas) {
        let terms = Set(columns.map { $0.campaign.term })
        for column in columns {
            let campaign: Campaign = column.campaign
            let isSelected: Bool = scene.cursor.ballot?.campaign == campaign.id
            let ink: Ink = isSelected ? .cursor : color(of: campaign).bold
            let forms: [String] = titles(of: campaign, namesTerm: terms.count > 1)
            let name: String = TextMetrics.truncated(
                l10n.name(campaign.candidate), columns: column.columns.count, glyphs: scene.glyphs)
            let title: String = forms.fitting(column.columns.count, scene.glyphs) ?? name
            canvas.center(Phrase(title, ink), in: column.columns, y)
        }
    }

    /// Sums up the answers of the nodes that have no row.
    func drawSums(of hidden: [NodeID], atRow y: Int, on canvas: inout Canvas) {
        for column in columns {
            let answers: [Ballot.Answer?] = hidden.map { column.campaign[$0].answer }
            let refusals: Int = answers.count { if case .no = $0 { true } else { false } }
            let sums: [String] = forms(
                "ballot.hidden", "yes" => answers.count { $0 == .yes }, "no" => refusals)
            guard let text = sums.fitting(column.columns.count, scene.glyphs) else { continue }
            canvas.putApart(text, column.columns.lowerBound, y, .dim)
        }
    }

    // MARK: Words

    private func color(of campaign: Campaign) -> Ink {
        if isReceded(campaign) { return .gray }
        let isPast: Bool = campaign.outcome == .ended && !scene.isNamed(campaign.candidate)
        return isPast ? .dim : Ink(campaign.style)
    }

    /// Whether the page is about another column's candidate.
    private func isReceded(_ campaign: Campaign) -> Bool {
        !scene.isNamed(campaign.candidate)
            && columns.contains { scene.isNamed($0.campaign.candidate) }
    }

    private func titles(of campaign: Campaign, namesTerm: Bool) -> [String] {
        let node: NodeID = campaign.candidate
        let terms: String = campaign.terms.text(scene.glyphs)
        if campaign.isPreVote {
            return forms("ballot.preVotesFor", "node" => node, "term" => terms)
        }
        // The card shows only the term that its node is in now.
        let isPast: Bool = scene[node].status.term != campaign.term || campaign.rounds > 1
        guard namesTerm || isPast else { return forms("ballot.votesFor", "node" => node) }
        return forms("ballot.votesForInTerm", "node" => node, "term" => terms)
    }

    private func tallyLines(of column: Column, isTall: Bool) -> [Phrase] {
        let tally: SceneTally = scene.tally(of: column.campaign)
        let marks = TallyMarks(
            tally, color: color(of: column.campaign),
            isSubject: scene.isNamed(column.campaign.candidate), scene.glyphs)
        let verdictInk: Ink = isReceded(column.campaign) ? .dim : marks.verdictInk
        let verdicts: [Phrase] = tally.verdictForms(l10n).phrases(verdictInk)
        let room: Int = column.columns.count
        var upper: [Phrase] = marks.forms
        if !isTall {
            // The marks show a count by themselves, but no other verdict.
            let starts: [Phrase] = tally.verdict == .counting ? [upper[0]] : upper
            let blank = Phrase(" ", .text)
            upper = starts.flatMap { start in verdicts.map { start + blank + $0 } } + upper
        }
        let lines: [[Phrase]] = isTall ? [upper, verdicts] : [upper]
        return lines.map { $0.fitting(room, scene.glyphs) ?? Phrase() }
    }

    private func ballotLines(
        of voter: NodeID, in column: Column, _ format: BallotFormatter, isTall: Bool
    ) -> [Phrase] {
        let ballot: SceneBallot = scene.ballot(of: voter, in: column.campaign, format)
        let ink: Ink = ink(of: ballot.state, in: column.campaign)
        let room: Int = column.columns.count
        let glyphs: Glyphs = scene.glyphs
        for wording in ballot.wordings where isTall {
            guard let answer = wording.answer.fitting(room, glyphs),
                let detail = wording.detail.fitting(room, glyphs)
            else { continue }
            return [Phrase(answer, ink), Phrase(detail, ink == .dim ? .dim : .soft)]
        }
        return [Phrase(TextMetrics.fitting(ballot.summary, columns: room, glyphs: glyphs), ink)]
    }

    /// Without color, the mark tells it from a legal one, as on a card.
    private func illegal(_ lines: [Phrase], width: Int) -> [Phrase] {
        let answer: String = TextMetrics.fitting(
            forms("ballot.illegal"), columns: width, glyphs: scene.glyphs)
        let details: [String] = lines.dropFirst().map { $0.parts.map { $0.text }.joined() }
        return [Phrase(answer, Self.illegalGround.bold)]
            + details.map { Phrase($0, Self.illegalGround) }
    }

    private func ink(of state: SceneBallot.State, in campaign: Campaign) -> Ink {
        if isReceded(campaign) { return .dim }
        return switch state {
        case .counted, .granted: color(of: campaign).bold
        case .refused, .ignored: Ink(.messageReplyNo, .bold)
        case .asked: .soft
        case .lost, .silent: .dim
        }
    }
}
