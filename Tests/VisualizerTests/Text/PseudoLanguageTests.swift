import Foundation
import Localization
import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// A pseudo-language that replaces every letter with a Cyrillic one of the same width. Any Latin
/// letter left on a screen is either data or text that bypassed the catalog.
enum PseudoLanguage {
    static let catalog = MessageCatalog.english.mapped(text)

    static func text(_ english: String) -> String {
        String(String.UnicodeScalarView(english.unicodeScalars.map(letter)))
    }

    private static func letter(_ scalar: Unicode.Scalar) -> Unicode.Scalar {
        let new: UInt32? =
            switch scalar {
            case "a"..."z": 0x430 + scalar.value - 0x61
            case "A"..."Z": 0x410 + scalar.value - 0x41
            default: nil
            }
        return new.flatMap(Unicode.Scalar.init) ?? scalar
    }

    /// The remaining words with Latin letters, excluding data.
    static func english(in text: String, data: Set<String> = []) -> [String] {
        let words = text.split { !($0.isASCII && ($0.isLetter || $0.isNumber)) && $0 != "-" }
        return words.map(String.init).filter { word in
            word.contains(where: \.isLetter) && !isData(word) && !data.contains(word)
                && !data.contains { word.count > 2 && $0.hasPrefix(word) }
        }
    }

    /// Names of nodes, clients, messages, requests, transfers and terms, and values with a unit.
    private static func isData(_ word: String) -> Bool {
        let parts = word.split(separator: "-")
        return parts.allSatisfy { part in
            let letters = part.filter(\.isLetter)
            let isHexadecimal =
                part.count >= 8 && part.allSatisfy { $0.isHexDigit && !$0.isUppercase }
            let digits = part.filter(\.isNumber)
            let isName = part.first?.isLetter == true && letters.count == 1 && !digits.isEmpty
            let isValue =
                part.first?.isNumber == true && ["ms", "s", "us", "t", "x", "B"].contains(letters)
            return isName || isValue || isHexadecimal || letters.count < 2
                || part.hasPrefix("gc")
        }
    }
}

@Suite("Pseudo-localization")
struct PseudoLanguageTests {
    /// Names that are not translated: script commands, keys, units, default branch names, and
    /// TinyKV's record names.
    static let names: Set<String> = {
        var names: Set = [
            "KiB", "MiB", "B", "main", "what-if-1", "what-if-2", "raftarium", "esc", "pgdn",
            "pgup", "enter", "etcd", "RaftLocalState", "RaftApplyState", "RegionLocalState",
            "StoreIdent", "gen", "rev", "ms", "compact-log",
        ]
        names.formUnion(RuleSet.allCases.map(\.rawValue))
        for row in Grammar.table { names.formUnion([row.name] + row.aliases) }
        for row in Action.table { names.formUnion(row.keyNames) }
        return names
    }()

    /// The values that the engine's `BranchComparison` compares as text.
    static let compared: Set = ["leader", "follower", "candidate", "pre-candidate", "none", "down"]

    /// Names and user data: the keys, values and quoted strings of a script.
    static func data(of session: String) -> Set<String> {
        var words = names.union(compared)
        for line in session.split(separator: "\n") {
            let parts = line.split(separator: "\"", omittingEmptySubsequences: false)
            for quoted in stride(from: 1, to: parts.count, by: 2) {
                words.formUnion(parts[quoted].split { !$0.isLetter }.map(String.init))
            }
            if line.hasPrefix("set ") {
                words.formUnion(line.split { !$0.isLetter }.map(String.init))
            }
            if line.hasPrefix("goal ") || line.contains(" put ") {
                words.formUnion(line.split(separator: " ").map(String.init))
            }
        }
        return words
    }

    @Test(
        "a screen has no English words except data", .slow,
        arguments: ScreenFixture.all.filter { $0.glyphs == .unicode })
    func screens(_ screen: ScreenFixture) throws {
        let text = try screen.drawn(in: PseudoLanguage.catalog).text
        // A typed name directly follows the key that prompts for it.
        let typed = screen.keys.split { !$0.isLetter }.flatMap { [$0, $0.dropFirst()] }
        // A crash by key is reported as the equivalent script command.
        let data = PseudoLanguageTests.data(of: screen.session).union(typed.map(String.init))
            .union(["keep"])
        // A cell may cut a value short.
        let english = PseudoLanguage.english(in: text, data: data).filter { word in
            !(text.contains(word + "…") && data.contains { $0.hasPrefix(word) })
        }
        #expect(english == [], "\(text)")
    }
}
