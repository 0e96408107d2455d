/// Numbers the recordings of a page, and holds their new text until the page takes it.
final class PageRecordings {
    /// The recording that is on the screen.
    private(set) var current = 0
    /// The recordings to which the user has added something.
    private(set) var withWork: Set<Int> = []
    private var count = 0
    /// The page's number for each of the model's, which a new cluster uses again.
    private var numbers: [Int: Int] = [:]
    private var unsent: [(id: Int, text: String)] = []

    /// Begins with an existing recording, to which the model's first one is appended.
    func resume(_ text: String) {
        begin(0)
        unsent.append((current, text.last?.isNewline == true ? text : text + "\n"))
    }

    func append(_ chunk: RecordingChunk) {
        current = numbers[chunk.recording] ?? current
        for line in chunk.lines {
            let isFirst: Bool = line == RecordingText.firstLine
            if isFirst { begin(chunk.recording) }
            if unsent.last?.id != current { unsent.append((current, "")) }
            unsent[unsent.count - 1].text += line + "\n" + (isFirst ? RecordingText.signature : "")
            noteWork(line)
        }
    }

    func takeUnsent() -> [(id: Int, text: String)] {
        defer { unsent = [] }
        return unsent
    }

    private func begin(_ recording: Int) {
        count += 1
        current = count
        numbers[recording] = current
    }

    private func noteWork(_ line: String) {
        if line.hasPrefix("cluster ") || line == SessionRunner.endOfOpenedScript {
            withWork.remove(current)
        } else if !withWork.contains(current), RecordingText.isWork(line) {
            withWork.insert(current)
        }
    }
}
