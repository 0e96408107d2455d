import Exports
import Localization
import Narrators
import Platform

/// Has ffmpeg join a film's frames, which are PNG or SVG files, into a GIF or an MP4.
struct VideoEncoder {
    enum Format: Equatable {
        case gif
        case mp4(encoder: String)

        /// The H.264 encoders that need no special hardware, the best first.
        private static let encoders = ["libx264", "libopenh264", "h264_videotoolbox", "h264_mf"]

        /// Asks ffmpeg which encoder it has, which takes far less time than drawing the frames.
        /// - Throws: `ExitCode(2)` after printing what to do without one.
        static func mp4(for target: String) throws -> Format {
            let listing: String? = ImageTool.encoder.output(of: ["-hide_banner", "-encoders"])
            // A program that can't even list them reports its trouble when it has to encode.
            guard let listing, !listing.isEmpty else { return .mp4(encoder: encoders[0]) }
            let words = Set(listing.split(whereSeparator: \.isWhitespace))
            guard let found = encoders.first(where: { words.contains($0[...]) }) else {
                throw reportError(say("cli.export.noEncoder", "file" => target))
            }
            return .mp4(encoder: found)
        }
    }

    /// Browsers slow down a GIF whose frames last less than two hundredths of a second.
    static let mostGIFFrames = 50

    /// Whether ffmpeg draws the frames itself. Compressing a large frame as a PNG takes twice as
    /// long as drawing it. A GIF needs two passes, so its frames are drawn beforehand.
    let readsSVG: Bool

    private let format: Format
    /// Ticks per second. A GIF counts hundredths, and an MP4 has a picture for every tick.
    private let rate: Int
    /// How many ticks each frame lasts.
    private let durations: [Int]

    /// Some sites reject a video with a lower or a varying frame rate.
    private static let lowestVideoRate = 20
    /// ffmpeg reads a list of images at 25 a second, and rounds their times to that. So the list
    /// has one such period for each tick, and a filter then restores the speed.
    private static let listRate = 25

    /// - Parameter times: when each frame begins, in microseconds.
    init(_ format: Format, for film: FilmFrames, times: [Int]) {
        self.format = format
        readsSVG = format != .gif && Self.hasSVGDecoder()
        let fps: Int = film.framesPerSecond
        let rate: Int = format == .gif ? 100 : (Self.lowestVideoRate + fps - 1) / fps * fps
        let shortest: Int = format == .gif ? rate / Self.mostGIFFrames : 1
        var starts: [Int] = [0]
        for time in times.dropFirst() + [film.length] {
            let nearest: Int = (time * rate + 500_000) / 1_000_000
            starts.append(max(nearest, starts[starts.count - 1] + shortest))
        }
        self.rate = rate
        durations = zip(starts, starts.dropFirst()).map { $1 - $0 }
    }

    private static func hasSVGDecoder() -> Bool {
        let listing: String = ImageTool.encoder.output(of: ["-hide_banner", "-decoders"]) ?? ""
        return listing.split(whereSeparator: \.isWhitespace).contains { $0 == "librsvg" }
    }

    func encode(_ frames: Rasterizer) throws(ImageTool.Failure) -> [UInt8] {
        try frames.save(list, as: "frames.txt")
        let input: [String] = [
            "-nostdin", "-loglevel", "error", "-f", "concat", "-i", "frames.txt",
        ]
        switch format {
        case .gif:
            // In a single pass, ffmpeg would hold every frame in memory until it has the palette.
            try frames.run(.encoder, input + ["-vf", "palettegen", "-update", "1", "palette.png"])
            try frames.run(.encoder, input + ["-i", "palette.png"] + gifOptions + ["film.gif"])
            return try frames.contents(of: "film.gif", from: .encoder)
        case .mp4(let encoder):
            try frames.run(.encoder, input + mp4Options(encoder) + ["film.mp4"])
            return try frames.contents(of: "film.mp4", from: .encoder)
        }
    }

    /// The frames in the format of ffmpeg's concat demuxer.
    private var list: String {
        var lines: [String] = durations.enumerated().flatMap { index, ticks in
            [
                "file \(file(ofFrame: index))",
                "duration " + String(ticks * 1_000 / Self.listRate) + "ms",
            ]
        }
        // A frame's duration counts only if another frame follows.
        if format != .gif { lines.append(lines[lines.count - 2]) }
        return lines.joined(separator: "\n") + "\n"
    }

    private func file(ofFrame index: Int) -> String {
        readsSVG ? Rasterizer.name(ofSVG: index) : Rasterizer.name(ofImage: index)
    }

    private var speedFilter: String {
        "settb=1/\(Self.listRate * rate),setpts=PTS*\(Self.listRate)/\(rate)"
    }

    /// With one palette and no dithering, a frame stores only the pixels that have changed.
    private var gifOptions: [String] {
        let longestDelay = Int(UInt16.max)
        return [
            "-filter_complex",
            "[0]\(speedFilter)[film];[film][1]paletteuse=dither=none:diff_mode=rectangle",
            "-enc_time_base", "1/\(rate)",
            "-final_delay", "\(min(durations[durations.count - 1], longestDelay))",
        ]
    }

    /// H.264 in yuv420p plays everywhere. The tags keep a player from guessing other colors.
    private func mp4Options(_ encoder: String) -> [String] {
        // Newer versions of ffmpeg take the tags only from the frames.
        let tags = "setparams=colorspace=bt709:color_primaries=bt709:color_trc=iec61966-2-1"
        let quality: [String] =
            encoder == "libx264" ? ["-preset", "veryfast", "-crf", "20"] : ["-b:v", "4M"]
        return [
            "-vf", "\(speedFilter),scale=out_color_matrix=bt709,format=yuv420p,\(tags),fps=\(rate)",
            "-frames:v", "\(durations.reduce(0, +))", "-c:v", encoder,
        ] + quality + ["-movflags", "+faststart"]
    }
}
