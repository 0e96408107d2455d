import Platform

extension GoOverlay {
    /// What `Adapters/instrument` prints.
    private struct Instrumented: Decodable {
        let files: [String: String]
        let points: String
    }

    /// This overlay with a pause point before each lock and each channel send of the solution.
    /// - Returns: nil if the files cannot be instrumented, for example because they do not parse.
    func withPausePoints(using go: GoToolchain, in scratch: String) throws(GoError) -> GoOverlay? {
        var program: [String] = []
        for name in ["main", "pauses"] {
            program.append("\(scratch)/instrument_\(name).go")
            try GoOverlay.embeddedFile("instrument/\(name).go")
                .write(toScratchFile: "\(scratch)/instrument_\(name).go")
        }
        let arguments = [raft.folder] + solutionPackages.flatMap(\.paths)
        guard let output = try go.run(program: program, arguments: arguments),
            let result = try? JSONDecoder().decode(Instrumented.self, from: Data(output.utf8))
        else { return nil }
        var overlay = self
        overlay.replace(result.files)
        let table = GoOverlay.embeddedFile("mit/points/points.go")
            .replacingText("Point{}", with: "Point" + result.points)
        overlay.add(text: table, named: "points.go", to: raft)
        return overlay
    }
}
