import RaftSim
import Testing

@Suite("Names stand for nodes only where the grammar has one")
struct NodeNamesTests {
    private let names = NodeNames(["S1", "S2", "S3"])

    @Test(
        "names and IDs translate both ways",
        arguments: [
            ("crash S1", "crash n1"),
            ("propose S1 put S2 S3", "propose n1 put S2 S3"),
            ("propose S1 put x n2", "propose n1 put x n2"),
            ("partition S1,S2 | S3", "partition n1,n2 | n3"),
            ("cut S1->S2", "cut n1->n2"),
            ("run until value S1 == S2 on S1..S3", "run until value S1 == S2 on n1..n3"),
            ("stop when S1.vote == S2 or leader == S3", "stop when n1.vote == n2 or leader == n3"),
            (#"focus "S1 and n2 lead" S1 S2 commit"#, #"focus "S1 and n2 lead" n1 n2 commit"#),
        ])
    func bothWays(shown: String, script: String) {
        #expect(names.resolving(shown) == script)
        #expect(names.displaying(script) == shown)
    }

    @Test(
        "free text has no nodes",
        arguments: [
            "say S1", "say Now S1 and n2 lead.", #"say "Now S1 and n2 lead.""#, "mark S1",
            "mark n1",
            "title S1 wins", "ask Who? answer S1, S2 and n3", #"ask "Who?" answer S1"#,
            "switch S1", "heal  # S1 and n2", "run S1", "cluster nodes=3 names=S1..S3",
        ])
    func freeText(line: String) {
        #expect(names.resolving(line) == line)
        #expect(names.displaying(line) == line)
    }

    @Test("a letter stands for its node without the parentheses, but not in a value")
    func letters() {
        let letters = NodeNames(["(a)", "(b)"])
        #expect(letters.resolving("propose a put a b") == "propose n1 put a b")
        #expect(letters.resolving("cut (a) b") == "cut n1 n2")
        #expect(letters.resolving("propose (a) put x (b)") == "propose n1 put x (b)")
        #expect(letters.resolving("set keys=a..b") == "set keys=a..b")
    }

    @Test("a name may be a number, or another node's ID")
    func confusable() {
        #expect(NodeNames(["0", "1", "2"]).resolving("compact 1 2") == "compact n2 2")
        #expect(NodeNames(["n0", "n1"]).resolving("cut n0 n1") == "cut n1 n2")
    }
}
