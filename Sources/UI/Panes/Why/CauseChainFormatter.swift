import Debugger
import Localization
import Narrators
import RaftSim
import SideViews

/// Formats a chain of causes: its two ends with their reasons, and one line for each row between.
package struct CauseChainFormatter: Localizing {
    package let l10n: Localizer

    package init(l10n: Localizer) {
        self.l10n = l10n
    }

    package func lines(of chain: CauseChain) -> [String] {
        var lines: [String] = []
        for link in chain.links {
            let (event, reasons) = describe(link)
            lines.append(event)
            let isStart = link.step == nil
            // An action comes with the result of its check.
            if isStart || link.step?.check != nil { lines += reasons }
        }
        guard let end = chain.end else { return lines }
        let isEndExplained = chain.links.count == 1 || end.step?.check != nil
        return isEndExplained ? lines : lines + describe(end).reasons
    }

    /// What happened in a row, and its cause and rule.
    private func describe(_ explained: ExplainedRow) -> (event: String, reasons: [String]) {
        let format = LinearFormatter(l10n)
        let sentence: String
        var reasons: [String] = []
        if let observed = ObservedRowViewModel(explained) {
            sentence = observed.sentence
            if let rule = observed.rule { reasons.append(format.rule(rule)) }
            if let cause = observed.explanations.first { reasons.append(format.line(.why, cause)) }
        } else {
            let why = WhyViewModel(explained)
            sentence = why.sentence
            reasons += why.bugs.map { format.line(.why, RuleFormatter(l10n).injectedBug($0)) }
            reasons.append(format.line(.why, why.causeSentence))
            if let rule = why.rules.first { reasons.append(format.rule(rule)) }
        }
        let row = explained.player.story.rows[explained.number]
        let time = say("linear.step6", "step" => row.step, "time" => format.time(row.time))
        return ("\(time) \(l10n.capitalized(format.punctuated(sentence)))", reasons)
    }
}
