import Narrators
import RaftSim
import TerminalUI

/// Writes each node's keys and values into the line below its applied entries.
struct DataLine {
    let format: DataFormatter
    private let cluster: NodeTableViewModel
    private let leaderData: NodeData?
    /// Most nodes have the same data, which is formatted once.
    private var known: [(data: NodeData, forms: [String])] = []

    init(_ cluster: NodeTableViewModel, _ l10n: Localizer) {
        self.cluster = cluster
        format = DataFormatter(l10n, naming: cluster.world.tellingKeys)
        leaderData = cluster.currentLeader.flatMap(cluster.world.data)
    }

    /// - Parameter y: the row of the line; nil if the node's band has none.
    /// - Returns: the forms of a note, if the data finds no room in the line.
    mutating func draw(_ id: NodeID, on axis: LogAxis, _ y: Int?, _ canvas: inout Canvas)
        -> [String]
    {
        guard let data = cluster.world.data(of: id) else { return [] }
        let isLikeLeader: Bool = leaderData.map(data.hasSamePairs) ?? false
        // That no node has any key is not worth saying five times.
        if data.map.isEmpty, leaderData?.map.isEmpty != false { return [] }
        let forms: [String] = forms(of: data)
        let line: Range<Int> =
            y.map { canvas.longestRun(of: .logApplied, axis.start, axis.end, $0) } ?? 0..<0
        // A pair beside the line says more than a count inside it.
        let pairs: [String] = forms.count > 1 && data.map.count == 1 ? forms.dropLast() : forms
        let text: String = canvas.fitting(pairs.map { " \($0) " }, line.count - 1)
        guard let y, !text.isEmpty else {
            return forms.map { format.say("data.labeled", ["data": $0]) } + forms
        }
        let isDim: Bool = isLikeLeader && id != cluster.currentLeader
        canvas.center(text, line.lowerBound, line.upperBound, y, isDim ? .textDim : .text)
        return []
    }

    private mutating func forms(of data: NodeData) -> [String] {
        if let same = known.first(where: { $0.data.hasSamePairs(as: data) }) { return same.forms }
        let forms: [String] = format.forms(data.map)
        known.append((data, forms))
        return forms
    }
}
