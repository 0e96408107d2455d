import RaftSim

/// Decides between the user's picture, a lesson's, and a caption's.
struct PictureChoice: Equatable, Sendable {
    /// The user's picture outside lessons.
    var inFreePlay = PictureKind.rows
    /// The user's picture in a lesson, a presentation, or the tour; nil in free play.
    var inLesson: PictureKind?
    /// What the last `look` chose, until the user chooses.
    var ofScript: PictureKind?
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

extension Model {
    /// Sets the first picture. Lessons are written for the rows, so they ignore the setting.
    package mutating func preferPicture(option: PictureKind?, setting: PictureKind?) {
        preferences.lessonPicture = option ?? .rows
        selection.pictures.inFreePlay = option ?? setting ?? .rows
        if lessonPicture != nil { selection.pictures.inLesson = preferences.lessonPicture }
    }

    /// The user's own picture for the open lesson; nil in free play.
    package var lessonPicture: PictureKind? { selection.pictures.inLesson }

    /// Shows a picture until `leavePage`.
    package mutating func show(picture: PictureKind) { selection.pictures.ofPage = picture }

    /// Starts a lesson's pictures anew. A choice that the user has made in this lesson stays.
    mutating func beginLessonPictures() {
        selection.pictures = PictureChoice(
            inFreePlay: selection.pictures.inFreePlay,
            inLesson: lessonPicture ?? preferences.lessonPicture)
    }

    /// Returns to the picture of free play, unless the user has switched pictures during the tour.
    mutating func endTourPictures() {
        selection.pictures.ofScript = nil
        guard let own = selection.pictures.inLesson.take() else { return }
        if own != preferences.lessonPicture { selection.pictures.inFreePlay = own }
    }

    /// Applies the last picture that a presentation has chosen. Turning back replays earlier lines,
    /// so a line that is already in effect must not undo the user's choice.
    mutating func followPicture(of presentation: Presentation) {
        // A lesson's cover already has the picture of its first page.
        let firstPage: Int = presentation.script.stops.first?.items.upperBound ?? 0
        let count: Int = max(presentation.presentedCount, firstPage)
        let line: Narrated? = presentation.script.items.prefix(count).last {
            $0.narration.picture != nil
        }
        guard line?.order != selection.pictures.lineOrder else { return }
        selection.pictures.lineOrder = line?.order
        selection.pictures.ofScript = line?.narration.picture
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
