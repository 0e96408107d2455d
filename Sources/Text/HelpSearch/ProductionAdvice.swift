/// Decides whether advice on running a production system belongs in a reply.
enum ProductionAdvice {
    private static let products = words(
        in: """
            consul nomad vault openbao hashicorp tikv tidb cockroach cockroachdb kubernetes k8s k3s
            kubeadm openshift etcdctl etcdutl etcdserver
            """)

    /// Many answers about Raft mention these, so they count only in a question.
    private static let settings = words(in: "etcd production docker swarm pod pods")

    /// Whether a question names such a system, quotes its log, or is one that its operators ask.
    static func isWanted(by question: String, matches: [HelpMatch]) -> Bool {
        !words(in: question).isDisjoint(with: products.union(settings))
            || matches.contains { $0.isQuoted && isGiven(by: $0.entry) }
            || matches.first.map { $0.isClose && $0.entry.isAboutProduction } == true
    }

    static func isGiven(by entry: HelpEntry) -> Bool {
        entry.isAboutProduction || !words(in: entry.firstSentence).isDisjoint(with: products)
    }

    private static func words(in text: String) -> Set<Substring> {
        Set(text.lowercased().split { !$0.isLetter && !$0.isNumber })
    }
}
