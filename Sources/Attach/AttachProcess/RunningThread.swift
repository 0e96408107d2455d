import Platform

/// The thread that keeps another process busy.
///
/// Go prints the stack of a running goroutine only if that goroutine's thread gets the signal. A
/// signal to the whole process often goes to an idle thread, especially on a busy machine.
struct RunningThread {
    private let process: pid_t
    private let id: pid_t

    /// Of the threads that run or wait for a processor, finds the one that has run the longest.
    /// Nil if there is none, or if the system does not report it.
    init?(of process: pid_t) {
        let folder = "/proc/\(process)/task"
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        let running: [(id: pid_t, ticks: Int)] = names.compactMap { name in
            let status = try? String(contentsOfFile: "\(folder)/\(name)/stat", encoding: .utf8)
            // The program's name is in parentheses, and may contain anything. See proc(5).
            let fields = status?.split(separator: ")").last?.split(separator: " ") ?? []
            guard fields.count > 12, fields[0] == "R", let id = pid_t(name),
                let user = Int(fields[11]), let system = Int(fields[12])
            else { return nil }
            return (id, user + system)
        }
        guard let longest = running.max(by: { $0.ticks < $1.ticks }) else { return nil }
        (self.process, id) = (process, longest.id)
    }

    /// - Returns: whether the signal was sent.
    func send(_ signal: Int32) -> Bool {
        // Swift imports neither this GNU extension nor `syscall`.
        typealias ThreadKill = @convention(c) (pid_t, pid_t, Int32) -> Int32
        guard let tgkill = dlsym(nil, "tgkill") else { return false }
        return unsafeBitCast(tgkill, to: ThreadKill.self)(process, id, signal) == 0
    }
}
