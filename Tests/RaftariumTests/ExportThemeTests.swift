import Foundation
import Testing

@Suite("Exports with a theme")
struct ExportThemeTests {
    @Test("a theme from the user's configuration folder colors the picture")
    func ownTheme() throws {
        let program = try ForeignProgram()
        defer { try? FileManager.default.removeItem(at: program.folder) }
        let themes = program.folder.appendingPathComponent("raftarium/themes")
        try FileManager.default.createDirectory(at: themes, withIntermediateDirectories: true)
        try "name = \"mine\"\ninherits = \"default-dark\"\n[palette]\nfg = \"#fedcba\"\n"
            .write(
                to: themes.appendingPathComponent("mine.toml"), atomically: true, encoding: .utf8)
        let picture = program.folder.appendingPathComponent("picture.svg")
        let (output, code) = try program.run(
            ["export", "split-vote", "--svg", picture.path, "--theme", "mine"], isForeign: false)
        try #require(code == 0, "\(output)")
        #expect(try String(contentsOf: picture, encoding: .utf8).contains("#fedcba"))
    }
}
