import Narrators

/// Plays a lesson page by page: each caption gets its reading time, and a question stops it.
extension Model {
    /// Starts the clock or, on a lesson's page, the lesson.
    package mutating func play() {
        player.play()
        playback.readingTimeLeft =
            state.isOnScript && lessonState.presentation?.nextStop != nil ? 0 : nil
    }

    /// Lets time pass on a page, and turns it once it has been read.
    /// - Returns: false if the clock should run instead.
    mutating func waitsForReaders(_ microseconds: Int) -> Bool {
        guard let left = playback.readingTimeLeft, lessonState.presentation?.isPlaying != true
        else { return false }
        guard state.isOnScript else {
            playback.readingTimeLeft = nil
            return false
        }
        playback.readingTimeLeft = max(0, left - microseconds)
        guard left <= microseconds else { return true }
        goToNextStop()
        synchronize()
        return true
    }

    /// Starts the reading time, if the lesson plays by itself and has just shown a page or answer.
    mutating func holdPage() {
        guard playback.readingTimeLeft != nil, let presentation = lessonState.presentation,
            !presentation.isPlaying
        else { return }
        let isAsking: Bool = presentation.question != nil && !presentation.isAnswered
        guard !isAsking, presentation.nextStop != nil, modes.overlay == nil,
            !world.verdict.isStopped
        else { return state.pause() }
        playback.readingTimeLeft = state.captions.filter { $0.kind != .question }.reduce(0) {
            $0 + $1.readingTime
        }
        playback.isPlaying = true
    }
}
