import AttachCore
import Localization
import Narrators

/// The end of a report, which is what stays on the screen.
extension AttachReportFormatter {
    /// A paragraph for each failure of any layer, and one for a raftstore that was not tested.
    package var ending: [String] {
        let failures = report.ownFailures
        var paragraphs: [String] = zip(1..., failures).map { number, failure in
            let start =
                failures.count == 1
                ? say("attach.ending.only") : label(number, layer: failure.layer)
            let headline = narrator.headline(failure.item.failing.finding)
            return paragraph([start, headline, circumstances(of: failure.item)].compactMap(\.self))
        }
        if case .notBuilt = report.store { paragraphs.append(say("attach.ending.storeNotTested")) }
        return paragraphs
    }

    /// Such as "Failure 2, with the raftstore:".
    private func label(_ number: Int, layer: Int) -> String {
        guard report.layers.count > 1 else {
            return say("attach.ending.numbered", "number" => number)
        }
        return layer == 0
            ? say("attach.ending.inRaft", "number" => number)
            : say("attach.ending.withStore", "number" => number)
    }

    private func circumstances(of item: AttachReport.Case) -> String? {
        guard item.failing.isRepeatable else { return say("attach.ending.seenOnce") }
        return switch item.circumstances {
        case nil: nil
        case .noFault: say("attach.ending.noFault")
        case .usualFaults: say("attach.ending.anyFaults")
        case .pause: say("attach.pause.advice")
        case .harshFaults(let faults): say("attach.needsHarshFaults", "faults" => list(faults))
        }
    }
}
