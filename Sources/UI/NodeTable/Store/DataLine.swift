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
    static let minTableWidth = 80

    /// The width of the column that holds the data where rows have no line for it.
    static func columnWidth(in width: Int) -> Int {
        width < 100 ? "41 keys ".count : "41 keys: x=10… ".count
    }

    /// Draws the data into the applied line or, if that is too short, into the free space after it.
    mutating func draw(_ node: SceneNode, onRail span: Range<Int>, _ y: Int, _ canvas: inout Canvas)
    {
        guard let (forms, style) = label(of: node) else { return }
        let line: Range<Int> = canvas.longestRun(
            of: .logApplied, span.lowerBound, span.upperBound, y)
        // A pair beside the line says more than a count inside it.
        let pairs: [String] = node.data?.map.count == 1 ? [forms[0]] : forms
        let text: String = canvas.fitting(pairs.map { " \($0) " }, line.count - 1)
        guard text.isEmpty else {
            return canvas.center(text, line.lowerBound, line.upperBound, y, style)
        }
        let free: Range<Int> = canvas.freeColumns(span.lowerBound, span.upperBound, y)
        let note: String = canvas.fitting(
            forms.map { " " + format.say("data.labeled", ["data": $0]) + " " }, free.count)
        guard note.isEmpty else {
            canvas.put(note, free.lowerBound, y, style)
            return
        }
        canvas.center(canvas.fitting(forms, line.count), line.lowerBound, line.upperBound, y, style)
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
        let forms: [String] = format.forms(data.map)
        known.append((data, forms))
        return forms
    }
}
