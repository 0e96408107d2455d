/// An error or a warning about a language file.
package struct LanguageProblem: Error, Equatable, Sendable {
    package enum Kind: Equatable, Sendable {
        case noTOML(TOMLError)
        case unreadableLine(TOMLError)
        case unknownKey(nearest: String?)
        case unknownKeys([String])
        /// A number, a date or another value that is not a string.
        case noText
        /// The text after a brace that is not closed, or that holds no valid name.
        case badBrace(String)
        case unknownPlace(String, nearest: String?)
        case missingPlace(String)
    }

    /// A key such as `event.crashed`; empty if the line cannot be read, or for several keys.
    package let key: String
    /// One-based.
    package let line: Int
    package let kind: Kind
}

extension MessageCatalog {
    /// Formats a problem as `FILE:LINE: KEY: DESCRIPTION`.
    package func sentence(_ problem: LanguageProblem, in file: String) -> String {
        let location = "\(file):\(problem.line)"
        let start = problem.key.isEmpty ? location : "\(location): \(problem.key)"
        return "\(start): \(sentence(problem.kind))"
    }

    private func sentence(_ kind: LanguageProblem.Kind) -> String {
        switch kind {
        case .noTOML(let error): say("language.noTOML", "error" => sentence(error))
        case .unreadableLine(let error): sentence(error)
        case .unknownKey(let nearest): say("language.unknownKey") + hint(nearest)
        case .unknownKeys(let keys): sentence(unknownKeys: keys)
        case .noText: say("language.noText")
        case .badBrace(let text): say("language.badBrace", "text" => text)
        case .unknownPlace(let name, let nearest):
            say("language.unknownPlace", "name" => name) + hint(nearest)
        case .missingPlace(let name): say("language.missingPlace", "name" => name)
        }
    }

    /// Describes a syntax error, with its column but without its line.
    package func sentence(_ error: TOMLError) -> String {
        let reason =
            switch error.kind {
            case .noEnd(let delimiter): say("toml.noEnd", "sign" => delimiter)
            case .noKey: say("toml.noKey")
            case .noEquals: say("toml.noEquals")
            case .noValue: say("toml.noValue")
            case .word(let word): say("toml.word", "word" => word)
            case .escape(let character): say("toml.escape", "sign" => character)
            case .control(let code): say("toml.control", "code" => code)
            case .invisible(let code): say("toml.invisible", "code" => code)
            case .curlyQuote(let character): say("toml.curlyQuote", "sign" => character)
            case .noComma: say("toml.noComma")
            case .restOfLine: say("toml.restOfLine")
            case .twice(let key, let line): say("toml.twice", "key" => key, "line" => "\(line)")
            case .tooDeep: say("toml.tooDeep")
            }
        return say("toml.column", "column" => "\(error.column)", "fault" => reason)
    }

    private func hint(_ nearest: String?) -> String {
        nearest.map { say("language.nearest", "name" => $0) } ?? ""
    }
}
