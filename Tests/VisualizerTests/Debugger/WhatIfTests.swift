import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Debugger
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Changing the past")
struct WhatIfTests {
    /// n3 misses an entry, and so loses the election after the leader has crashed.
    static let lostElection = """
        campaign n1
        run 40ms
        isolate n3
        propose leader put x 1
        run 30ms
        crash leader
        heal
        campaign n3
        run 30ms
        """

    @Test("the list opens on the caption that the author has turned to")
    func visitedCaption() {
        var model = recorded("run 50ms\nsay \"Typo\"\nmark \"Next\"\nrun 50ms\nsay \"Two\"")
        press("⇞=", on: &model)
        #expect(model.state.entryToEdit.map(model.state.text(of:)) == "Typo")
    }

    private func recorded(_ session: String, seed: UInt64 = 1) -> Model {
        modelAfter(session, seed: seed, size: Size(width: 80, height: 24), isRecorded: true)
    }

    private func entry(_ line: String, in model: Model) throws -> PastEntry {
        try #require(model.state.pastEntries().first { model.state.text(of: $0).hasPrefix(line) })
    }

    private func change(_ line: String, to new: String?, in model: inout Model) throws {
        model.change(try entry(line, in: model), to: new)
        while model.state.isSearching { model.advanceSearch() }
    }

    private func reopened(_ model: inout Model) throws -> Walkthrough {
        model.hasQuit = true
        return try Walkthrough(Session(script: model.takeRecord().joined(separator: "\n")))
    }

    /// A branch's digest, clock and narration.
    private func state(of name: String, in runner: SessionRunner) throws -> [String] {
        let history = try #require(runner.history)
        let branch = try #require(history.branch(named: name))
        let world = try #require(history.world(at: Place(branch: branch.id, moves: .max)))
        return ["\(world.digest) \(world.now) \(branch.tip.moves)"]
            + runner.narration.filter {
                $0.narration.removableText != nil && history.isPast($0.place, of: branch)
            }.map { "\($0.place.moves) \($0.narration)" }.sorted()
    }

    @Test("three keys show the lost election beside the one without the isolation")
    func withoutIsolation() throws {
        var model = recorded(Self.lostElection)
        model.state.clearNotice()
        var wide: Model = model
        wide.handle(.resize(Size(width: 180, height: 24)))
        #expect(screen(of: wide).text.contains("= what if"))
        press("=⇞j-", on: &model)
        let text = screen(of: model).text
        #expect(text.contains("Without the isolation of n3,") && text.contains("n3 wins term 2"))
        #expect(text.contains("heal has no effect"), "\(text)")
        #expect(model.history.branch(named: "main")?.journal.count == 6)
    }

    @Test(
        "an edit that changes nothing keeps the digests, and every edit replays", .slow,
        arguments: 1...tiered(fast: 4, extended: 300))
    func randomEdits(seed: Int) throws {
        var random = Random(seed: UInt64(seed))
        func pick<Item>(_ items: [Item]) -> Item { items[random.next(below: items.count)] }
        var model = recorded("set loss=\(pick([0, 10]))%\nrun 250ms", seed: UInt64(seed))
        func action() -> String {
            let node = "n\(pick([1, 2, 3, 4, 5]))"
            let message = pick([0] + model.world.network.flights.map(\.number))
            return pick([
                "crash leader", "crash \(node)", "restart \(node)", "isolate \(node)", "heal",
                "propose leader put x \(message)", "campaign \(node)", "set prevote=on",
                "drop m\(message)", "deliver m\(message)", "partition majority | minority",
            ])
        }
        for number in 0..<30 {
            let waits = ["step", "step 3", "run 3ms", "run 120ms", "step tick"]
            let notes = ["say \"\(number)\"", "mark \"\(number)\""]
            model.perform(pick([action(), action(), pick(waits), pick(waits), pick(notes)]))
        }
        var states = ["main": try state(of: "main", in: model.runner)]
        for round in 0..<4 {
            let (parent, entries) = (model.history.branch.name, model.state.pastEntries())
            let entry = pick(entries.filter { $0.narrated == nil })
            model.select(entry)
            let edits: [(PastEntry?, String?)] = [(entry, nil), (entry, action()), (nil, action())]
            let edit: (PastEntry?, String?) =
                round % 2 == 0 ? (entry, model.state.text(of: entry)) : pick(edits)
            model.change(edit.0, to: edit.1)
            while model.state.isSearching { model.advanceSearch() }
            let new = try state(of: model.history.branch.name, in: model.runner)
            if round % 2 == 0 {
                #expect(model.history.branch.name != parent && new == states[parent])
                let notes: [String]? = model.comparisonNotes
                #expect(
                    notes == []
                        || notes == nil && model.input.notice?.text.contains("note") == false)
            }
            for (name, old) in states { #expect(try state(of: name, in: model.runner) == old) }
            states[model.history.branch.name] = new
        }
        let replay = try reopened(&model)
        #expect(replay.tidied() != nil)
        for (name, old) in states {
            #expect(try state(of: name, in: replay.runner) == old, "\(name)")
        }
    }

