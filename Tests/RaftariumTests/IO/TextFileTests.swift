import Foundation
import RaftSim
import TestSupport
import Testing

@testable import raftarium

@Suite("Reading and writing text files")
struct TextFileTests {
    private let folder: TemporaryFolder

    init() throws { folder = try TemporaryFolder() }

    @Test("replacing a file preserves its mode, symbolic links and hard links")
    func links() throws {
        try "old".write(toFile: folder.path("lesson"), atomically: false, encoding: .utf8)
        try FileManager.default.setAttributes(
            [.posixPermissions: 0o640], ofItemAtPath: folder.path("lesson"))
        try FileManager.default.createSymbolicLink(
            atPath: folder.path("link"), withDestinationPath: "lesson")
        try TextFile.replace(folder.path("link"), with: "new")
        #expect(try folder.text("lesson") == "new")
        #expect(
            try FileManager.default.destinationOfSymbolicLink(atPath: folder.path("link"))
                == "lesson")
        let mode = try FileManager.default.attributesOfItem(atPath: folder.path("lesson"))
        #expect(mode[.posixPermissions] as? Int == 0o640)
        try FileManager.default.linkItem(atPath: folder.path("lesson"), toPath: folder.path("twin"))
        try TextFile.replace(folder.path("lesson"), with: "newer")
        #expect(try folder.text("twin") == "newer")
        let names = try FileManager.default.contentsOfDirectory(atPath: folder.url.path).sorted()
        #expect(names == ["lesson", "link", "twin"])
    }

    @Test("writing to a device works, and a full device throws")
    func devices() throws {
        try TextFile.replace("/dev/null", with: "x")
        expectRefusal("cannot be written") { try TextFile.replace("/dev/full", with: "x") }
    }

    private func utf16(_ text: String, isBigEndian: Bool) -> [UInt8] {
        ("\u{FEFF}" + text).utf16.flatMap { unit in
            let bytes = [UInt8(unit >> 8), UInt8(unit & 0xFF)]
            return isBigEndian ? bytes : bytes.reversed()
        }
    }

    @Test("UTF-16 is read by its byte order mark, with UTF-8 that was appended to a recording")
    func encodings() throws {
        let (text, more) = ("raftarium 1\nsay \"城\"\n", "@69 restart n1\n")
        for isBigEndian in [false, true] {
            let wide = utf16(text, isBigEndian: isBigEndian)
            #expect(try TextEncoding.utf8(wide) == Array(text.utf8))
            #expect(try TextEncoding.utf8(wide + more.utf8) == Array((text + more).utf8))
        }
        #expect(try TextEncoding.utf8([0xC1, 0xEC]) == [0xC1, 0xEC])
    }

    @Test("a log is decoded alike in chunks of any size", arguments: [1, 2, 3, 7, 4096])
    func chunks(size: Int) throws {
        let text = "# 上 😀\nS1 becomes leader\n"
        let encoded = [false, true].map { utf16(text, isBigEndian: $0) } + [Array(text.utf8)]
        for bytes in encoded {
            var decoder = ChunkDecoder()
            let decoded = try stride(from: 0, to: bytes.count, by: size).flatMap {
                try decoder.decode(Array(bytes[$0...].prefix(size)))
            }
            #expect(decoded == Array(text.utf8))
        }
    }

    @Test(
        "a recording's unterminated last line counts only if it is provably complete",
        arguments: [
            ("@5 expect leaders == 7", true), ("@5 crash n1  # 1.2ms", true),
            ("@5 crash n1", false), ("@5 say \"half", false), ("@5 check 12ab", false),
            ("crash n1", true), ("branch \"b\" from \"main\" at 5", false),
        ])
    func lastLine(line: String, isWhole: Bool) {
        let start = "raftarium 1\n# recorded by raftarium 0.4\ncluster nodes=3\n"
        let end = Recorder.unfinishedEnd(of: Array((start + line).utf8))
        #expect(end.start == start.utf8.count)
        #expect(end.isWhole == isWhole)
        #expect(Recorder.unfinishedEnd(of: Array((start + line + "\n").utf8)).start == nil)
    }

    @Test("errors in a configuration file with CRLF line endings have the right line number")
    func windows() {
        let problems = Config.read("# note\r\ntheme = \"auto\"\r\nmous = 1\r\n", file: "c.toml")
            .problems
        #expect(problems.count == 1 && problems[0].hasPrefix("c.toml:3: "))
    }
}

@Suite("Language lookup follows BCP 47")
struct LanguageTagTests {
    @Test(
        "a tag falls back by dropping subtags from the end, ignoring case",
        arguments: [
            ("de-AT", ["de-AT", "de"]), ("DE", ["de"]), ("de_AT.UTF-8", ["de-AT", "de"]),
            ("sr_RS.UTF-8@latin", ["sr-Latn-RS", "sr-Latn", "sr"]),
            ("zh_TW", ["zh-TW", "zh-Hant", "zh"]), ("ZH-hans-cn", ["zh-Hans-CN", "zh-Hans", "zh"]),
        ])
    func ranges(text: String, ranges: [String]) {
        #expect(LanguageTag(text).ranges.map(\.text) == ranges)
    }

    @Test("LANGUAGE lists the preferred languages, except in the C locale")
    func environment() {
        func wanted(_ locale: String) -> [String] {
            LanguageTag.preferred(in: ["LANGUAGE": "de:fr", "LANG": locale]).map(\.text)
        }
        #expect(wanted("en_US.UTF-8") == ["de", "fr", "en-US"])
        #expect(wanted("C.UTF-8") == ["c"])
    }

    @Test("a language file that is not UTF-8 is reported by name")
    func foreignEncoding() throws {
        let folder = try TemporaryFolder()
        let file = try folder.write(
            Data([0x6E, 0x3D, 0x22, 0xD6, 0xD0, 0x22, 0x0A]), to: "gbk.toml")
        let speech = ProgramLanguage(
            arguments: ["raftarium", "--language", file], environment: [:])
        #expect(speech.error?.hasPrefix("\(file): this is not UTF-8 text") == true)
    }
}
