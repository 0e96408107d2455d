import RaftSim
import Narrators

/// Formats the progress of a snapshot transfer.
struct TransferFormatter: Localizing {
    let l10n: Localizer

    init(_ l10n: Localizer) { self.l10n = l10n }

    /// How many chunks of a transfer are in each state, in a long and a short form.
    func chunkForms(_ viewModel: TransferViewModel) -> [String] {
        let counts = viewModel.counts
        let again = viewModel.transfer.resent
        let names: [(state: TransferViewModel.Chunk, long: String, short: String)] = [
            (.acknowledged, say("snapshots.acknowledged"), say("snapshots.acked")),
            (.arrived, say("snapshots.arrived"), say("snapshots.there")),
            (.inFlight, say("snapshots.onTheirWay"), say("snapshots.fly")),
            (.lost, say("snapshots.missing"), say("snapshots.missing")),
            (.unsent, say("snapshots.toBeSent"), say("snapshots.toGo")),
        ]
        return [true, false].map { isLong in
            var parts = names.compactMap { name in
                counts[name.state].map { "\($0) \(isLong ? name.long : name.short)" }
            }
            if again > 0 {
                parts.append(
                    say(isLong ? "snapshots.sentAgain" : "snapshots.again", ["again": again]))
            }
            return parts.joined(separator: ", ")
        }
    }

    /// How many bytes the receiver holds.
    func bytes(_ viewModel: TransferViewModel) -> String {
        say(
            "snapshots.of",
            [
                "received": l10n.size(viewModel.bytesReceived),
                "size": l10n.size(viewModel.transfer.size),
            ])
    }
}
