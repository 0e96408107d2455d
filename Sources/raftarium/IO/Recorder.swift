import Localization
import Narrators
import Platform
import RaftSim
import UIState
import Visualizer

/// Records the user's actions as they happen. Each new cluster starts its own recording.
final class Recorder {
    private let folder: StateFolder
    private var file: RecordingFile
    /// The recording that the user has named or resumed.
    private let chosen: RecordingFile?
    /// Recordings of earlier clusters that are not completely written yet.
    private var earlier: [RecordingFile] = []
    /// Suspended recordings that will continue later. A lesson that is opened on top of a cluster
    /// gets its own recording.
    private var suspended: [Int: RecordingFile] = [:]
    private var recording = 0
    /// Whether this process has started a recording. True from the start when it continues one.
    private var hasBegun = false
    /// Whether this session has added anything. One that was only resumed is not the latest.
    private var hasNewLines = false
    /// Whether anything has been written to disk.
    private(set) var hasWritten = false
    /// If false, the recordings exist only in memory, for `:export`.
    var writesToDisk = true
    /// Called with the file of each recording that begins.
    var didBegin: (URL) -> Void = { _ in }

    /// Whether a recorder wrote the script, in which case a line without a newline is unfinished.
    static func wrote(_ text: [UInt8]) -> Bool {
        SessionParser.isRecording(text)
    }

    /// The version that recorded a script, if it is newer than this program.
    static func newerWriter(of text: [UInt8]) -> String? {
        func numbers(_ name: some StringProtocol) -> [Int] {
            name.split { !$0.isNumber }.compactMap { Int($0) }
        }
        let lines = String(decoding: text.prefix(256), as: UTF8.self).split(
            whereSeparator: \.isNewline)
        guard let line = lines.first(where: { $0.hasPrefix("# recorded by raftarium ") }),
            numbers(Raftarium.version).lexicographicallyPrecedes(numbers(line))
        else { return nil }
        return numbers(line).map(String.init).joined(separator: ".")
    }

    /// Where a recording's last line starts if it has no newline, and whether that line is
    /// complete. An editor may drop just the newline; a killed writer may leave half the line.
    static func unfinishedEnd(of text: [UInt8]) -> (start: Int?, isWhole: Bool) {
        guard wrote(text), let end = text.lastIndex(of: UInt8(ascii: "\n")), end + 1 < text.count
        else { return (nil, false) }
        let last = Array(text[(end + 1)...])
        guard let line = try? SessionParser().parseLine(last) else { return (end + 1, false) }
        // The recorder writes the time after every command that changes the world.
        let hasTime = String(decoding: last, as: UTF8.self).firstRange(of: "  # ") != nil
        return (end + 1, line.command.isNarration || hasTime || isTyped(line))
    }

    /// Whether a person has added the line: the recorder begins every action with its position.
    private static func isTyped(_ line: SessionLine) -> Bool {
        switch line.command {
        case .cluster, .branch, .observe: false
        default: line.moment == nil
        }
    }

    /// Starts a new recording.
    init(folder: StateFolder, url: URL? = nil) {
        self.folder = folder
        file = RecordingFile(new: url ?? folder.newRecording())
        chosen = url == nil ? nil : file
    }

    /// Continues an existing recording.
    init(continuing file: RecordingFile, folder: StateFolder) {
        self.folder = folder
        self.file = file
        chosen = file
        hasBegun = true
    }

    /// The file being written. It changes when a new cluster starts its own recording.
    var url: URL { file.url }

    /// The error that currently keeps something from being written; nil if there is none.
    var writeError: String? {
        file.writeError ?? (earlier + Array(suspended.values)).lazy.compactMap(\.writeError).first
    }

    /// The current recording's file; nil unless it holds all of `contents`.
    var completeFile: URL? {
        file.isOnDisk && file.isWritten && TextFile.isRegular(url.path) ? url : nil
    }

    var contents: [UInt8] { file.contents }

    /// Notes that the current recording has been saved elsewhere.
    func noteCopy() { file.acceptRisk() }

    /// The language of its notices, which the screen shows.
    var l10n = Localizer(catalog: ProgramLanguage.current.catalog)

