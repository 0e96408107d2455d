import Platform

/// A system call that failed while starting a program or creating a folder.
package struct LaunchError: Error, Hashable, Sendable {
    /// The program or the folder.
    package var path: String
    package var code: Int32

    package init(path: String, code: Int32) { (self.path, self.code) = (path, code) }

    package var reason: String { String(cString: strerror(code)) }
}

/// A program in a process group of its own, with pipes to its standard streams.
///
/// The whole group is killed when this object goes away, or when Raftarium ends in any way.
package final class ChildProcess {
    package let id: pid_t
    /// Writing to it never blocks.
    package let input: Int32
    package let output: Int32
    package let errors: Int32

    private let janitor: Janitor
    /// Our own copy of the child's end of `input`, so that writing to it never raises SIGPIPE.
    private let inputReader: Int32
    private var status: Int32?

    /// A child that starts while another thread opens its pipes would keep those open.
    fileprivate static let spawning = Lock()

    /// - Parameters:
    ///   - command: the program, which is looked up in `PATH`, and its arguments.
    ///   - environment: variables to add to ours.
    package init(_ command: [String], in folder: String? = nil, environment: [String: String] = [:])
        throws(LaunchError)
    {
        ChildProcess.spawning.lock()
        defer { ChildProcess.spawning.unlock() }
        janitor = try Janitor(running: "kill -KILL 0")
        let (input, output, errors) = (try openPipe(), try openPipe(), try openPipe())
        defer { for end in [output.write, errors.write] { close(end) } }
        _ = fcntl(input.write, F_SETFL, O_NONBLOCK)
        (self.input, inputReader) = (input.write, input.read)
        (self.output, self.errors) = (output.read, errors.read)
        // Not every system can change the folder in `posix_spawn`.
        let prefix =
            folder.map { ["/bin/sh", "-c", #"cd "$0" && export PWD && exec "$@""#, $0] } ?? []
        do {
            id = try spawn(
                prefix + command, streams: [input.read, output.write, errors.write],
                group: janitor.id, environment: environment)
        } catch {
            for end in [input.read, input.write, output.read, errors.read] { close(end) }
            throw error
        }
    }

    deinit {
        end()
        for end in [input, inputReader, output, errors] { close(end) }
    }

    /// Runs a program on our terminal to its end. Meanwhile, ctrl-c is meant for that program.
    /// - Parameter input: what it reads in place of the keyboard.
    /// - Returns: its exit code.
    package static func runInForeground(_ command: [String], input: [UInt8]? = nil) -> Int32 {
        var (interrupt, quit) = (sigaction(), sigaction())
        sigaction(SIGINT, nil, &interrupt)
        sigaction(SIGQUIT, nil, &quit)
        signal(SIGINT, SIG_IGN)
        signal(SIGQUIT, SIG_IGN)
        defer {
            sigaction(SIGINT, &interrupt, nil)
            sigaction(SIGQUIT, &quit, nil)
        }
        do {
            let id =
                if let input { try start(command, feeding: input) } else {
                    try spawn(command, streams: [], group: getpgrp())
                }
            return exitCode(waitForExit(of: id))
        } catch {
            return 127
        }
    }

    /// Returns once the program has been given all of its input, or has ended.
    private static func start(_ command: [String], feeding input: [UInt8]) throws(LaunchError)
        -> pid_t
    {
        let ends = try openPipe()
        defer { close(ends.write) }
        let id: pid_t
        do {
            defer { close(ends.read) }
            id = try spawn(command, streams: [ends.read], group: getpgrp())
        }
        let former = signal(SIGPIPE, SIG_IGN)
        defer { signal(SIGPIPE, former) }
        var rest = input[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { write(ends.write, $0.baseAddress, $0.count) }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { break }
            rest.removeFirst(count)
        }
        return id
    }

    /// Starts a program that reads an open file. Its error messages are dropped.
    /// - Returns: the process to wait for, and the descriptor of its output.
    package static func startFilter(_ command: [String], reading file: Int32) throws(LaunchError)
        -> (id: pid_t, output: Int32)
    {
        let ends = try openPipe()
        let null = open("/dev/null", O_WRONLY | O_CLOEXEC)
        defer { for end in [ends.write, null] { close(end) } }
        do {
            let id = try spawn(command, streams: [file, ends.write, null], group: getpgrp())
            return (id, ends.read)
        } catch {
            close(ends.read)
            throw error
        }
    }

    /// Runs a program to its end, or kills it if the current task is canceled.
    /// - Parameter givesUp: asked many times a second; true cancels the program too.
    /// - Returns: its exit code, and what it printed to standard output and standard error.
    package static func run(
        _ command: [String], in folder: String? = nil, environment: [String: String] = [:],
        givesUp: () -> Bool = { false }
    ) throws(LaunchError) -> (code: Int32, output: String, errors: String) {
        let child = try ChildProcess(command, in: folder, environment: environment)
        var streams = [child.output, child.errors].map {
            pollfd(fd: $0, events: Int16(POLLIN), revents: 0)
        }
        var texts: [[UInt8]] = [[], []]
        while streams.contains(where: { $0.fd >= 0 }) {
            if Task.isCancelled || givesUp() {
                throw LaunchError(path: command[0], code: ECANCELED)
            }
            guard poll(&streams, 2, 50) > 0 else { continue }
            for index in 0..<2 where streams[index].revents != 0 {
                if texts[index].appendRead(from: streams[index].fd) == 0 { streams[index].fd = -1 }
            }
        }
        let printed = texts.map { String(decoding: $0, as: UTF8.self) }
        return (child.wait(), printed[0], printed[1])
    }

    /// Sends a signal to the program and to everything that it started.
    func send(_ signal: Int32) { if status == nil { kill(-janitor.id, signal) } }

    /// Kills the program, unless it has ended.
    /// - Returns: its exit code, or 128 plus the number of the signal that ended it.
    @discardableResult
    func end() -> Int32 {
        send(SIGKILL)
        return wait()
    }

    /// Gives a program that has closed its output a moment to end by itself.
    /// - Returns: what `end` would; nil if it still runs.
    func exitCodeIfEnded() -> Int32? {
        for _ in 0..<100 where status == nil {
            var raw: Int32 = 0
            if waitpid(id, &raw, WNOHANG) == id { status = raw } else { usleep(500) }
        }
        return status == nil ? nil : wait()
    }

    private func wait() -> Int32 {
        let raw = status ?? waitForExit(of: id)
        status = raw
        return exitCode(raw)
    }

    var usage: ProcessUsage { ProcessUsage(id: id) }

    /// Nil if the program has ended, or if the system does not report it.
    var cpuNanoseconds: Int? { status == nil ? usage.cpuNanoseconds : nil }

    /// Whether the program has read all of its input, and is blocked in a read of more. False if
    /// the system does not report it.
    var isWaitingForInput: Bool {
        var stream = pollfd(fd: inputReader, events: Int16(POLLIN), revents: 0)
        let call = FileManager.default.contents(atPath: "/proc/\(id)/syscall") ?? Data()
        // The number of `read` on x86-64 and on ARM64, and the descriptor.
        return poll(&stream, 1, 0) == 0
            && ["0 0x0 ", "63 0x0 "].contains { call.starts(with: $0.utf8) }
    }
}

/// A new folder that is removed when this object goes away, or when Raftarium ends in any way.
package final class TemporaryFolder {
    package let path: String
    private let janitor: Janitor

    package init() throws(LaunchError) {
        // Where programs cannot run in TMPDIR, Go's users set GOTMPDIR.
        let parent = ["GOTMPDIR", "TMPDIR"].compactMap { ProcessInfo.processInfo.environment[$0] }
            .first { !$0.isEmpty }
        var template = Array(
            ((parent ?? "/tmp") + "/raftarium-" + String(repeating: "X", count: 6)).utf8CString)
        guard mkdtemp(&template) != nil else {
            throw LaunchError(path: parent ?? "/tmp", code: errno)
        }
        path = String(decoding: template.dropLast().map(UInt8.init(bitPattern:)), as: UTF8.self)
        ChildProcess.spawning.lock()
        defer { ChildProcess.spawning.unlock() }
        // A compiler that is being killed at the same moment may still create a file.
        janitor = try Janitor(running: #"rm -rf "$0" || { sleep 1; rm -rf "$0"; }"#, path)
    }
}

/// A shell in a new process group that cleans up once its input is closed. The system closes that
/// input even if Raftarium crashes or is killed.
private final class Janitor {
    let id: pid_t
    private let lifeline: Int32

    init(running cleanup: String, _ argument: String = "sh") throws(LaunchError) {
        let ends = try openPipe()
        let null = open("/dev/null", O_WRONLY | O_CLOEXEC)
        defer { for end in [ends.read, null] { close(end) } }
        lifeline = ends.write
        let script = "trap '' HUP INT QUIT TERM; read -r _; " + cleanup
        id = try spawn(
            ["/bin/sh", "-c", script, argument], streams: [ends.read, null, null], group: 0)
    }

    deinit {
        close(lifeline)
        _ = waitForExit(of: id)
    }
}

/// A mutex that a throwing initializer can hold while it sets its properties.
private struct Lock: Sendable {
    nonisolated(unsafe) private let mutex = UnsafeMutablePointer<pthread_mutex_t>.allocate(
        capacity: 1)

    init() { pthread_mutex_init(mutex, nil) }

    func lock() { pthread_mutex_lock(mutex) }
    func unlock() { pthread_mutex_unlock(mutex) }
}

private func openPipe() throws(LaunchError) -> (read: Int32, write: Int32) {
    var ends: [Int32] = [0, 0]
    guard pipe(&ends) == 0 else { throw LaunchError(path: "pipe", code: errno) }
    for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
    return (ends[0], ends[1])
}

/// The code that a shell would report for a wait status.
private func exitCode(_ status: Int32) -> Int32 {
    status & 0x7F == 0 ? status >> 8 & 0xFF : 128 + status & 0x7F
}

private func waitForExit(of process: pid_t) -> Int32 {
    var status: Int32 = 0
    while waitpid(process, &status, 0) < 0, errno == EINTR {}
    return status
}

/// - Parameter group: the process group to join, or 0 for a new one.
private func spawn(
    _ command: [String], streams: [Int32], group: pid_t, environment: [String: String] = [:]
) throws(LaunchError) -> pid_t {
    #if canImport(Darwin)
        var actions: posix_spawn_file_actions_t?
        var attributes: posix_spawnattr_t?
    #else
        var actions = posix_spawn_file_actions_t()
        var attributes = posix_spawnattr_t()
    #endif
    posix_spawn_file_actions_init(&actions)
    posix_spawnattr_init(&attributes)
    defer {
        posix_spawn_file_actions_destroy(&actions)
        posix_spawnattr_destroy(&attributes)
    }
    for (target, stream) in streams.enumerated() {
        posix_spawn_file_actions_adddup2(&actions, stream, Int32(target))
    }
    // The child must not inherit the signals that our screen blocks or ignores.
    var (none, all) = (sigset_t(), sigset_t())
    sigemptyset(&none)
    sigfillset(&all)
    posix_spawnattr_setsigmask(&attributes, &none)
    posix_spawnattr_setsigdefault(&attributes, &all)
    posix_spawnattr_setpgroup(&attributes, group)
    posix_spawnattr_setflags(
        &attributes, Int16(POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF))
    let variables = ProcessInfo.processInfo.environment.merging(environment) { $1 }
    var arguments: [UnsafeMutablePointer<CChar>?] = command.map { strdup($0) } + [nil]
    var settings: [UnsafeMutablePointer<CChar>?] = variables.map { strdup("\($0)=\($1)") } + [nil]
    defer { for string in arguments + settings { free(string) } }
    var process: pid_t = 0
    let code = posix_spawnp(&process, command[0], &actions, &attributes, &arguments, &settings)
    guard code == 0 else { throw LaunchError(path: command[0], code: code) }
    return process
}

extension [UInt8] {
    /// Appends what one `read` returns.
    /// - Returns: the number of bytes; 0 at the end of the stream, and -1 if interrupted.
    mutating func appendRead(from descriptor: Int32) -> Int {
        withUnsafeTemporaryAllocation(of: UInt8.self, capacity: 1 << 16) { buffer in
            let count = read(descriptor, buffer.baseAddress, buffer.count)
            if count > 0 { self += UnsafeBufferPointer(rebasing: buffer[..<count]) }
            return count < 0 && errno != EINTR ? 0 : count
        }
    }
}
