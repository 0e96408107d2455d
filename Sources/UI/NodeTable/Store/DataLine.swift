import Narrators
import RaftSim
import Scenes
import TerminalUI

/// Writes each node's keys and values into the line below its applied entries.
struct DataLine {
    let format: DataFormatter
    /// Most nodes have the same data, which is formatted once.
    private var known: [(data: NodeData, forms: [String])] = []

    init(_ format: DataFormatter) { self.format = format }

    /// In a narrower table, the logs cannot spare a column for the data.
    private static let minTableWidth = 80
    /// A check mark any closer would seem to say that the data is verified.
    private static let checkDistance = 3

    /// The width of the column that holds the data where rows have no line for it.
    static func columnWidth(in width: Int) -> Int {
        guard width >= minTableWidth else { return 0 }
        return width < 100 ? "data: x=1…".count : "data: x=1 y=10 ".count
    }

    /// Draws the data into the applied line or, if that is too short, into the free space after it.
    /// - Parameter check: the column of a check mark on that line.
    mutating func draw(
        _ node: SceneNode, onRail span: Range<Int>, check: Int?, _ y: Int, _ canvas: inout Canvas
    ) {
        guard let (forms, style) = label(of: node) else { return }
        let line: Range<Int> = canvas.longestRun(
            of: .logApplied, span.lowerBound, span.upperBound, y)
        var free: Range<Int> = canvas.freeColumns(span.lowerBound, span.upperBound, y)
        if free.lowerBound - 1 == check { free = free.dropFirst(Self.checkDistance) }
        if free.upperBound == check { free = free.dropLast(Self.checkDistance) }
        // A single pair is worth all of a short line. Several would read as the cells' commands.
        let keptEnd: Int = node.data?.map.count == 1 ? 0 : " -".count
        for form in forms {
            let width: Int = canvas.width(form)
            // Both ends of the line stay visible.
            if width + "- ".count + " -".count <= line.count {
                return canvas.center(" \(form) ", line.lowerBound, line.upperBound, y, style)
            } else if width + 2 <= free.count {
                canvas.put(" \(form) ", free.lowerBound, y, style)
                return
            } else if width + keptEnd <= line.count {
                canvas.put(width < line.count ? "\(form) " : form, line.lowerBound, y, style)
                return
            }
        }
    }

    mutating func draw(
        _ node: SceneNode, inColumn span: Range<Int>, _ y: Int, _ canvas: inout Canvas
    ) {
        guard let (forms, style) = label(of: node) else { return }
        let free: Range<Int> = canvas.freeColumns(span.lowerBound, span.upperBound, y)
        canvas.put(canvas.fitting(forms, free.count), free.lowerBound, y, style)
    }

    /// Data that equals the leader's is dim.
    private mutating func label(of node: SceneNode) -> (forms: [String], style: StyleRole)? {
        guard let data = node.data else { return nil }
        return (forms(of: data), node.hasLeadersData ? .textDim : .text)
    }

    private mutating func forms(of data: NodeData) -> [String] {
        if let same = known.first(where: { $0.data.hasSamePairs(as: data) }) { return same.forms }
        let forms: [String] = format.labeledForms(data.map)
        known.append((data, forms))
        return forms
    }
}
