import TestSupport
import Testing

@Suite("Module dependencies")
struct ImportTests {
    /// The external modules that each module may import.
    static let foreign: [String: Set<String>] = [
        "RaftTrials": ["Synchronization"],
        "Debugger": ["Synchronization"], "Localization": ["Synchronization"],
        "raftarium": ["ArgumentParser", "Glibc", "Musl", "Darwin", "Dispatch", "Synchronization"],
    ]

    /// Each module's dependencies, according to the diagram in Architecture.md.
    static func arrows() throws -> [String: [String]] {
        let page = try Repository.text("Sources/Documentation/Development/Architecture.md")
        var arrows: [String: [String]] = [:]
        for line in page.split(separator: "\n") {
            let groups = line.components(separatedBy: "──►").map { $0.split { !$0.isLetter } }
            for (users, used) in zip(groups, groups.dropFirst()) {
                for user in users { arrows[String(user), default: []] += used.map(String.init) }
            }
        }
        return arrows
    }

    @Test("every import follows the diagram in Architecture.md")
    func imports() throws {
        let arrows = try ImportTests.arrows()
        func leads(from module: String, to name: String) -> Bool {
            arrows[module, default: []].contains { $0 == name || leads(from: $0, to: name) }
        }
        var wrong: [String] = []
        for file in try SourceTree.shared.sources {
            for name in ImportTests.modules(importedBy: file)
            where !leads(from: file.module, to: name)
                && !ImportTests.foreign[file.module, default: []].contains(name)
            {
                wrong.append("\(file.path) imports \(name)")
            }
        }
        #expect(wrong == [])
    }

