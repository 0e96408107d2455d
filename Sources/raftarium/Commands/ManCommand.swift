import ArgumentParser
import Localization
import Narrators
import Platform

/// `raftarium man`: prints the man page, generated from the commands so that it stays current.
struct ManCommand: ParsableCommand {
    static let configuration = CommandConfiguration(named: "man")

    @OptionGroup var language: LanguageOptions

    func run() throws {
        let tool = try JSONDecoder().decode(ToolDump.self, from: Data(Raftarium._dumpHelp().utf8))
        printOut(ManPage(tool.command).text, terminator: "")
    }
}

/// The parts of the argument parser's description of the program that the manual needs.
struct ToolDump: Decodable {
    let command: Command

    struct Command: Decodable {
        let commandName: String
        let aliases: [String]?
        let abstract: String?
        let discussion: String?
        let subcommands: [Command]?
        let arguments: [Argument]?
        let shouldDisplay: Bool
    }

    struct Argument: Decodable {
        enum Kind: String, Decodable { case positional, option, flag }

        struct Name: Decodable {
            let kind: String
            let name: String

            var text: String { (kind == "long" ? "--" : "-") + name }
        }

        let kind: Kind
        let shouldDisplay: Bool
        let isOptional: Bool
        let isRepeating: Bool
        let names: [Name]?
        let valueName: String?
        let defaultValue: String?
        let abstract: String?
    }
}

/// The manual page as roff text (man(7)), built from the argument parser's description and a few
/// fixed sections.
struct ManPage {
    private let tool: ToolDump.Command
    private var lines: [String] = []

    init(_ tool: ToolDump.Command) {
        self.tool = tool
        head()
        let commands = (tool.subcommands ?? []).filter(\.shouldDisplay)
        section(say("cli.man.subcommands"))
        // Skip the parser's built-in `help` command, which ours replaces.
        for command in commands where command.commandName != "help" || command.discussion != nil {
            describe(command)
        }
        tail()
    }

    var text: String { lines.joined(separator: "\n") + "\n" }

    // MARK: Parts of the page

