import Exports
import Localization
import Narrators

/// Makes the PNG, GIF or MP4 data of one output, and shows the progress. It writes no file of the
/// user's, so a failure or an interruption leaves none half written.
struct ImageExport {
    /// The output's name, for messages.
    let target: String
    let progress: ExportProgress

    /// The percentages at which a film's frames are all laid out, and all drawn.
    static let filmStages = (laidOut: 15, drawn: 85)

    /// Each SVG at twice its size, which keeps it sharp on a phone.
    /// - Throws: `ExitCode(2)` after printing the reason.
    func pngs(of svgs: [String]) throws -> [[UInt8]] {
        guard !svgs.isEmpty else { return [] }
        try ImageTool.require([.rasterizer], for: target)
        if svgs.contains(where: Self.isTooTall) {
            throw reportError(say("cli.export.tooTall", "file" => target))
        }
        var fonts = FontCheck()
        defer { fonts.warning.map(printError) }
        return try reporting { [progress] () throws(ImageTool.Failure) in
            var images = try Rasterizer()
            for svg in svgs {
                try images.add(svg)
                fonts.add(svg)
            }
            try images.draw(["--zoom", "2"]) { progress.report(percent: $0) }
            return try svgs.indices.map { index throws(ImageTool.Failure) in
                try images.contents(of: Rasterizer.name(ofImage: index), from: .rasterizer)
            }
        }
    }

    /// - Throws: `ExitCode(2)` after printing the reason.
    func video(of film: FilmFrames, as format: VideoEncoder.Format) throws -> [UInt8] {
        var fonts = FontCheck()
        defer { fonts.warning.map(printError) }
        return try reporting { [progress] () throws(ImageTool.Failure) in
            var film: FilmFrames = film
            var frames = try Rasterizer()
            var times: [Int] = []
            while let (time, svg) = film.next() {
                try frames.add(svg)
                fonts.add(svg)
                times.append(time)
            }
            let encoder = VideoEncoder(format, for: film, times: times)
            if encoder.readsSVG {
                // ffmpeg reports no percentage, so only the seconds count on.
                progress.report(percent: 0)
            } else {
                let (start, end) = Self.filmStages
                try frames.draw([]) { progress.report(percent: start + $0 * (end - start) / 100) }
            }
            return try encoder.encode(frames)
        }
    }

    /// rsvg-convert draws at most this many pixels in each direction.
    private static let mostPixels = 32_767

    private static func isTooTall(_ svg: String) -> Bool {
        let opening: Substring = svg.prefix { $0 != "\n" }
        let height: Int? = opening.firstRange(of: " height=\"").flatMap {
            Int(opening[$0.upperBound...].prefix(while: \.isNumber))
        }
        return 2 * (height ?? 0) > mostPixels
    }

    private func reporting<Result>(_ work: () throws(ImageTool.Failure) -> Result) throws -> Result
    {
        do { return try progress.showing(target, work) } catch {
            throw reportError(
                say("cli.export.notMade", "file" => target, "reason" => error.message))
        }
    }
}
