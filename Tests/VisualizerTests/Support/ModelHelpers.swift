import RaftSim
import TerminalUI

@testable import Visualizer

// Apple's SDKs have types of these names, too.
typealias Size = TerminalUI.Size
typealias Rect = TerminalUI.Rect

/// A paused model that has run the given commands.
func modelAfter(
    _ session: String, nodes: Int = 5, size: Size = Size(width: 120, height: 40)
) -> Model {
    var model = Model(setup: ClusterSetup(nodeCount: nodes), size: size)
    model.handle(.character(" "))
    for line in session.split(separator: "\n") { model.perform(String(line)) }
    // A new cluster starts playing.
    model.pause()
    return model
}

/// Presses one key per character; `\n` is enter and `⎋` is escape.
func press(_ keys: String, on model: inout Model) {
    for key in keys {
        switch key {
        case "\n": model.handle(.enter)
        case "⎋": model.handle(.escape)
        case "⇞": model.handle(.pageUp)
        case "⇟": model.handle(.pageDown)
        default: model.handle(.character(key))
        }
    }
}

/// The model's rendered screen.
func screen(of model: Model, glyphs: Glyphs = .unicode) -> ScreenBuffer {
    var buffer = ScreenBuffer(size: model.size, glyphs: glyphs)
    RootView(model).render(in: buffer.bounds, on: &buffer)
    return buffer
}