    private mutating func head() {
        let version = Raftarium.version
        let title = ManPage.escaped(say("cli.man.title"))
        lines.append(#".TH RAFTARIUM 1 "\#(Raftarium.releaseDate)" "\#(version)" "\#(title)""#)
        section(say("cli.man.name"))
        lines.append("raftarium \\- " + ManPage.escaped(say("cli.man.summary")))
        section(say("cli.man.synopsis"))
        lines.append(".B raftarium")
        lines.append("[\(options)] [\(ManPage.italic(say("cli.man.text")))]")
        lines.append(".br")
        lines.append(".B raftarium")
        let (command, arguments) = (say("cli.man.subcommand"), say("cli.man.arguments"))
        lines.append("\(ManPage.italic(command)) [\(options)] [\(ManPage.italic(arguments))]")
        section(say("cli.man.description"))
        paragraph(tool.abstract ?? "")
        paragraph(say("cli.man.withoutSubcommand"))
        discuss(tool.discussion)
    }

    private mutating func describe(_ command: ToolDump.Command) {
        let aliases = (command.aliases ?? []).map { say("cli.man.alias", "name" => $0) }
        let positional = (command.arguments ?? []).filter {
            $0.kind == .positional && $0.shouldDisplay
        }
        let values = positional.map { argument in
            let dots = argument.isRepeating ? " ..." : ""
            let name = ManPage.italic(argument.valueName ?? "value") + dots
            return argument.isOptional ? "[\(name)]" : name
        }
        let title = ([command.commandName] + aliases).joined(separator: " ")
        lines.append(".SS raftarium \(ManPage.escaped(title))")
        lines.append(".B raftarium \(ManPage.escaped(command.commandName))")
        lines.append((["[\(options)]"] + values).joined(separator: " "))
        lines.append(".PP")
        paragraph(command.abstract ?? "", isFirst: true)
        for argument in command.arguments ?? [] where argument.shouldDisplay {
            item(argument)
        }
        discuss(command.discussion)
    }

    private mutating func item(_ argument: ToolDump.Argument) {
        // Every subcommand has `--help` and `--version`, so they get their own section.
        let names = (argument.names ?? []).map(\.text)
        guard !names.contains("--help"), !names.contains("--version") else { return }
        let value = ManPage.italic(argument.valueName ?? "value")
        lines.append(".TP")
        let flags = names.map(ManPage.bold).joined(separator: ", ")
        switch argument.kind {
        case .positional: lines.append(value)
        case .flag: lines.append(flags)
        case .option: lines.append(flags + " " + value)
        }
        var help = argument.abstract ?? ""
        if argument.kind != .flag, let value = argument.defaultValue {
            help = say("cli.man.withDefault", "help" => help, "value" => value)
        }
        lines.append(ManPage.line(help))
    }

    private mutating func tail() {
        let common = [("--help", say("cli.man.help")), ("--version", say("cli.man.version"))]
        list(common, under: say("cli.man.everywhere"))
        list(ManPage.exitCodes, under: say("cli.man.exitStatus"))
        list(ManPage.variables, under: say("cli.man.environment"))
        list(ManPage.files, under: say("cli.man.files"))
        section(say("cli.man.seeAlso"))
        paragraph(say("cli.man.seeHelp"), isFirst: true)
    }

    private mutating func list(_ rows: [(String, String)], under title: String) {
        section(title)
        for (name, meaning) in rows { lines += [".TP", ManPage.bold(name), ManPage.line(meaning)] }
    }

    // MARK: Text

    private mutating func section(_ title: String) { lines.append(".SH \"\(title)\"") }

    private mutating func paragraph(_ text: String, isFirst: Bool = false) {
        if !isFirst, lines.last?.hasPrefix(".SH") == false { lines.append(".PP") }
        lines.append(ManPage.line(text))
    }

    /// Adds a command's discussion: paragraphs, and indented examples that are not reflowed.
    private mutating func discuss(_ text: String?) {
        var isExample = false
        for row in (text ?? "").split(separator: "\n", omittingEmptySubsequences: false) {
            let isIndented = row.hasPrefix("  ")
            if isIndented != isExample {
                lines += isIndented ? [".PP", ".RS 4", ".nf"] : [".fi", ".RE"]
                isExample = isIndented
            }
            if isIndented {
                lines.append(ManPage.line(String(row.drop { $0 == " " })))
            } else if !row.isEmpty {
                paragraph(String(row))
            }
        }
        if isExample { lines += [".fi", ".RE"] }
    }

    private var options: String { ManPage.italic(say("cli.man.options")) }

    private static func italic(_ text: String) -> String { "\\fI\(escaped(text))\\fR" }

    private static func bold(_ text: String) -> String { "\\fB\(escaped(text))\\fR" }

    /// Escapes a line of text, so that roff does not mistake its start for a request.
    private static func line(_ text: String) -> String {
        let escaped = escaped(text)
        return escaped.hasPrefix(".") || escaped.hasPrefix("'") ? "\\&\(escaped)" : escaped
    }

    private static let escapes: [Unicode.Scalar: String] = [
        "\\": "\\e", "-": "\\-", "'": "\\(aq", "\"": "\\(dq", "`": "\\(ga", "^": "\\(ha",
        "~": "\\(ti", "…": "...", "×": "\\(mu",
    ]

    private static func escaped(_ text: String) -> String {
        text.unicodeScalars.map { escapes[$0] ?? String($0) }.joined()
    }

    // MARK: Sections that cannot be generated from the commands

    private static let exitCodes = [
        ("0", say("cli.man.exit.good")), ("1", say("cli.man.exit.failed")),
        ("2", say("cli.man.exit.wrong")), ("128 + n", say("cli.man.exit.signal")),
    ]

    private static let variables = [
        ("TERM", say("cli.man.variable.term")),
        ("COLORTERM", say("cli.man.variable.colorTerm")),
        ("NO_COLOR", say("cli.man.variable.noColor")),
        ("LANG, LC_ALL, LC_CTYPE", say("cli.man.variable.locale")),
        ("LANG, LC_ALL, LC_MESSAGES", say("cli.man.variable.language")),
        ("ESCDELAY", say("cli.man.variable.escapeDelay")),
        ("COLORFGBG", say("cli.man.variable.colorFGBG")),
        ("SSH_TTY, SSH_CONNECTION", say("cli.man.variable.ssh")),
        ("RAFTARIUM_A11Y, ACCESSIBLE", say("cli.man.variable.linear")),
        ("RAFTARIUM_CONFIG", say("cli.man.variable.config")),
        ("XDG_CONFIG_HOME", say("cli.man.variable.configHome")),
        ("RAFTARIUM_PAGE_ENGINE", say("cli.man.variable.pageEngine")),
        ("RAFTARIUM_STATE_HOME", say("cli.man.variable.state")),
        ("XDG_STATE_HOME", say("cli.man.variable.stateHome")),
    ]

    private static let files = [
        ("~/.config/raftarium/config.toml", say("cli.man.file.config")),
        ("~/.config/raftarium/themes/*.toml", say("cli.man.file.themes")),
        ("~/.config/raftarium/languages/*.toml", say("cli.man.file.languages")),
        ("~/.local/state/raftarium/recordings", say("cli.man.file.recordings")),
    ]
}
