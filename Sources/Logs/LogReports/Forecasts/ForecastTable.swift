import Forecasts
import Localization
import Narrators
import RaftSim
import TerminalUI

/// A forecast as a table: a row for each setting, two columns for each episode, and the price (how
/// long nobody leads after a leader crashes).
package struct ForecastTable: Localizing {
    package let forecast: Forecast
    /// The title of each episode.
    let titles: [String]
    let formatter: ForecastFormatter

    package var l10n: Localizer { formatter.l10n }

    /// Columns under one title; the first cell of each says what it holds.
    private struct Group {
        var title = ""
        var columns: [[StyledLine.Span]]

        /// The column widths, including two trailing spaces each, or one for the last column.
        var widths: [Int] {
            columns.enumerated().map { index, cells in
                (cells.map { TextMetrics.width($0.text) }.max() ?? 0)
                    + (index + 1 < columns.count ? 2 : 1)
            }
        }
        var width: Int { widths.reduce(2, +) }
    }

    private var isLogged: Bool { forecast.episodes[0].logged != nil }

    /// The indexes of the episodes that get columns. The price column already shows a plain crash.
    private var shown: [Int] {
        forecast.episodes.indices.filter { forecast.episodes[$0] != .crash(in: forecast.tuning) }
    }

    /// Tables with as many episodes side by side as fit, each with the advice that follows from it.
    package func parts(width: Int) -> [(lines: [StyledLine], advice: [String])] {
        let (labels, price) = (labels, price)
        var parts: [[Int]] = [[]]
        for index in shown {
            let wider = parts[parts.count - 1] + [index]
            let needed = wider.reduce(labels.width + price.width - 2) { $0 + group($1).width }
            if needed <= width || wider.count == 1 {
                parts[parts.count - 1] = wider
            } else {
                parts.append([index])
            }
        }
        return parts.map { (lines(of: [labels] + $0.map(group) + [price]), $0.flatMap(advice)) }
    }

    func label(of row: Forecast.Row) -> String {
        row.settings.isEmpty
            ? say(isLogged ? "forecast.asItWas" : "forecast.asItIs")
            : formatter.text(of: row.settings)
    }

    private var labels: Group {
        let names = forecast.rows.map { StyledLine.Span(label(of: $0), .text, .bold) }
        return Group(columns: [head("", logged: say("forecast.inLogs")) + names])
    }

    private var price: Group {
        let cells = forecast.rows.map {
            time($0.crashOutcome, beside: forecast.rows[0].crashOutcome)
        }
        return Group(
            title: say("forecast.price"),
            columns: [head(say("forecast.nobodyLeads"), logged: "") + cells])
    }

    private func group(_ index: Int) -> Group {
        let outcomes = forecast.rows.map { $0.outcomes[index] }
        let logged = forecast.episodes[index].logged
        let observed = logged?.withoutWrites ?? 0...0
        let losses = outcomes.map { outcome in
            cell(
                formatter.leadersLost(in: outcome),
                isBetter: outcome.losesFewerLeaders(than: outcomes[0]),
                isWorse: outcomes[0].losesFewerLeaders(than: outcome))
        }
        let times = say("forecast.times", count: logged?.losses ?? 0)
        let span = formatter.durationText(from: observed.lowerBound, to: observed.upperBound)
        return Group(
            title: titles[index],
            columns: [
                head(say("forecast.leaderLost"), logged: times) + losses,
                head(say("forecast.noWrites"), logged: span)
                    + outcomes.map { time($0, beside: outcomes[0]) },
            ])
    }

    private func head(_ title: String, logged: String) -> [StyledLine.Span] {
        [StyledLine.Span(title, .textDim)] + (isLogged ? [StyledLine.Span(logged)] : [])
    }

    private func time(_ outcome: Forecast.Outcome, beside first: Forecast.Outcome)
        -> StyledLine.Span
    {
        cell(
            formatter.timeWithoutWrites(in: outcome),
            isBetter: outcome.writesSooner(than: first), isWorse: first.writesSooner(than: outcome))
    }

    private func cell(_ text: String, isBetter: Bool, isWorse: Bool) -> StyledLine.Span {
        isBetter
            ? StyledLine.Span(text, .invariantOK, .bold)
            : StyledLine.Span(text, isWorse ? .roleCandidate : .text)
    }

    private func lines(of groups: [Group]) -> [StyledLine] {
        let titles = groups.map { ForecastFormatter.wrap($0.title, columns: $0.width - 3) }
        let height = titles.map(\.count).max() ?? 0
        var lines = [StyledLine](
            repeating: StyledLine("  "), count: height + groups[0].columns[0].count)
        for (number, (group, title)) in zip(groups, titles).enumerated() {
            // A vertical bar keeps two groups' titles from being read as one sentence.
            for row in lines.indices where number > 0 {
                lines[row].append(number > 1 ? "| " : " ", .textDim)
            }
            let padded = [String](repeating: "", count: height - title.count) + title
            for (row, text) in padded.enumerated() {
                lines[row].append(TextMetrics.pad(text, columns: group.width - 2), .text, .bold)
            }
            for (column, width) in zip(group.columns, group.widths) {
                for (row, cell) in column.enumerated() {
                    lines[height + row]
                        .append(
                            TextMetrics.pad(cell.text, columns: width), cell.style, cell.modifiers)
                }
            }
        }
        return lines.map { line in
            var spans = line.spans
            while spans.last?.text.allSatisfy(\.isWhitespace) == true { spans.removeLast() }
            while spans.last?.text.last == " " { spans[spans.count - 1].text.removeLast() }
            return StyledLine(spans)
        }
    }

    // MARK: Advice

    /// Which settings help in an episode, and what they cost.
    func advice(on index: Int) -> [String] { remedies(for: index) + caveats(on: index) }

    private func caveats(on index: Int) -> [String] {
        let first = forecast.rows[0].outcomes[index]
        guard let observed = forecast.episodes[index].logged?.withoutWrites,
            !observed.overlaps(first.shortest - 0.2...first.longest + 0.2)
        else { return [] }
        let time = formatter.durationText(from: observed.lowerBound, to: observed.upperBound)
        return [say("forecast.outside", "time" => time)]
    }

    /// The logs may show an outcome that is rare in the simulation. PreVote costs nothing, so it
    /// is then recommended if no run with it is as bad.
    private func preventsLeaderLoss(_ row: Forecast.Row, in index: Int) -> Bool {
        let (old, new) = (forecast.rows[0].outcomes[index], row.outcomes[index])
        let observed = forecast.episodes[index].logged?.losses ?? 0
        return new.losesFewerLeaders(than: old)
            || observed > 1 && old.losses.contains { $0 >= observed }
                && new.losses.allSatisfy { $0 < observed }
                && row.settings.contains(.preVote(true))
    }

    private func remedies(for index: Int) -> [String] {
        let (first, what) = (
            forecast.rows[0].outcomes[index], formatter.text(of: forecast.episodes[index])
        )
        guard forecast.rows.count > 1 else { return [] }
        guard first.longest > 0 else { return [say("forecast.advice.harmless", "what" => what)] }
        let helpful = forecast.rows.filter {
            preventsLeaderLoss($0, in: index) || $0.outcomes[index].writesSooner(than: first)
        }
        // If two timeouts have the same effect, the longer one only costs more.
        let best = helpful.filter { row in
            !helpful.contains {
                $0.outcomes[index] == row.outcomes[index]
                    && $0.crashOutcome.median < row.crashOutcome.median
                    || $0.outcomes[index].losses == row.outcomes[index].losses
                        && $0.crashOutcome.writesSooner(than: row.crashOutcome)
                        && !row.outcomes[index].writesSooner(than: $0.outcomes[index])
            }
        }
        guard !best.isEmpty else { return [say("forecast.advice.none", "what" => what)] }
        return best.sorted { $0.outcomes[index].median < $1.outcomes[index].median }.map { row in
            let flags = row.settings.compactMap(\.flag)
            let setting =
                label(of: row) + (flags.isEmpty ? "" : " (\(flags.joined(separator: " ")))")
            let isTrade = row.outcomes[index].median > first.median + 0.2
            let isStillLost = 2 * row.outcomes[index].runsWithLoss > forecast.runs
            let lead = say(
                isStillLost
                    ? "forecast.advice.stillLost"
                    : isTrade ? "forecast.advice.trade" : "forecast.advice.helps",
                "what" => what, "setting" => setting)
            let last = isTrade && !isStillLost ? [say("forecast.advice.onlyIf")] : []
            return ([lead] + effects(of: row, on: index) + last).joined(separator: " ")
        }
    }

    private func effects(of row: Forecast.Row, on index: Int) -> [String] {
        let base = forecast.rows[0]
        let (old, new) = (base.outcomes[index], row.outcomes[index])
        let (before, after) = (
            formatter.durationText(old.median), formatter.durationText(new.median)
        )
        var effects: [String] = []
        if preventsLeaderLoss(row, in: index) {
            effects.append(
                say(new.runsWithLoss == 0 ? "forecast.advice.stays" : "forecast.advice.lostLess"))
        }
        if new.longest == 0 {
            effects.append(say("forecast.advice.goOn"))
        } else if new.writesSooner(than: old) {
            effects.append(say("forecast.advice.sooner", "new" => after, "old" => before))
        } else if new.median > old.median + 0.2 {
            effects.append(say("forecast.advice.later", "new" => after, "old" => before))
        } else {
            effects.append(say("forecast.advice.still", "new" => after))
        }
        if row.crashOutcome.median > 1.2 * base.crashOutcome.median {
            let times = [row, base].map { formatter.durationText($0.crashOutcome.median) }
            effects.append(say("forecast.advice.price", "new" => times[0], "old" => times[1]))
        }
        let tuning = forecast.episodes[index].tuning
        if tuning.with(row.settings).voters > tuning.with(base.settings).voters {
            effects.append(say("forecast.advice.voters"))
        }
        return effects
    }

    // MARK: JSON

    /// Writes the measurements of every run; an infinite time is null.
    func write(to json: inout JSONText) {
        func add(_ outcome: Forecast.Outcome, to json: inout JSONText) {
            json.array("leadersLost", of: outcome.losses) { $0.value($1) }
            json.array("secondsWithoutWrites", of: outcome.withoutWrites) {
                $0.value(raw: $1.isFinite ? $1.fixed(2) : "null")
            }
        }
        json.field("runs", forecast.runs)
        json.array("episodes", of: titles) { $0.value($1) }
        json.objects("rows", of: forecast.rows) { json, row in
            json.field("setting", label(of: row))
            json.objects("outcomes", of: row.outcomes) { add($1, to: &$0) }
            json.object("price") { add(row.crashOutcome, to: &$0) }
        }
    }
}
