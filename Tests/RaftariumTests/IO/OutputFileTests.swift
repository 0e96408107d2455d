import ArgumentParser
import Foundation
import TestSupport
import Testing

@testable import raftarium

@Suite("No output replaces a script, a recording or a log")
struct OutputFileTests {
    private let folder: TemporaryFolder

    init() throws { folder = try TemporaryFolder() }

    private func file(_ name: String, _ data: Data) throws -> String {
        try folder.write(data, to: name)
    }

    private func export(_ arguments: String...) throws {
        let script = "raftarium 1\ncluster nodes=3\ncampaign n1\nrun 30ms\nsay \"Done.\"\n"
        var command = try Raftarium.parseAsRoot(
            ["export", try file("input.raft", Data(script.utf8))] + arguments)
        try command.run()
    }

    @Test(
        "scripts and logs are protected regardless of name and encoding",
        arguments: [
            ("a.raft", Data("raftarium 1\ncluster nodes=3\n".utf8)),
            ("draft.raft", Data("say \"not a valid script yet\"\n".utf8)),
            ("a.html", Data("# my lesson\r\n\r\nraftarium 1\r\n".utf8)),
            ("a.txt", "raftarium 1\ncluster nodes=3\n".data(using: .utf16) ?? Data()),
            ("s1.log.2", Data("anything\n".utf8)), ("old.gz", Data([0x1F, 0x8B, 8, 0, 0])),
            ("syslog", Data("Dec 26 13:18:03 host etcd[7]: starting\n".utf8)),
            ("out.txt", Data("S1 becomes leader in term 2\nS2 votes for S1 in term 2\n".utf8)),
        ])
    func kept(name: String, data: Data) throws {
        let path = try file(name, data)
        for format in [OutputFile.Format.markup, .frame(rows: 40), .other] {
            #expect([.script, .log].contains(OutputFile.protection(of: path, from: format)))
        }
    }

    @Test("export refuses before it writes any of its outputs")
    func refusal() throws {
        let work = Data("raftarium 1\nsay \"my work\"\n".utf8)
        let (script, film) = (try file("a.raft", work), folder.path("film.cast"))
        expectRefusal("was not overwritten") { try export("--cast", film, "--html", script) }
        #expect(FileManager.default.contents(atPath: script) == work)
        #expect(!FileManager.default.fileExists(atPath: film))
    }

    @Test("HTML replaces an unrecognized file only if it has a markup extension")
    func unknown() throws {
        let notes = Data("some notes\n".utf8)
        #expect(OutputFile.protection(of: try file("s1", notes), from: .markup) == .notMarkup)
        #expect(OutputFile.protection(of: try file("a.html", notes), from: .markup) == nil)
    }
}