    @Test("the manifest has exactly the diagram's arrows, and they lead to every import")
    func dependencies() throws {
        let tree = try SourceTree.shared
        let manifest = try Repository.text("Package.swift")
        // The string literals of each target declaration, starting with its name.
        let targets = manifest.split(separator: /(arget|module)\(/).dropFirst().map { target in
            target.split(separator: "\"", omittingEmptySubsequences: false).enumerated()
                .filter { $0.offset % 2 == 1 }
                .map { String($0.element.split(separator: "/").last ?? "") }
        }
        let own = Set(targets.compactMap(\.first)).subtracting([""])
        func listed(by module: String) -> Set<String> {
            own.intersection(targets.first { $0.first == module }?.dropFirst() ?? []).subtracting([
                module
            ])
        }
        func reached(from module: String) -> Set<String> {
            listed(by: module).reduce([module]) { $0.union(reached(from: $1)) }
        }
        let arrows = try ImportTests.arrows()
        for module in own.intersection(tree.sources.map(\.module)) {
            #expect(listed(by: module) == Set(arrows[module] ?? []), "\(module)")
        }
        let reachable = Dictionary(uniqueKeysWithValues: own.map { ($0, reached(from: $0)) })
        var wrong: [String] = []
        for file in tree.swift {
            let named = reachable[file.module] ?? []
            for name in ImportTests.modules(importedBy: file) where own.contains(name) {
                if !named.contains(name) { wrong.append("\(file.path) imports \(name)") }
            }
        }
        #expect(own.count > 20)
        #expect(Set(wrong) == [])
    }

    @Test("the visualizer imports nothing from the side features")
    func sideFeatures() throws {
        let sources = try SourceTree.shared.sources
        func files(in layers: [String]) -> [SourceTree.File] {
            sources.filter { file in layers.contains { file.path.hasPrefix("Sources/\($0)/") } }
        }
        let side = Set(files(in: ["Attach", "Logs"]).map(\.module))
        #expect(side.isSuperset(of: ["AttachCore", "LogChecker", "IncidentUI"]))
        let visualizer = files(in: ["Engine", "Text", "UI", "Export", "Content"])
        let wrong = visualizer.filter {
            !side.isDisjoint(with: ImportTests.modules(importedBy: $0))
        }
        #expect(wrong.map(\.path) == [])
        let arrows = try ImportTests.arrows()
        #expect(Set(visualizer.flatMap { arrows[$0.module] ?? [] }).intersection(side) == [])
    }

    /// It needs RaftSim for IDs and entries, so the compiler can't hide the rest.
    @Test(
        "a picture reads only its scene",
        arguments: ["Simulation", ": History", ".world", "ClusterOverview", "FocusedPage"])
    func nodeTable(bypass: String) throws {
        let files = try SourceTree.shared.sources.filter {
            ["NodeTable", "NodeRing"].contains($0.module)
        }
        #expect(!files.isEmpty)
        #expect(files.filter { !$0.lines(containing: bypass).isEmpty }.map(\.path) == [])
    }

    /// Without that import, a node's ID would fill a placeholder in place of its name.
    @Test("a file that fills a placeholder sees the function for nodes")
    func placeholders() throws {
        let wrong = try SourceTree.shared.sources.filter { file in
            // The browser engine is compiled as one module.
            !["Localization", "Narrators", "PageEngine"].contains(file.module)
                && !file.lines(containing: "\" => ").isEmpty
                && !ImportTests.modules(importedBy: file).contains("Narrators")
        }
        #expect(wrong.map(\.path) == [])
    }

    @Test("only the list of engines names a later version")
    func engines() throws {
        let versions = [
            "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth", "eleventh",
        ]
        let files = try SourceTree.shared.sources.filter { file in
            versions.contains { !file.lines(containing: " .\($0)").isEmpty }
        }
        #expect(files.map(\.path) == ["Sources/Engine/RaftCore/Bugs/Engine.swift"])
    }

    @Test("the pure modules use no clock, global randomness or I/O")
    func purity() throws {
        let impure: Set = [
            "raftarium", "Launcher", "Platform", "CursesTerminal", "AttachProcess", "AttachGo",
        ]
        let banned = [
            ".random(", ".randomElement", ".shuffled", ".shuffle(", "SystemRandomNumberGenerator",
            "ContinuousClock", "SuspendingClock", "Date(", "print(", "readLine(", "Task {",
            "DispatchQueue", "try!", "unsafeBitCast",
        ]
        var wrong: [String] = []
        for file in try SourceTree.shared.sources where !impure.contains(file.module) {
            for word in banned {
                for (number, line) in file.lines(containing: word)
                where !line.isComment && line.uses(word) {
                    wrong.append("\(file.path):\(number + 1) uses \(word)")
                }
            }
        }
        #expect(wrong == [])
    }

    @Test("the executable writes only through Output.swift, which sanitizes untrusted text")
    func sink() throws {
        let writers = [
            "print(", "debugPrint(", "dump(", "putchar(", "puts(", "fputs(", "fwrite(", "write(",
            "FileHandle.standardOutput", "FileHandle.standardError", "stdout", "stderr",
        ]
        var wrong: [String] = []
        // The second writes our own text from a signal handler; the third writes compressed bytes
        // to a file.
        let sinks = [
            "Sources/raftarium/IO/Output.swift",
            "Sources/raftarium/Commands/Fuzz/FuzzCommand+Scripts.swift",
            "Sources/raftarium/IO/LogFile.swift",
        ]
        for file in try SourceTree.shared.sources where file.module == "raftarium" {
            for word in writers where !sinks.contains(file.path) {
                for (number, line) in file.lines(containing: word) where !line.isComment {
                    let isCall = line.uses(word) && !line.contains("func \(word)")
                    guard isCall || line.contains("Swift.\(word)") else { continue }
                    wrong.append("\(file.path):\(number + 1) uses \(word)")
                }
            }
        }
        #expect(wrong == [])
    }

    static func modules(importedBy file: SourceTree.File) -> [String] {
        file.lines(containing: "import ").compactMap { imported(by: $0.line) }
    }

    /// The module that a line imports, with or without an access level or attribute.
    static func imported(by line: Substring) -> String? {
        let words = line.split(separator: " ")
        guard let place = words.firstIndex(of: "import"), place + 1 < words.count,
            words[..<place].allSatisfy({
                ["public", "package", "internal", "private", "@testable", "@preconcurrency"]
                    .contains($0)
            })
        else { return nil }
        let kinds: Set<Substring> = ["struct", "class", "enum", "func", "typealias", "var", "let"]
        let isKind = kinds.contains(words[place + 1]) && place + 2 < words.count
        let name = isKind ? words[place + 2] : words[place + 1]
        return String(name.split(separator: ".").first ?? name)
    }
}

extension Substring {
    fileprivate var isComment: Bool { drop { $0 == " " }.hasPrefix("//") }

    /// Whether `word` occurs here, and not as the end of a longer name.
    fileprivate func uses(_ word: String) -> Bool {
        guard let found = ranges(of: word).first else { return false }
        guard found.lowerBound > startIndex, word.first?.isLetter == true else { return true }
        let before = self[index(before: found.lowerBound)]
        return !before.isLetter && before != "_" && before != "."
    }
}
