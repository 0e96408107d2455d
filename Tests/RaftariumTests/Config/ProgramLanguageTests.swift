import Foundation
import Localization
import Narrators
import TestSupport
import Testing

@testable import raftarium

@Suite("Selecting the program's language")
struct ProgramLanguageTests {
    /// A folder with a German file of two messages, the second with a misspelled key.
    static func folder() throws -> TemporaryFolder {
        let folder = try TemporaryFolder()
        let text = "code = \"de\"\nevent.crashed = \"{node} stürzt ab\"\nevent.crashd = \"\"\n"
        try folder.write(text, to: "raftarium/languages/de.toml")
        return folder
    }

    @Test(
        "the environment's language is used if it has a language file",
        arguments: ["LANG=de_DE.UTF-8", "LC_ALL=de", "LC_MESSAGES=de_AT@euro"])
    func environment(setting: String) throws {
        let folder = try ProgramLanguageTests.folder()
        let parts = setting.split(separator: "=").map(String.init)
        let speech = ProgramLanguage(
            arguments: ["raftarium"],
            environment: ["XDG_CONFIG_HOME": folder.url.path, parts[0]: parts[1]])
        #expect(speech.catalog.say("event.crashed", "node" => "n1") == "n1 stürzt ab")
        #expect(speech.catalog.say("event.thawed", "node" => "n1") == "n1 is responsive again")
        #expect(speech.problems.count == 1)
        #expect(
            speech.problems.first?.hasSuffix(
                "event.crashd: there is no such key in the message catalog; "
                    + "did you mean \"event.crashed\"?") == true)
    }

    @Test("a language without a file falls back to English, unless it was requested explicitly")
    func unknown() {
        let silent = ProgramLanguage(arguments: [], environment: ["LANG": "xx_XX.UTF-8"])
        #expect(silent.error == nil && silent.catalog.code == "en")
        let asked = ProgramLanguage(arguments: ["raftarium", "--language", "xx"], environment: [:])
        #expect(asked.error?.hasPrefix("there is no language xx (built in: en, zh)") == true)
    }

    @Test("--language accepts a file, and reports the line of a TOML error")
    func file() throws {
        let folder = try ProgramLanguageTests.folder()
        let path = folder.path("own.toml")
        try "code = \"nl\"\nevent.thawed = \"{node} ontdooit\"\n".write(
            toFile: path, atomically: true, encoding: .utf8)
        let speech = ProgramLanguage(
            arguments: ["raftarium", "--language=\(path)"], environment: [:])
        #expect(speech.catalog.say("event.thawed", "node" => "n1") == "n1 ontdooit")
        try "event.thawed = ".write(toFile: path, atomically: true, encoding: .utf8)
        let broken = ProgramLanguage(
            arguments: ["raftarium", "--language", path], environment: [:])
        #expect(broken.error?.hasPrefix("\(path):1: not valid TOML: ") == true)
    }
}
