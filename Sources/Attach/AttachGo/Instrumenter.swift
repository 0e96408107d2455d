import AttachCore
import Platform

extension GoOverlay {
    /// What `Adapters/instrument` reads.
    private struct Job: Encodable {
        let folder: String
        let files: [String: String]
        let pauses, traces: Bool
        let failures: [String]
    }

    /// What it prints.
    private struct Instrumented: Decodable {
        let files: [String: String]
        let points, table: String?
        let map: SourceMap?
        let hooks: [String: String]?
    }

    /// This overlay with other texts for the solution's files.
    /// - Parameters:
    ///   - pauses: whether to add a pause point before each lock and each channel send.
    ///   - traces: whether each line is to report that it runs.
    ///   - failures: the compiler's messages about the earlier attempts with tracing.
    /// - Returns: nil if the files cannot be instrumented, for example because they do not parse.
    func instrumented(
        _ texts: [String: String], pauses: Bool, traces: Bool, failures: [String] = [],
        using go: GoToolchain
    ) throws(GoError) -> GoOverlay? {
        var program: [String] = []
        for path in AdapterFiles.paths(in: "instrument") {
            program.append(try go.write(AdapterFiles.text(path), to: "instrument_" + path.fileName))
        }
        let job = Job(
            folder: sourceFolder, files: texts, pauses: pauses, traces: traces, failures: failures)
        let input = try go.write(json: job, to: "job.json")
        guard let output = try go.run(program: program, arguments: [input]),
            let result = try? JSONDecoder().decode(Instrumented.self, from: Data(output.utf8))
        else { return nil }
        var overlay = self
        overlay.replace(texts.merging(result.files) { $1 })
        if let points = result.points {
            let table = AdapterFiles.text("mit/points/points.go")
                .replacingText("Point{}", with: "Point" + points)
            overlay.add(text: table, named: "points.go", to: raft)
        }
        guard let table = result.table else { return overlay }
        overlay.sourceMap = result.map
        overlay.add(
            text: "package trace\n\nconst table = \(table)\n", named: "table.go",
            toPackage: "shared/trace")
        for package in localPackages {
            if let hook = result.hooks?[package.folder] {
                overlay.add(text: hook, named: "trace.go", to: package)
            }
        }
        return overlay
    }
}
