import RaftSim
import Testing

struct CutLinkConditionTests {
    @Test(
        "a link counts once, whichever of its directions are cut",
        arguments: [
            ("crash n1", 0), ("cut n2 -> n1", 1), ("cut n1 n2", 1), ("isolate n1", 3),
            ("partition n1 n2", 4), ("isolate n1\nheal", 0),
        ])
    func count(commands: String, links: Int) throws {
        let text = "raftarium 1\ncluster nodes=4\n\(commands)\nexpect cuts == \(links)"
        _ = try Walkthrough(SessionParser(file: "test").parse(Array(text.utf8)))
    }
}