    @Test("a key aims at the leader unless a node was chosen, and recordings keep that")
    func intent() throws {
        for (keys, victim) in [("x", 2), ("glx", 2), ("1x", 1)] {
            var model = recorded("campaign n1\nrun 40ms")
            press(keys, on: &model)
            model = Model(walkthrough: try reopened(&model))
            try change("campaign n1", to: "campaign n2", in: &model)
            #expect(model.world.nodes.filter { !$0.isUp }.map(\.id) == [NodeID(victim)], "\(keys)")
            #expect(
                screen(of: model).text.contains("crash leader became crash n2") == (victim == 2))
        }
    }

    @Test("an action that no longer applies is skipped and listed")
    func skipped() throws {
        var model = recorded("run 1ms\ncampaign n1\nrun until sent MsgVote\ndrop m1\ncrash n4")
        try change("campaign n1", to: "crash n4", in: &model)
        let notes = try #require(model.comparisonNotes)
        #expect(notes.count == 2 && model.history.journal.count == 1)
        #expect(notes.joined().contains("skipped drop m1: that message is not in flight"))
        #expect(notes.joined().contains("skipped crash n4: n4 is down"))
    }

    @Test(
        "the end of a fault follows the fault",
        arguments: [("crash", "restart"), ("freeze", "thaw"), ("isolate", "heal")])
    func repair(fault: String, repair: String) throws {
        var model = recorded("campaign n1\nrun 40ms\n\(fault) leader\nrun 9ms\n\(repair) n1")
        try change("campaign n1", to: "campaign n2", in: &model)
        #expect(model.history.journal.last?.input.description == "\(repair) n2")
        try change(fault, to: "freeze n4", in: &model)
        #expect(model.history.journal.last?.input.description == "thaw n4")
    }

    @Test(
        "what no longer happens is listed with its reason",
        arguments: [
            (
                "crash n3", "propose n1 put x 1\nrun 99ms\nrestart n3",
                "skipped restart n3: n3 is up."
            ),
            (
                "campaign n3", "crash n1\npropose leader put x 1\npropose leader put y 1",
                "x 1 and 1 more proposal"
            ),
            ("campaign n2", "campaign n1", "campaign n1 has no effect"),
            ("disk n2 full", "disk n2 ok", "disk n2 ok has no effect"),
            ("crash n1", "expect leaders == 0", "dropped expect leaders == 0"),
            ("crash n1", "expect leaders == 0\nexpect no violation", "Dropped 2 checks"),
        ])
    func notes(removed: String, rest: String, note: String) throws {
        var model = recorded("tick n1 30\nrun 40ms\n\(removed)\nrun 40ms\n\(rest)")
        try change(removed, to: nil, in: &model)
        let notes = try #require(model.comparisonNotes)
        #expect(notes.count == 1 && notes[0].contains(note), "\(notes)")
        model = Model(walkthrough: try reopened(&model))
        model.acceptCommand("compare")
        #expect(model.comparisonNotes == notes)
    }

    @Test("a later caption is unchecked until it is confirmed, also in recordings")
    func unchecked() throws {
        var model = recorded(
            "say \"one\"\ncrash n2\nrun 300ms\nsay \"two\"\nrun 99ms\nsay \"three\"")
        try change("crash n2", to: nil, in: &model)
        #expect(model.state.captions.map(\.text) == ["(unchecked) three"])
        press("⎋=/thr\n;\n", on: &model)
        #expect(model.state.captions.map(\.text) == ["three"])
        let lines = try #require(try reopened(&model).tidied()).lines.filter(\.command.isNarration)
        #expect(
            lines.map(\.description) == [#"say "one""#, #"unchecked say "two""#, #"say "three""#])
    }

    @Test("a burst is one row, and the editor keeps a crash's keep=0 without showing it")
    func rows() throws {
        var model = recorded("campaign n1\nrun 40ms")
        press("P2x", on: &model)
        #expect(model.state.pastEntries().map(model.state.text).dropFirst(2) == ["crash n2"])
        try change("propose", to: nil, in: &model)
        try change("crash", to: "crash n3", in: &model)
        #expect(
            model.history.journal.map(\.input.description) == ["campaign n1", "crash n3 keep=0"])
    }

    @Test("a message with the same number but other contents is left alone")
    func otherMessage() throws {
        var model = recorded("campaign n1\nrun until sent MsgVote\ndrop m1\nrun 1ms")
        try change("campaign n1", to: "campaign n2", in: &model)
        #expect(model.history.journal.count == 1 && model.world.network.flight(1) != nil)
    }

    @Test("a later set command does not bring back a removed option")
    func options() throws {
        var model = recorded("set prevote=on\nrun 5ms\nset checkquorum=on")
        try change("set prevote", to: nil, in: &model)
        #expect(!model.world.options.prevote && model.world.options.checkquorum)
    }

    @Test("a line that is no action stays in the prompt, and changes nothing")
    func badLine() throws {
        for line in ["crash n9", "crahs n1", "run 1s", "cluster nodes=3", "wait", ""] {
            var model = recorded(Self.lostElection)
            try change("isolate", to: line, in: &model)
            #expect(model.input.hasError && model.modes.prompt?.field.text == line, "\(line)")
            #expect(model.history.branches.count == 1 && model.history.isAtTip)
        }
    }

    @Test("a long replay can be canceled, and the recording stays valid")
    func cancel() throws {
        var model = recorded("crash n5\nrun 30s")
        let place = model.history.place
        press("=⇞-", on: &model)
        #expect(model.state.isSearching)
        press("⎋", on: &model)
        #expect(model.history.place == place && model.history.branches.count == 1)
        #expect(try reopened(&model).runner.history?.branches.count == 1)
    }

    @Test("the suggested proposal depends only on the past of this branch")
    func suggestion() {
        var model = recorded("campaign n1\nrun 40ms")
        press("p\np\n", on: &model)
        #expect(model.state.nextProposal == "put x 3")
        press("S", on: &model)
        #expect(model.state.nextProposal == "put x 2")
    }

    @Test("a caption is edited in place, also from a branch that shares it")
    func caption() throws {
        var model = recorded("say \"Nobdy\"\nsay \"second\"\nrun 9ms\ncrash n2\ncrash n3\nrun 9ms")
        try change("crash n3", to: nil, in: &model)
        let place = model.history.place
        press("⎋=⇞;", on: &model)
        for _ in "dy" { model.handle(.backspace) }
        press("ody\n", on: &model)
        #expect(model.history.place == place && model.history.branches.count == 2)
        for runner in [model.runner, try reopened(&model).runner] {
            let lines = runner.narration.filter(\.narration.isCaption).sorted {
                $0.order < $1.order
            }
            #expect(lines.map(\.narration) == [.say("Nobody"), .say("second")])
            #expect(lines.allSatisfy { $0.place.branch == 0 })
        }
    }

    @Test("the page keys go from caption to caption")
    func pages() {
        var model = recorded("run 300ms\nsay \"one\"\nrun 99ms\nask \"two?\" answer yes\nrun 99ms")
        for (key, text) in [(Key.pageUp, "two?"), (.pageUp, "one"), (.pageDown, "two?")] {
            model.handle(key)
            #expect(model.state.captions.map(\.text) == [text])
        }
    }

    @Test(
        "w leads from a denied vote to what kept the entry from the candidate",
        arguments: [
            ("isolate n3", "heal", "isolate n3"), ("crash n3", "restart n3", "crash n3"),
            ("cut n1 -> n3\nisolate n5", "heal", "cut n1 -> n3"),
        ])
    func reason(fault: String, repair: String, blamed: String) throws {
        var model = modelAfter(
            Self.lostElection.replacing("isolate n3", with: fault).replacing("heal", with: repair))
        model.handle(.resize(Size(width: 120, height: 50)))
        press(":why vote n2\n", on: &model)
        #expect(screen(of: model).text.contains("n3 lacked entry 2 of term 1."))
        press("wwww", on: &model)
        #expect(model.state.selectedEntry.map(model.state.text) == blamed)
        #expect(model.input.notice?.text.contains("replay without it") == true)
    }

    @Test("a lost message that didn't have the entry is not blamed for it")
    func lostWithoutEntry() throws {
        let model = try StoreScene.model(
            """
            isolate n3
            campaign n2
            run 50ms
            propose n2 put x 1
            propose n2 put y 2
            run 50ms
            beat n2
            compact n2 3
            run 50ms
            heal
            beat n2
            run 200ms
            """, showing: .disk, cluster: "nodes=3")
        let wanted = try #require(
            model.history.events.last {
                if case .fact(.snapshot(.snapshotUnavailable)) = $0.kind { true } else { false }
            })
        let reason = ReasonExplainer(model.history, model.l10n).reason(for: wanted)
        #expect(reason?.event?.kind == .network(.isolated))
    }

    @Test("in a chain of causes, esc is offered as the way back, and undo restores the detail")
    func leavingChain() {
        var model = modelAfter(Self.lostElection)
        press(":why vote n2\n", on: &model)
        let detail = model.playback.detail
        press("w", on: &model)
        #expect(model.playback.detail > detail)
        #expect(!screen(of: model).text.contains("esc close"))
        press("u", on: &model)
        #expect(model.playback.detail == detail)
    }

    @Test("w leads from a timeout to the leader's crash, and from a stuck entry to the partition")
    func otherReasons() throws {
        var model = modelAfter(
            "campaign n1\nrun 40ms\nisolate n5\nheal\ncrash n1\nrun until leader")
        press(":why leader\nwwwwww", on: &model)
        #expect(model.state.selectedEntry.map(model.state.text) == "crash n1")
        model = modelAfter(
            "campaign n1\nrun 40ms\npartition n1 n2 | n3..n5\n"
                + "propose n1 put x 1\nrun 20ms\nlook log 2"
        )
        press("www", on: &model)
        #expect(model.state.selectedEntry.map(model.state.text)?.hasPrefix("partition") == true)
    }

    @Test("equal entries are not listed as different after a changed one is compacted")
    func compactedDifference() throws {
        var model = recorded(
            "campaign n1\nrun 50ms\npropose n1 put x 1\npropose n1 put y 1\nrun 99ms\ncompact n1 2")
        try change("propose", to: "propose n1 put x 2", in: &model)
        let sides = try #require(ComparisonViewModel(model.history, 1, 0, model.state.commands))
        let lines = ComparisonFormatter(model.l10n).details(sides).joined()
        #expect(lines.contains("n2, logs differ after 1") && !lines.contains("n1, logs differ"))
    }

    @Test(
        "compaction is part of the outcome",
        arguments: [
            ("n1", "But n3 installs a snapshot only on main"),
            ("n2", "n2's log starts at index 1 instead of 3"),
        ])
    func compaction(node: String, text: String) throws {
        var model = recorded(
            "campaign n1\nrun 50ms\ncrash n3\npropose n1 put x 1\npropose n1 put y 1\nrun 99ms\n"
                + "compact \(node) 2\nrun 50ms\nrestart n3\nrun 200ms")
        try change("compact", to: nil, in: &model)
        let sides = try #require(ComparisonViewModel(model.history, 1, 0, model.state.commands))
        #expect(OutcomeFormatter(sides, model.l10n).sentences.joined().contains(text))
    }

    @Test("an unfinished recording stays on its branch after an inherited caption is edited")
    func inheritedCaption() throws {
        var model = recorded("run 300ms\nsay Typo")
        press("2xu1x", on: &model)
        try change("Typo", to: "Fixed", in: &model)
        let read = try Walkthrough(Session(script: model.takeRecord().joined(separator: "\n")))
        #expect(read.runner.history?.branch.name == "take-2")
    }

    @Test("the list has later actions too")
    func laterActions() {
        var model = recorded(Self.lostElection)
        press("gg=", on: &model)
        #expect(screen(of: model).text.contains("0.070s : campaign n3"))
    }

    @Test("a list in the past shows its keys, and points at a selected mark")
    func listInThePast() {
        var model = recorded("crash n1\nrun 9ms\nmark \"here\"\nrun 400ms\nrestart n1")
        press("SS=", on: &model)
        let text = screen(of: model).text
        for part in ["restart n1", "; edit", "►◆ here"] { #expect(text.contains(part)) }
    }

    @Test("two cuts in one row are not called proposals")
    func twoCuts() {
        var model = recorded("campaign n1\nrun 99ms\ncut n1 -> n2\ncut n3 -> n2")
        press("w-", on: &model)
        while model.state.isSearching { model.advanceSearch() }
        #expect(screen(of: model).text.contains("Without \"cut n1 -> n2\" and 1 more,"))
        #expect(screen(of: model).text.contains("without cut n1 -> n2 and 1 more"))
    }

    @Test("runs diverge when only one leader steps down")
    func stepDown() throws {
        var model = recorded(
            "set checkquorum=on\ncampaign n1\nrun 99ms\ncut n2 -> n1\ncut n3 -> n1\n"
                + "cut n4 -> n1\nrun 900ms")
        try change("cut n4", to: nil, in: &model)
        let sides = try #require(ComparisonViewModel(model.history, 1, 0, model.state.commands))
        #expect(sides.claims.departures[1]?.decision == .stepsDown(NodeID(1), 1))
    }

    @Test("in a lesson, a what-if starts on the last action, and not on a later caption")
    func whatIf() throws {
        var model: Model = try modelPresenting(lesson: "split-vote")
        _ = model.begin(at: "3")
        press("=", on: &model)
        #expect(model.state.text(of: try #require(model.state.selectedEntry)).hasPrefix("campaign"))
    }
}

extension Model {
    fileprivate var comparisonNotes: [String]? {
        if let sides = modes.overlay?.unwrapped(as: ComparisonOverlay.self)?.sides {
            sides.notes
        } else {
            nil
        }
    }
}
