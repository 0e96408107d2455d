import Foundation
import TestSupport

/// Runs the executable with a pseudo-translation in which every letter is replaced.
struct TranslatedProgram {
    /// The executable is in the same folder as the test binary.
    private static let executable = URL(fileURLWithPath: CommandLine.arguments[0])
        .deletingLastPathComponent().appendingPathComponent("raftarium")

    let folder: TemporaryFolder

    /// Generated from the output of `--print-language`, which is where a translator would start.
    private static let language = Result {
        translated(try TranslatedProgram().run(["--print-language"], isForeign: false).output)
    }

    init() throws { folder = try TemporaryFolder() }

    /// Runs the program, and returns its combined stdout and stderr and its exit code.
    func run(
        _ arguments: [String], isForeign: Bool = true
    ) throws -> (output: String, code: Int32) {
        let process = Process()
        let pipe = Pipe()
        process.executableURL = TranslatedProgram.executable
        process.arguments = arguments
        if isForeign {
            process.arguments? += [
                "--language", try folder.write(Self.language.get(), to: "xx.toml"),
            ]
        }
        let home = folder.url.path
        process.environment = [
            "HOME": home, "XDG_CONFIG_HOME": home, "XDG_STATE_HOME": home,
            "TERM": "xterm-256color", "COLORTERM": "truecolor", "COLUMNS": "80",
        ]
        process.standardOutput = pipe
        process.standardError = pipe
        process.standardInput = FileHandle.nullDevice
        try process.run()
        let bytes = pipe.fileHandleForReading.readDataToEndOfFile()
        process.waitUntilExit()
        return (String(decoding: bytes, as: UTF8.self), process.terminationStatus)
    }

    /// Replaces Latin letters with Cyrillic ones in a language file, except in message keys,
    /// comments and placeholders.
    static func translated(_ toml: String) -> String {
        guard let head = toml.firstRange(of: "\n[") else { return toml }
        var result = String(toml[..<head.lowerBound])
        var rest = toml[head.lowerBound...]
        var isText = false
        while let sign = rest.first {
            var count = 1
            if sign == "\"" {
                isText.toggle()
            } else if !isText, sign == "#" || sign == "'" {
                // A comment, or a literal string that lists escape sequences.
                count = rest.prefix { $0 != "\n" }.count
            } else if isText, sign == "\\" || rest.hasPrefix("{{") {
                count = 2
            } else if isText, sign == "{" {
                count = rest.prefix { $0 != "}" }.count
            } else if isText {
                result.append(letter(sign))
                rest = rest.dropFirst()
                continue
            }
            result += rest.prefix(count)
            rest = rest.dropFirst(count)
        }
        return result
    }

    private static func letter(_ sign: Character) -> Character {
        guard let code = sign.asciiValue, sign.isLetter else { return sign }
        let place = UInt32(code & 0x1F) - 1 + (sign.isUppercase ? 0x410 : 0x430)
        return Unicode.Scalar(place).map(Character.init) ?? sign
    }
}
