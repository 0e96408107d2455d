import Narrators

extension Localizer {
    /// The names of the commit and applied index. TinyKV's are fields, and are never translated.
    package var indexNames: (commit: String, applied: String) {
        wording == .tinykv ? ("committed", "applied") : (say("card.commit"), say("card.applied"))
    }
}
