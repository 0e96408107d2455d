import Localization
import Narrators
import RaftSim
import Visualizer

/// The goal of an exercise, as articles and live pages put it to the reader.
struct ExportedGoal {
    let condition: Condition
    private let timeLimit: Duration?
    /// The author's words, without their period; nil if the script has none.
    let task: String?

    /// - Returns: nil if the line is not a `goal`.
    init?(_ line: Narrated, of script: ExportSource) {
        guard case .goal(let condition, let timeLimit) = line.narration else { return nil }
        self.condition = condition
        self.timeLimit = timeLimit
        task = line.task(among: script.legs.compactMap(\.item))?.withoutFinalPeriod
    }

    func request(_ l10n: Localizer) -> String {
        switch (task, timeLimit) {
        case (nil, nil): l10n.say("page.task", "goal" => condition)
        case (nil, let time?): l10n.say("page.taskWithin", "goal" => condition, "time" => time)
        case (let task?, nil): l10n.say("page.wordedTask", "task" => task)
        case (let task?, let time?):
            l10n.say("page.wordedTaskWithin", "task" => task, "time" => time)
        }
    }
}
