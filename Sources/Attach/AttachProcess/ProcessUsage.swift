import Platform

/// What the operating system reports about another process.
struct ProcessUsage: WatchedProcess {
    let id: pid_t

    var residentBytes: Int? { size?.resident }

    #if os(macOS)
        var cpuNanoseconds: Int? {
            // The times are in Mach ticks, which are nanoseconds only on Intel.
            var tick = mach_timebase_info_data_t()
            guard let task, mach_timebase_info(&tick) == KERN_SUCCESS else { return nil }
            let ticks = Int(task.pti_total_user + task.pti_total_system)
            return ticks * Int(tick.numer) / Int(tick.denom)
        }

        var size: (resident: Int, mapped: Int)? {
            task.map { (Int($0.pti_resident_size), Int($0.pti_virtual_size)) }
        }

        var isRunnable: Bool? { task.map { $0.pti_numrunning > 0 } }

        private var task: proc_taskinfo? {
            var task = proc_taskinfo()
            let size = Int32(MemoryLayout<proc_taskinfo>.size)
            return proc_pidinfo(id, PROC_PIDTASKINFO, 0, &task, size) == size ? task : nil
        }
    #else
        var cpuNanoseconds: Int? {
            var (clock, time) = (clockid_t(), timespec())
            guard clock_getcpuclockid(id, &clock) == 0, clock_gettime(clock, &time) == 0 else {
                return nil
            }
            return time.tv_sec * 1_000_000_000 + time.tv_nsec
        }

        var size: (resident: Int, mapped: Int)? {
            let sizes = try? String(contentsOfFile: "/proc/\(id)/statm", encoding: .utf8)
            let pages = sizes?.split(separator: " ").compactMap { Int($0) } ?? []
            let pageSize = sysconf(Int32(_SC_PAGESIZE))
            return pages.count < 2 ? nil : (pages[1] * pageSize, pages[0] * pageSize)
        }

        var isRunnable: Bool? {
            access("/proc/\(id)/task/\(id)/stat", R_OK) == 0 ? RunningThread(of: id) != nil : nil
        }
    #endif
}
