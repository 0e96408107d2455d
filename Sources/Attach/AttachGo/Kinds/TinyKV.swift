import AttachCore

extension GoKind {
    /// A solution to project 2 of TinyKV, at any point from the first election on.
    static let tinykv = GoKind(name: "tinykv") { source in
        source.contains("func newRaft(") && source.importPath(endingIn: "eraftpb") != nil
    } obstacle: { source in
        let returns = source.statements(ofFunction: " newRaft(")?.filter { $0.contains("return") }
        return returns == ["return nil"] ? .skeleton : nil
    } binding: { source in
        let (hasRawNode, written) = (source.hasRawNode, source.writtenStage)
        let hasLog = written > .elections || !source.isStub(") nextEnts(")
        let files = hasRawNode ? ["rawnode"] + (source.skipsHasReady ? ["eager"] : []) : ["early"]
        return HostBinding(
            folder: "_intree/tinykv", files: ["binding"] + files,
            messages: source.importPath(endingIn: "eraftpb") ?? "",
            stage: hasRawNode ? .snapshots : hasLog ? .replication : .elections, written: written)
    }
}

extension GoSource {
    /// The last part of the lab that has code, whether or not it works: 2AA, 2AB, 2AC or 2C.
    fileprivate var writtenStage: Stage {
        if hasRawNode { return hasSnapshots ? .snapshots : .persistence }
        // Part 2AA often has all of log.go, or an empty MsgAppend and a handler that steps down.
        let sendsEntries = ["Entries:", ".Entries = "].flatMap(lines).contains {
            $0.file != "rawnode.go" && !$0.text.contains("nil") && !$0.text.contains("MsgPropose")
        }
        let accepts = !isStub(") nextEnts(") || isWritten(") handleAppendEntries(")
        return sendsEntries && accepts || isWritten(") handleSnapshot(") ? .replication : .elections
    }

    private var hasSnapshots: Bool {
        isWritten(") handleSnapshot(")
            || lines(containing: "MessageType_MsgSnapshot").contains {
                $0.text.contains("MsgType:") || $0.text.contains("MsgType = ")
            }
    }

    /// Whether RawNode is complete, or should be because part 2C has begun.
    fileprivate var hasRawNode: Bool {
        guard isWritten(" NewRawNode("), isWritten("RawNode) Ready(") else { return false }
        if hasSnapshots { return true }
        // The tests of part 2AC pass without Messages.
        return ["Messages:", "Messages =", "Messages=", ".Messages,"].contains { contains($0) }
            && isWritten("RawNode) Advance(") && (isWritten("RawNode) HasReady(") || skipsHasReady)
    }

    /// Whether the raftstore takes its Readys without HasReady, which then need not work.
    fileprivate var skipsHasReady: Bool {
        let store = GoSource(folder: folder.parentFolder + "/kv/raftstore")
        return store.lines(containing: ".HasReady(").isEmpty
            && !store.lines(containing: ".Ready()").isEmpty
    }

    /// Whether a function exists, and is no more than the skeleton's or a placeholder.
    fileprivate func isStub(_ signature: String) -> Bool {
        statements(ofFunction: signature)?.allSatisfy { line in
            ["return", "return nil", "return nil, nil", "return false", "return Ready{}"]
                .contains(line) || ["panic(", "log."].contains(where: line.hasPrefix)
        } ?? false
    }

    private func isWritten(_ signature: String) -> Bool {
        statements(ofFunction: signature) != nil && !isStub(signature)
    }
}
