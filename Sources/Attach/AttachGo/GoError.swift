import AttachProcess

/// Why no adapter can be built for a folder.
package enum GoError: Error, Hashable, Sendable {
    /// There is no `go` in `PATH`.
    case noGo(required: GoVersion)
    case oldGo(found: GoVersion, required: GoVersion)
    /// Go cannot run here, for example because go.mod is malformed.
    case goFailed(output: String)
    case noFolder(path: String)
    case noPackage(folder: String)
    case severalPackages(folders: [String])
    /// The user's code does not compile. The output is Go's, with absolute paths.
    case compile(output: String)
    /// Go cannot find or download a package that the user's code imports.
    case missingDependencies(output: String)
    /// The user's code compiles, but lacks something that the adapter uses.
    case incompatible(output: String)
    /// The raftstore uses a name that our stand-in for badger lacks. The real one may lack it too.
    case notInStandIn(output: String)
    /// The machine has run out of space or memory.
    case machine(output: String)
    /// TinyKV's `newRaft` is still the skeleton's.
    case skeleton
    /// The raftstore applies entries on a goroutine of its own, as this line shows.
    case applyWorker(location: String)
    /// The kind of package has no field with this name for the user to point out.
    case unknownField(name: String, known: [String])
    /// A temporary file cannot be written, or a program cannot start.
    case system(LaunchError)
}

/// A release of Go, such as 1.19.
package struct GoVersion: Hashable, Comparable, Sendable, CustomStringConvertible {
    package let minor: Int

    package init(minor: Int) { self.minor = minor }

    /// Reads the output of `go version`, such as "go version go1.19.8 linux/amd64".
    init?(output: String) {
        guard let start = output.firstRange(of: "go1.")?.upperBound,
            let minor = Int(output[start...].prefix(while: \.isNumber))
        else { return nil }
        self.minor = minor
    }

    package var description: String { "1.\(minor)" }

    package static func < (one: GoVersion, other: GoVersion) -> Bool { one.minor < other.minor }
}
