import Localization
import Narrators
import RaftSim
import TerminalUI
import UIState

/// An exercise's first open goal, or else its last one, with its limits. A goal that doesn't count
/// yet is not shown.
struct GoalView: View, StateLocalizing {
    @Shared var state: ScreenState

    /// The room for the status before a task. It is constant, so that the task always wraps alike.
    private static let statusColumns = 13

    /// A condition shares one row with its limits. A task wraps, and has them below it.
    static func rows(_ state: ScreenState, in size: Size) -> Int {
        let width: Int = Rect(size).withinMargins.width
        let needed: [Int] = state.lessonState.goals.map { goal in
            guard let task = goal.task else { return 1 }
            let limits: String = GoalView(state: state).limits(of: goal)
            return wrap(task, width: width).count + max(1, wrap(limits, width: width).count)
        }
        return min(needed.max() ?? 0, max(1, size.height / 5))
    }

    private static func wrap(_ task: String, width: Int) -> [String] {
        TextMetrics.wrap(TextMetrics.unshaped(task), columns: max(1, width - statusColumns))
    }

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let goals = state.lessonState.goals.filter { $0.counts(in: state.history) }
        let open = goals.first { $0.result(in: state.history) == nil }
        guard let goal = open ?? goals.last else { return }
        let joined: String? =
            goal.foul(in: state.history).map(l10n.reason)
            ?? goal.result(in: state.history)?.cost(l10n)
        let outcome: String? = joined.map { l10n.typeset($0) }
        var line: StyledLine = status(of: goal, buffer.glyphs)
        guard let task = goal.task else {
            line.append(goal.text + (outcome.map { ", \($0)" } ?? ""))
            if let forbidden {
                line.append("  " + say("caption.forbidden", "commands" => forbidden), .textDim)
            }
            return line.render(in: rect, on: &buffer)
        }
        line.render(in: rect.row(0), on: &buffer)
        let lines: [StyledLine] = Self.wrap(task, width: rect.width).map { StyledLine($0) }
        let details: [String] = Self.wrap(outcome ?? limits(of: goal), width: rect.width)
        buffer.write(
            lines + details.map { StyledLine($0, .textDim) },
            in: rect.dropFirst(columns: line.width(buffer.glyphs)))
    }

    private func limits(of goal: ExerciseGoal) -> String {
        let time: String? = goal.within.map { say("caption.within", "time" => $0) }
        let banned: String? = forbidden.map { say("caption.notAllowed", "commands" => $0) }
        let parts: [String] = [time, banned].compactMap { $0 }
        return l10n.typeset(parts.joined(separator: "; "))
    }

    private func status(of goal: ExerciseGoal, _ glyphs: Glyphs) -> StyledLine {
        let (text, style): (String, StyleRole) =
            if goal.result(in: state.history) != nil {
                (say("caption.reached", "check" => glyphs.check), .invariantOK)
            } else if goal.foul(in: state.history) != nil {
                (say("caption.rejected", "cross" => glyphs.cross), .invariantBroken)
            } else if goal.isLate(in: state.history) {
                (say("caption.tooLate", "cross" => glyphs.cross), .invariantBroken)
            } else {
                (say("caption.goal"), .eventMark)
            }
        return StyledLine(" \(text) ", style, .bold)
    }

    private var forbidden: String? {
        // To a newcomer, the name of that command says nothing.
        let names: [String] = state.runner.forbidden.map {
            $0 == "break" ? say("caption.injectedBugs") : $0
        }
        let commands: String = names.joined(separator: ", ")
        return commands.isEmpty ? nil : commands
    }
}
