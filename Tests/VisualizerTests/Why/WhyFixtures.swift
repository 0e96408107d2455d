import Narrators
import RaftSim
import TerminalUI
import TestSupport

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// Scripts that the tests of several subjects start from.
enum WhyScripts {
    static let elected = "campaign n1\nrun until leader == n1\n"
    static let settled = elected + "run 100ms\n"
    static let restarts = (1...3).map { "crash n\($0)\nrestart n\($0)\n" }.joined()

    /// Two leaders append different entries after the first; the later leader commits its own.
    static let overridden = """
        set election=1000 heartbeat=5
        campaign n1
        run until leader == n1 within 50ms
        run until applied 1 on all within 200ms
        partition n1 n2 | n3 n4 n5
        propose n1 put x lost
        propose n1 put y lost
        run 100ms
        campaign n3
        run until leader == n3 within 100ms
        propose n3 put x 2
        run until value x == 2 on n3..n5 within 200ms
        """

    /// Figure 8 (c): an entry from term 2 is on three of five nodes, and the leader is in term 4.
    static let figure8 = """
        set noop=off election=1000
        campaign n2
        run until leader == n2 within 50ms
        propose n2 put x 1
        run until applied 1 on all within 200ms
        campaign n1
        run until leader == n1 within 50ms
        partition n1 n2 | n3 n4 n5
        propose n1 put x 2
        run until n2.last == 2 within 50ms
        run 2ms
        crash n1
        heal
        campaign n5
        run until leader == n5 within 50ms
        isolate n5
        propose n5 put x 3
        run 5ms
        crash n5
        restart n1
        partition n1 n2 n3 | n4 n5
        campaign n1
        run 30ms
        campaign n1
        run until leader == n1 within 50ms
        run until n3.last == 2 within 50ms
        run 40ms
        """
}

/// Runs lines that are separated by semicolons, on a cluster with long election timeouts.
func calmModel(_ options: String, _ lines: String) throws -> Model {
    let text = "raftarium 1;cluster seed=1 election=1000 latency=5ms \(options);\(lines)"
    return Model(walkthrough: try Walkthrough(script: text.replacing(";", with: "\n")))
}

/// Types a question at the prompt, and returns the page that opens; empty if none does.
func pageAnswering(_ text: String, _ model: inout Model) -> String {
    for key in ":\(text)" { model.handle(.character(key)) }
    model.handle(.enter)
    guard let page = model.modes.page else { return "" }
    return ([page.title] + page.lines).joined(separator: "\n")
}
