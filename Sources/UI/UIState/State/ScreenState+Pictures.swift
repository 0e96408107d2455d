import RaftSim

extension ScreenState {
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
    package mutating func beginLessonPictures() {
        selection.pictures = PictureChoice(
            inFreePlay: selection.pictures.inFreePlay,
            inLesson: lessonPicture ?? preferences.lessonPicture)
    }

    /// Returns to the picture of free play, unless the user has switched pictures during the tour.
    package mutating func endTourPictures() {
        selection.pictures.ofScript = nil
        guard let own = selection.pictures.inLesson.take() else { return }
        if own != preferences.lessonPicture { selection.pictures.inFreePlay = own }
    }

    /// Applies the last picture that a presentation has chosen. Turning back replays earlier lines,
    /// so a line that is already in effect must not undo the user's choice.
    package mutating func followPicture(of presentation: Presentation) {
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
