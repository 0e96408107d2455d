import Localization
import Narrators
import RaftSim

/// Rules and timers, which pages and exports spell out as linear mode does.
extension LinearFormatter {
    /// A rule and its source, as they are read aloud.
    package func rule(_ rule: Rule) -> String {
        line(.rule, "\(punctuated(RuleFormatter(l10n).statement(rule))) \(source(rule))")
    }

    package func source(_ rule: Rule) -> String {
        let source = RuleFormatter(l10n).source(rule)
        if source.hasPrefix("§") { return say("linear.raft", "dropFirst" => source.dropFirst()) }
        if source.hasPrefix("D §") {
            return say("linear.raftDissertation", "value" => source.dropFirst(3))
        }
        return source
    }

    package func timer(_ timer: TimerReading) -> String {
        if timer.isWaiting {
            return say("manual.linearRanOut", "key" => Action.campaign.linearName)
        }
        if timer.isManual { return say("manual.timerLeft", "left" => duration(timer.left)) }
        return timer.kind == .heartbeat
            ? say("linear.toItsNextHeartbeat", "left" => duration(timer.left))
            : say("linear.toItsElectionTimeout", "left" => duration(timer.left))
    }
}
