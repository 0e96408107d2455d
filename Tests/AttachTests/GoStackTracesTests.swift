import Testing

@testable import AttachProcess

@Suite("The user's lines in a dump of goroutines")
struct GoStackTracesTests {
    /// Only files that exist count as the user's.
    private let folder =
        #filePath.split(separator: "/").dropLast(2).map { "/" + $0 }.joined()
        + "/EndToEnd/mit_lab/raft"

    /// A goroutine that line 58 has started. Without lines, it runs on another thread.
    private func goroutine(_ state: String, at lines: Int...) -> String {
        let frames = lines.map { "raft.work()\n\t\(folder)/raft.go:\($0) +0x1d\n" }
        let missing = "\tgoroutine running on other thread; stack unavailable\n"
        return "goroutine 7 gp=0xc000 m=nil [\(state)]:\n"
            + (lines.isEmpty ? missing : frames.joined())
            + "created by raft.Make in goroutine 1\n\t\(folder)/raft.go:58 +0x31\n\n"
    }

    private func locations(_ goroutines: String..., isBusy: Bool) -> [String] {
        GoStackTraces(sourceFolder: folder).locations(inDump: goroutines.joined(), isBusy: isBusy)
    }

    @Test(arguments: ["running", "runnable", "syscall", "GC assist wait"])
    func aBusyGoroutineIsFoundAmongWaitingOnes(state: String) {
        let (sleeper, busy) = (goroutine("sleep", at: 102), goroutine(state, at: 20, 30))
        #expect(locations(sleeper, busy, isBusy: true) == ["raft.go:20", "raft.go:30"])
    }

    @Test(arguments: ["sleep, synctest bubble 1", "chan receive", "select", "sync.Cond.Wait"])
    func aWaitingGoroutineIsNotBlamedForALoop(state: String) {
        #expect(locations(goroutine(state, at: 102), goroutine("running"), isBusy: true) == [])
    }

    @Test func onlyAWaitThatIsNotDurableStopsVirtualTime() {
        let traces = GoStackTraces(sourceFolder: folder)
        let harmless: String =
            goroutine("chan send (durable), synctest bubble 1", at: 10)
            + goroutine("sync.Mutex.Lock", at: 20)
        #expect(traces.waitThatStopsTime(inDump: harmless) == nil)
        let foreign: String = goroutine("sync.Mutex.Lock, synctest bubble 1", at: 30)
        #expect(traces.waitThatStopsTime(inDump: harmless + foreign) == ["raft.go:30"])
    }

    @Test func aBlockedProcessIsWhereItWaits() {
        let blocked = goroutine("chan send", at: 10, 20, 30, 40)
        #expect(locations(blocked, isBusy: false) == ["raft.go:10", "raft.go:20", "raft.go:30"])
    }
}
