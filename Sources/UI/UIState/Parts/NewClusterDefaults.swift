import RaftSim

extension Options {
    /// The options of a cluster that is started on a terminal. As in the tour, one batch of
    /// proposals fills the log, and a snapshot travels in chunks that are slow enough to watch.
    package static var ofTerminalSession: Options {
        var options = Options.ofNewSession
        options.gcLimit = tourLimit
        options.chunk = 1 << 10
        options.bandwidth = 200 << 10
        return options
    }

    /// A batch of ten proposals and the leader's no-op just exceed this.
    private static let tourLimit = 10

    /// These defaults under a rule set. Without a no-op, the batch alone has to fill the log.
    package func ofNewCluster(under rules: RuleSet) -> Options {
        var options = under(rules)
        if options.gcLimit == Self.tourLimit, !options.noop { options.gcLimit -= 1 }
        return options
    }
}

extension ClusterPlan {
    /// Takes the options in which a session differs from a script, unless the line sets them.
    package mutating func adopt(defaults: Options) {
        if !names(option: "ordered") { options.ordered = defaults.ordered }
        if !names(option: "gc-limit") { options.gcLimit = defaults.gcLimit }
        if !names(option: "chunk") { options.chunk = defaults.chunk }
        if !names(option: "bandwidth") { options.bandwidth = defaults.bandwidth }
    }
}
