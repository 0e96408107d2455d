import RaftSim

/// Decides between the user's picture, a lesson's, and a caption's.
package struct PictureChoice: Equatable, Sendable {
    /// The user's picture outside lessons.
    package var inFreePlay = PictureKind.rows
    /// The user's picture in a lesson, a presentation, or the tour; nil in free play.
    package var inLesson: PictureKind?
    /// What the last `look` chose, until the user chooses.
    package var ofScript: PictureKind?
    /// What the page's caption was written for, until the page is left or the user chooses.
    var ofPage: PictureKind?
    /// The order of the presented line that last set `ofScript`.
    var lineOrder: Int?

    /// Setting it is the user's own choice.
    var wanted: PictureKind {
        get { ofPage ?? ofScript ?? inLesson ?? inFreePlay }
        set {
            if inLesson == nil { inFreePlay = newValue } else { inLesson = newValue }
            (ofScript, ofPage) = (nil, nil)
        }
    }
}

extension Narration {
    /// The picture that this line chooses.
    package var picture: PictureKind? {
        if case .look(.picture(let picture)) = self { picture } else { nil }
    }
}

extension [ScriptPage] {
    /// Whether the way to a page shows the ring, so that the picture doesn't flip between captions.
    /// That is up to the next caption or, after the last one, up to that one.
    package func leadsToRing(at index: Int) -> Bool {
        if let next = self[index...].first(where: { !$0.captions.isEmpty }) {
            return next.view?.picture == .ring
        }
        guard let last = lastIndex(where: { !$0.captions.isEmpty }) else { return false }
        return self[last].view?.picture == .ring
            && !self[(last + 1)...].flatMap { $0.lines }.contains { $0.narration.picture != nil }
    }
}
