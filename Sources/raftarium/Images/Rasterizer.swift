import AttachProcess
import Localization
import Narrators
import Platform
import RaftTrials
import Synchronization

/// Turns SVG images into PNG files in a temporary folder, which goes away however Raftarium ends.
struct Rasterizer {
    private let folder: TemporaryFolder
    private(set) var count = 0

    init() throws(ImageTool.Failure) {
        do { folder = try TemporaryFolder() } catch {
            throw ImageTool.Failure(
                message: say("cli.file.unwritable", "file" => error.path, "reason" => error.reason))
        }
    }

    /// The name of an image's PNG file in the folder.
    static func name(ofImage index: Int) -> String { "\(index).png" }

    static func name(ofSVG index: Int) -> String { "\(index).svg" }

    private func path(of name: String) -> String { "\(folder.path)/\(name)" }

    /// A tool runs in the folder, because ffmpeg reads ":" and "%" in a path as syntax.
    func run(_ tool: ImageTool, _ arguments: [String]) throws(ImageTool.Failure) {
        try tool.run(arguments, in: URL(fileURLWithPath: folder.path).path)
    }

    mutating func add(_ svg: String) throws(ImageTool.Failure) {
        try save(svg, as: Self.name(ofSVG: count))
        count += 1
    }

    /// Draws all images, on every core.
    /// - Parameter progress: gets the percentage of the images that are done.
    func draw(_ options: [String], progress: @Sendable (Int) -> Void) throws(ImageTool.Failure) {
        let commands: [[String]] = (0..<count).map {
            options + ["--output", Self.name(ofImage: $0), Self.name(ofSVG: $0)]
        }
        let folder: String = URL(fileURLWithPath: folder.path).path
        let done = Atomic(0)
        let failure = Mutex<ImageTool.Failure?>(nil)
        _ = ParallelExecutor.threads().map(jobs: count) { job in
            guard failure.withLock({ $0 == nil }) else { return }
            do throws(ImageTool.Failure) {
                try ImageTool.rasterizer.run(commands[job], in: folder)
            } catch {
                failure.withLock { $0 = error }
            }
            progress(done.add(1, ordering: .relaxed).newValue * 100 / commands.count)
        }
        if let failure = failure.withLock({ $0 }) { throw failure }
    }

    func save(_ text: String, as name: String) throws(ImageTool.Failure) {
        do { try Data(text.utf8).write(to: URL(fileURLWithPath: path(of: name))) } catch {
            let reason: String = SystemError.message(error)
            throw ImageTool.Failure(
                message: say("cli.file.unwritable", "file" => path(of: name), "reason" => reason))
        }
    }

    /// What a tool has written into the folder.
    func contents(of name: String, from tool: ImageTool) throws(ImageTool.Failure) -> [UInt8] {
        guard let data = FileManager.default.contents(atPath: path(of: name)), !data.isEmpty else {
            throw ImageTool.Failure(message: say("cli.export.noImage", "program" => tool.rawValue))
        }
        return Array(data)
    }
}
