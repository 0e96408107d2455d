import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Visualizer

@Suite("Snapshots in flight")
struct SnapshotInFlightTests {
    @Test("every chunk has one state, and a chunk that will be lost still counts as in flight")
    func chunkCounts() throws {
        var model = StoreViewTests.model(StoreViewTests.sending)
        model.perform("link leader n1 loss=60%")
        var foreseen = 0
        for _ in 0..<150 {
            model.perform("step")
            for row in SnapshotRow.all(in: model.world) {
                guard case .sending(let reading) = row.state else { continue }
                let counts = reading.counts
                #expect(counts.values.reduce(0, +) == reading.transfer.count)
                let doomed = model.world.network.flights.filter { flight in
                    guard case .chunk(let chunk) = flight.cargo, flight.willBeLost,
                        chunk.transfer == reading.transfer.number
                    else { return false }
                    return reading.chunks[chunk.number] == .inFlight
                }
                foreseen += doomed.count
                #expect(doomed.count <= counts[.inFlight] ?? 0)
            }
        }
        #expect(foreseen > 0)
    }
}
