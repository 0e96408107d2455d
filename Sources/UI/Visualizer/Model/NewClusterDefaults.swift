import RaftSim

extension Options {
    /// The options of a cluster that is started on a terminal. As in the tour, one batch of
    /// proposals fills the log, and a snapshot travels in chunks that are slow enough to watch.
    package static var ofTerminalSession: Options {
        var options = Options.ofNewSession
        options.gcLimit = 10
        options.chunk = 1 << 10
        options.bandwidth = 200 << 10
        return options
    }
}

extension ClusterPlan {
    /// Takes the options in which a session differs from a script, unless the line sets them.
    mutating func adopt(defaults: Options) {
        if !names(option: "ordered") { options.ordered = defaults.ordered }
        if !names(option: "gc-limit") { options.gcLimit = defaults.gcLimit }
        if !names(option: "chunk") { options.chunk = defaults.chunk }
        if !names(option: "bandwidth") { options.bandwidth = defaults.bandwidth }
    }
}
