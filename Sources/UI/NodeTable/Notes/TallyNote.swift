import Narrators
import PictureParts
import Scenes
import TerminalUI

extension Note {
    /// A tally, such as `●●○│○○ entry 8: has 2, needs 3`. It takes two lines if it must.
    /// - Parameter namesSubject: whether it must say what it counts, as it must below the titles of
    ///   the vote table.
    init(_ tally: SceneTally, color: Ink, width: Int, namesSubject: Bool, _ scene: Scene) {
        let marks = TallyMarks(tally, color: color, scene.glyphs)
        let blank = Phrase(" ", color)
        let names: [String] = tally.subjectForms(scene.l10n)
        let named: [Phrase] = marks.forms.flatMap { form in
            names.phrases(color.bold).map { form + blank + $0 }
        }
        let verdicts: [Phrase] = tally.verdictForms(scene.l10n).phrases(marks.verdictInk)
        let whole: [Phrase] = verdicts.prefix(1).map { named[0] + Phrase(": ", color) + $0 }
        // The marks show a count by themselves, but no other verdict.
        let judged: [Phrase] =
            tally.verdict == .counting || namesSubject
            ? [] : verdicts.map { marks.forms[0] + blank + $0 }
        self.init(phrases: whole + judged + named + marks.forms, .vital)
        guard whole.fitting(width, scene.glyphs) == nil else { return }
        twoLines = (named + marks.forms, verdicts)
        needsBothLines = judged.fitting(width, scene.glyphs) == nil
    }
}
