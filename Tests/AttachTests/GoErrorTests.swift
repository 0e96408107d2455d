import Testing

@testable import AttachGo

@Suite("Whose fault a failed build is")
struct GoErrorTests {
    @Test(
        "Go's messages about a store tell it",
        arguments: [
            ("/kv/peer.go:7:2: cannot use engines as *badger.DB value", "compile"),
            ("/kv/peer.go:7:2: undefined: badger.Sequence", "notInStandIn"),
            ("/kv/\(GoOverlay.marker)_node.go:7:2: undefined: newPeer", "incompatible"),
            ("link: mapping output file failed: No space left on device", "machine"),
        ])
    func store(output: String, expected: String) {
        let error = GoError(adapterBuild: "# kv\n" + output, isOwnCodeBuilt: false)
        #expect("\(error)".hasPrefix(expected))
    }
}
