import raftarium

/// The executable. All of its code is in the module `raftarium`; Package.swift says why.
@main
struct Launcher {
    static func main() { runProgram() }
}
