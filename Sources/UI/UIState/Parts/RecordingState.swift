/// The lines of the recordings that are not on disk yet. The user's cluster has a recording, and so
/// does each lesson that is opened.
package struct RecordingState: Sendable {
    /// Why recording fails at the moment; nil while it works.
    package var problem: String?
    /// The file that an exercise is recorded in.
    package var handIn: String?
    /// Which recording is written: 0 for the cluster, and a new number for each lesson.
    package private(set) var number = 0
    /// Lines of the current recording that belong to a cluster that has been replaced.
    private var leftover: [String] = []
    /// Lines of other recordings.
    private var earlier: [RecordingChunk] = []

    /// A chunk that only retries the write.
    package var emptyChunk: RecordingChunk { RecordingChunk(recording: number, lines: []) }

    /// Returns the unwritten lines of the current recording, which end with `new`.
    package mutating func takeLines(adding new: [String]) -> [String] {
        defer { leftover = [] }
        return leftover + new
    }

    /// Like `takeLines`, but with one chunk for each recording that has unwritten lines.
    package mutating func takeChunks(adding new: [String]) -> [RecordingChunk] {
        defer { earlier = [] }
        let lines = takeLines(adding: new)
        return earlier + (lines.isEmpty ? [] : [RecordingChunk(recording: number, lines: lines)])
    }

    package mutating func keep(_ lines: [String]) { leftover += lines }

    /// Continues the recording with a new cluster, after the last `lines` of the old one.
    package mutating func restart(after lines: [String]) {
        leftover += lines
        problem = nil
    }

    /// Continues in another recording once `pending` is written.
    package mutating func switchRecording(to number: Int, after pending: [RecordingChunk]) {
        (self.number, earlier) = (number, pending)
    }
}

/// Lines to append to one recording.
package struct RecordingChunk: Sendable {
    /// Which recording it is; the cluster's is 0.
    package let recording: Int
    /// Empty if this chunk only switches back to the recording.
    package let lines: [String]

    package init(recording: Int, lines: [String]) {
        self.recording = recording
        self.lines = lines
    }
}
