import Foundation
import TestSupport
import Testing

@testable import raftarium

@Suite("Recordings on disk")
struct RecorderTests {
    private let parent: TemporaryFolder
    /// Does not exist until a recorder creates it.
    private var folder: URL { parent.url.appendingPathComponent("state") }

    init() throws { parent = try TemporaryFolder() }

    private var state: StateFolder {
        StateFolder(environment: ["RAFTARIUM_STATE_HOME": folder.path])
    }

    private func text(_ url: URL) -> String? { try? String(contentsOf: url, encoding: .utf8) }

    @Test("a recording that is being written cannot be opened for writing a second time")
    func lock() throws {
        let recorder = Recorder(folder: state)
        recorder.append(["raftarium 2", "cluster nodes=3"])
        #expect(recorder.writeError == nil)
        #expect(RecordingFile(existing: recorder.url) == nil)
        recorder.close()
        let again = try #require(RecordingFile(existing: recorder.url))
        #expect(again.writeError == nil)
    }

    @Test(
        "a recording from a newer version is recognized by its second line",
        arguments: [("0.4", nil), ("12.0", "12.0"), ("1.100.1", "1.100.1")] as [(String, String?)])
    func newer(version: String, found: String?) {
        let text = "raftarium 1\r\n# recorded by raftarium \(version)\r\nteleport n1\r\n"
        #expect(Recorder.newerWriter(of: Array(text.utf8)) == found)
    }

    @Test("lines that cannot be written are buffered and written later")
    func retry() throws {
        // A file occupies the folder's path.
        try Data().write(to: folder)
        let recorder = Recorder(folder: state)
        recorder.append(["raftarium 2", "cluster nodes=3"])
        #expect(recorder.exitWarning?.hasPrefix("nothing was recorded: ") == true)
        recorder.append(["step 1"])
        try FileManager.default.removeItem(at: folder)
        recorder.append([])
        #expect(recorder.writeError == nil)
        #expect(text(recorder.url)?.hasSuffix("cluster nodes=3\nstep 1\n") == true)
    }

    @Test("a recording whose folder is deleted is rewritten in full")
    func removed() throws {
        let recorder = Recorder(folder: state)
        recorder.append(["raftarium 2", "cluster nodes=3"])
        try FileManager.default.removeItem(at: folder)
        recorder.append(["step 1"])
        #expect(recorder.writeError == nil)
        #expect(text(recorder.url)?.hasPrefix("raftarium 2\n") == true)
        #expect(text(recorder.url)?.hasSuffix("cluster nodes=3\nstep 1\n") == true)
    }

    @Test("a new cluster starts a new recording, and the first one is kept")
    func two() throws {
        try Data().write(to: folder)
        let recorder = Recorder(folder: state)
        recorder.append(["raftarium 2", "cluster nodes=3"])
        let first = recorder.url
        recorder.append(["raftarium 2", "cluster nodes=5"])
        #expect(recorder.url != first)
        try FileManager.default.removeItem(at: folder)
        recorder.append([])
        #expect(text(first)?.contains("nodes=3") == true)
        #expect(text(recorder.url)?.contains("nodes=5") == true)
    }

    @Test("the state and configuration folders default to paths under HOME")
    func home() {
        let environment = ["HOME": "/somewhere/else"]
        #expect(
            StateFolder(environment: environment).recordings.path
                == "/somewhere/else/.local/state/raftarium/recordings")
        #expect(
            ConfigFolder(environment: environment).file.path
                == "/somewhere/else/.config/raftarium/config.toml")
    }

    @Test(
        "a new cluster takes the user's file while that is unused, and otherwise says where it is")
    func secondCluster() {
        let own = folder.appendingPathComponent("own.raft")
        let recorder = Recorder(folder: state, url: own)
        recorder.append(["raftarium 2", "cluster nodes=3"])
        recorder.append(["raftarium 2", "cluster nodes=5", "step 1"])
        #expect(recorder.renameNotices.isEmpty && recorder.url == own)
        recorder.append(["raftarium 2", "cluster nodes=7"])
        #expect(text(own)?.split(separator: "\n").dropFirst(2) == ["cluster nodes=5", "step 1"])
        #expect(recorder.takeRenameNotice()?.hasSuffix(recorder.url.lastPathComponent) == true)
        #expect(text(recorder.url)?.hasSuffix("cluster nodes=7\n") == true)
    }

    enum Save: CaseIterable { case byRenaming, keepingABackup, staleInPlace }

    @Test(
        "a recording that an editor replaces continues in a complete copy", arguments: Save.allCases
    )
    func replaced(save: Save) throws {
        let own = folder.appendingPathComponent("own.raft")
        let recorder = Recorder(folder: state, url: own)
        recorder.append(["raftarium 2", "cluster nodes=3", "step 1"])
        let (before, edited) = (try #require(text(own)), "raftarium 1\nsay \"edited\"\n")
        if save == .keepingABackup {
            try FileManager.default.moveItem(atPath: own.path, toPath: own.path + "~")
        }
        try edited.write(to: own, atomically: save == .byRenaming, encoding: .utf8)
        recorder.append(["step 2"])
        #expect(
            recorder.takeRenameNotice()?.contains("own-2.raft") == true
                && recorder.takeRenameNotice() == nil)
        recorder.close()
        #expect(recorder.writeError == nil && recorder.url.lastPathComponent == "own-2.raft")
        #expect(text(own) == edited && text(recorder.url) == before + "step 2\n")
    }

    @Test("a correction in place that keeps the last line stays in the recording")
    func corrected() throws {
        let recorder = Recorder(folder: state)
        recorder.append(["raftarium 2", "say \"tpo\"", "step 1"])
        let edited = try #require(text(recorder.url)).replacing("tpo", with: "typo")
        try edited.write(to: recorder.url, atomically: false, encoding: .utf8)
        recorder.append(["step 2"])
        #expect(recorder.renameNotices.isEmpty && text(recorder.url) == edited + "step 2\n")
    }
}