    /// A warning if quitting now would lose work. It comes again only after more work.
    ///
    /// A user who has turned recording off expects to lose the actions, but not what they wrote.
    func takeLossWarning(for model: Model) -> String? {
        let losesCaptions: Bool =
            !writesToDisk && model.state.hasUserCaptions && file.hasGrownSinceNotice
        if file.hasWorkAtRisk || losesCaptions {
            file.acceptRisk()
            return l10n.say("notice.wouldLoseWork")
        }
        if !writesToDisk, model.hasCaptionsBehindLesson, let own = suspended[0],
            own.hasGrownSinceNotice
        {
            own.acceptRisk()
            return l10n.say("notice.wouldLoseOtherCaptions")
        }
        // `:export` saves only the current recording.
        let others = (earlier + suspended.values).filter(\.hasWorkAtRisk)
        for recording in others { recording.acceptRisk() }
        return others.isEmpty ? nil : l10n.say("notice.wouldLoseOtherWork")
    }

    /// The warning to print on exit if some or all of the recording is not on disk.
    var exitWarning: String? {
        writeError.map {
            say(hasWritten ? "cli.look.notRecorded" : "cli.look.nothingRecorded", "problem" => $0)
        }
    }

    /// The export commands to print on exit: for the chosen file, and for the current one if the
    /// user has captioned it.
    func exportAdvice(hasCaptions: Bool) -> [String] {
        var lines: [String] = []
        if hasCaptions || file === chosen {
            lines.append(say("cli.look.publish", "file" => url.path.shellQuoted))
        }
        if let chosen, chosen !== file {
            lines.append(say("cli.look.publishEarlier", "file" => chosen.url.path.shellQuoted))
        }
        return lines
    }

    /// Says where the recording continues, if not in the file that the user expects.
    private(set) var renameNotices: [String] = []
    private var reportedMoves = 0

    /// The newest of `renameNotices`, once.
    func takeRenameNotice() -> String? {
        defer { reportedMoves = renameNotices.count }
        return renameNotices[reportedMoves...].last
    }

    /// Appends lines to the recording that they belong to.
    func append(_ chunk: RecordingChunk) {
        if chunk.recording != recording {
            suspended[recording] = file
            recording = chunk.recording
            if let known = suspended.removeValue(forKey: recording) {
                file = known
                if writesToDisk { file.touch() }
                didBegin(url)
            }
        }
        append(chunk.lines)
    }

    /// Appends lines; a format line (`firstLine`) starts a new file. Earlier failed writes are
    /// retried, even if `lines` is empty.
    func append(_ lines: [String]) {
        for line in lines {
            let isFirst = line == RecordingText.firstLine
            if isFirst { begin() }
            file.append((line + "\n").utf8)
            if isFirst { file.append(RecordingText.signature.utf8) }
        }
        flush()
        hasNewLines = hasNewLines || !lines.isEmpty
        if !lines.isEmpty, let completeFile { folder.noteWork(in: completeFile) }
    }

    func close() {
        guard writesToDisk else { return }
        flush()
        for old in suspended.values { trackRename(old) { $0.close() } }
        trackRename(file) { $0.close() }
        if hasNewLines, let completeFile { folder.noteWork(in: completeFile) }
    }

    /// Runs `body` on a file, and adds a notice if the recording moved to another name.
    private func trackRename(_ target: RecordingFile, _ body: (RecordingFile) -> Void) {
        let old = target.url
        body(target)
        guard target.url != old else { return }
        let (from, to) = (old.lastPathComponent, target.url.lastPathComponent)
        renameNotices.append(l10n.say("notice.recordingMoved", "old" => from, "new" => to))
        if target === file { didBegin(url) }
    }

    private func flush() {
        guard writesToDisk else { return }
        for old in earlier { trackRename(old) { $0.close() } }
        earlier.removeAll(where: \.isWritten)
        for old in suspended.values where !old.isWritten { trackRename(old) { $0.flush() } }
        if hasBegun { trackRename(file) { $0.flush() } }
        hasWritten = hasWritten || file.isOnDisk
    }

    private func begin() {
        if hasBegun { leaveFile() }
        hasBegun = true
        didBegin(url)
    }

    /// Goes on to the file for a new cluster. That is the user's own file while it is unused.
    private func leaveFile() {
        guard writesToDisk else {
            file = RecordingFile(new: folder.newRecording())
            return
        }
        let old: RecordingFile = file
        // A suspended recording stays open, because it continues later.
        let isSuspended = suspended.values.contains { $0 === old }
        let isChosen: Bool = old === chosen && !isSuspended
        if isChosen, old.startOverIfUnused() { return }
        if !isSuspended { trackRename(old) { $0.close() } }
        if !isSuspended, !old.isWritten { earlier.append(old) }
        let taken = earlier + [old] + Array(suspended.values)
        file = RecordingFile(new: folder.newRecording(besides: taken.map(\.url)))
        guard isChosen else { return }
        renameNotices.append(
            l10n.say(
                "notice.recordedApart", "old" => old.url.lastPathComponent,
                "new" => url.pathFromHome)
        )
    }
}
