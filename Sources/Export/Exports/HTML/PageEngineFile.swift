import Localization
import RaftSim
import TerminalUI

/// The browser engine with its language and its theme, for one page or for a whole site.
///
/// Each of its parts becomes a script, which `parts.js` receives.
package struct PageEngineFile {
    /// The module, which is named `core`, or the files of the help or of a language.
    package struct Part {
        let name: String
        /// Compressed with gzip and encoded in Base64.
        let packed: String

        package init(name: String, packed: String) {
            self.name = name
            self.packed = packed
        }
    }

    package static let coreName = "core"
    /// The files by which a site's pages are live. Pages of earlier exports load the second one,
    /// and couldn't run a newer module, so an export leaves it as it is.
    static let names: [String] = [fileName(of: coreName), "engine.js"]

    private let parts: [Part]
    /// The requests that the module gets before it opens anything.
    private var setup: [[String]] = []
    /// Identifies its files beside the pages; nil if each page contains it.
    private var version: String?

    /// - Parameter parts: the core comes first.
    package init(parts: [Part]) { self.parts = parts }

    /// The engine has the built-in languages and themes. Of any other theme, it only learns whether
    /// that is light or dark.
    package func using(_ catalog: MessageCatalog, theme: String?) -> PageEngineFile {
        var engine = self
        if let toml = catalog.translation?.toml {
            let code: String? = BuiltInLanguages.codes.first {
                BuiltInLanguages.toml(of: $0) == toml
            }
            engine.setup = [["language", code ?? toml]]
        }
        if let theme, BuiltInThemes.all.contains(where: { $0.name == theme }) {
            engine.setup.append(["theme", theme])
        }
        return engine
    }

    /// The same engine for pages that load it from `files`, and only when a reader needs it.
    var shared: PageEngineFile {
        var digest = Digest()
        for file in files { digest.add(Array(file.text.utf8)) }
        var engine = self
        engine.version = String(digest.bits, radix: 16)
        return engine
    }

    var isShared: Bool { version != nil }

    var files: [(name: String, text: String)] {
        parts.map { (Self.fileName(of: $0.name), script(of: $0)) }
    }

    /// The HTML for the very end of a page, so that the rest of the page needn't wait for it.
    var elements: String {
        isShared ? "" : parts.map { "<script>\(script(of: $0))</script>\n" }.joined()
    }

    func write(to json: inout JSONText) {
        if let version { json.field("version", version) }
    }

    private static func fileName(of part: String) -> String { "engine-\(part).js" }

    private func script(of part: Part) -> String {
        let fields: String = JSONText.object { json in
            if part.name == Self.coreName { writeSetup(to: &json) }
        }
        let holder = "() => {/*!\(part.packed)*/}"
        return "receivePart(\"\(part.name)\", \(HTMLPage.inScript(fields)), \(holder));\n"
    }

    private func writeSetup(to json: inout JSONText) {
        json.array("setup", of: setup) { json, request in
            json.array { json in
                for word in request { json.value(word) }
            }
        }
        let languages: [String] = parts.map(\.name).filter(BuiltInLanguages.codes.contains)
        json.array("languages", of: languages) { $0.value($1) }
    }
}
