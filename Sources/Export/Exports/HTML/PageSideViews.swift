import RaftSim
import TerminalUI
import Visualizer

/// The side view of each page, as the terminal draws it: for a laptop and for a phone, and in both
/// of a web page's color schemes.
struct PageSideViews {
    /// The CSS class of each figure, and its columns.
    private static let widths: KeyValuePairs<String, Int> = ["wide": 80, "narrow": 60]

    private var figures: [Range<Int>: String] = [:]

    init() {}

    init(_ script: ExportSource, _ span: ExportSource.Span, dark: Theme, light: Theme) {
        let hasViews: Bool = script.legs.compactMap(\.item).contains {
            if let focus = $0.narration.focus { return focus.view != nil }
            return if case .look = $0.narration { true } else { $0.view != nil }
        }
        guard hasViews else { return }
        var settings = ScreenAnimation.Settings()
        settings.hasTints = dark.hasTints(at: .trueColor) && light.hasTints(at: .trueColor)
        // A web page has its own diagram of the nodes.
        settings.picture = .rows
        var camera = PageCamera(script, span, settings: settings)
        for leg in span.legs {
            if let item = leg.item { camera.note(item) }
            guard let page = leg.page else { continue }
            camera.show(page)
            guard !page.captions.isEmpty else { continue }
            var html = SVGWriter()
            for (width, columns) in Self.widths {
                guard let figure = PageFigure(sideViewOf: camera.picture, columns: columns) else {
                    continue
                }
                html.element("figure", ["class": "side \(width)"]) { html in
                    for theme in [dark, light] {
                        html.add(
                            drawn: ScreenSVG(theme: theme, title: figure.description).svg(
                                figure.picture))
                    }
                }
            }
            figures[page.items] = html.text
        }
    }

    func html(of page: ScriptPage) -> String? { figures[page.items] }
}
