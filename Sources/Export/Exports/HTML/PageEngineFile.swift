import Localization
import RaftSim

/// The web engine and the messages that it needs, for one page or for a whole site.
package struct PageEngineFile {
    static let name = "engine.js"

    /// The largest families of messages, which are omitted because the engine never uses them.
    private static let unusedFamilies: Set<Substring> = [
        "action", "bug", "cli", "difference", "explain", "firstMinute", "help", "incident",
        "inspect", "notice", "rule", "ruleSource", "screen",
    ]

    private let module: String

    /// - Parameter module: the WebAssembly module, compressed with gzip and encoded in Base64.
    package init(module: String) { self.module = module }

    /// Its query keeps a browser from using the cached engine or messages of an earlier export.
    func address(_ catalog: MessageCatalog) -> String {
        var digest = Digest()
        digest.add(Array(script(catalog).utf8))
        return "\(Self.name)?\(String(digest.bits, radix: 16))"
    }

    /// A page on disk may not fetch a file, but it may load a script.
    func script(_ catalog: MessageCatalog) -> String {
        var json = JSONText()
        json.object { write(catalog, to: &$0) }
        return "window.sharedEngine = \(json.text);\n"
    }

    func write(_ catalog: MessageCatalog, to json: inout JSONText) {
        let used = catalog.keys.filter { phrase in
            !Self.unusedFamilies.contains(phrase.key.prefix { $0 != "." })
        }
        json.array("language", of: used.flatMap(catalog.rows)) { json, row in
            json.array { json in row.forEach { json.value($0) } }
        }
        json.field("engine", raw: "\"\(module)\"")
    }
}
