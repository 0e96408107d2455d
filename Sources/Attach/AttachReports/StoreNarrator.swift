import AttachCore
import Localization
import LogEvents
import Narrators
import RaftCore

/// Describes what a store did wrong, and where its author should look.
package struct StoreNarrator: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    func advice(_ function: LabFunction) -> String {
        switch function {
        case .compactLog: say("attach.store.lookAtCompaction")
        case .append: say("attach.store.lookAtAppend")
        default: say("attach.store.lookAt", "function" => function.rawValue)
        }
    }

    /// What the engines have under one of the protocol's keys.
    func records(_ key: String, on disk: ReportedDisk) -> [String] {
        let name = PrintedOutput.line(key.replacing(":", with: " ", maxReplacements: 1), limit: 80)
        let found = ["raft", "kv"].compactMap { StoreWrite("\($0) \(key)") }.compactMap {
            disk.records[$0.place]
        }
        guard !found.isEmpty else { return [say("attach.store.noRecord", "record" => name)] }
        return found.map { record in
            let fields: [String] =
                switch record.place.key {
                case .localState: ["Term", "Vote", "Commit", "LastIndex", "LastTerm"]
                case .applyState: ["AppliedIndex", "TruncatedState.Index", "TruncatedState.Term"]
                case .entry: ["Term"]
                case .regionState, .other: ["Size"]
                case .data: []
                }
            let numbers = zip(fields, record.numbers).map { "\($0) \($1)" }.joined(separator: ", ")
            let value = fields.isEmpty ? PrintedOutput.line(record.value ?? "", limit: 80) : numbers
            return say(
                "attach.store.record",
                "record" => name, "engine" => record.place.engine.rawValue, "value" => value)
        }
    }

    func lesson(for violation: StoreViolation, in function: LabFunction) -> String? {
        switch (function, violation) {
        case (.applySnapshot, .wrongData): "snapshot-awaited"
        case (.applySnapshot, _): "snapshot-life"
        case (.compactLog, _): "log-gc"
        case (_, .incompleteAnswer): "tinykv-2b-basic"
        default: nil
        }
    }

    /// The keys and values that a read has returned.
    package func text(_ values: [String: String]) -> String {
        let pairs = values.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" }
        return pairs.isEmpty
            ? say("attach.store.nothing")
            : PrintedOutput.line(pairs.joined(separator: " "), limit: 120)
    }

    func sentence(_ violation: StoreViolation, _ node: String) -> String {
        switch violation {
        case .recordMissing(let name, isInOtherEngine: false):
            say("attach.store.recordMissing", "node" => node, "record" => name)
        case .recordMissing(let name, _):
            say("attach.store.recordAstray", "node" => node, "record" => name)
        case .entryMissing(let index, let truncated, let last):
            say(
                "attach.store.entryMissing",
                "node" => node, "index" => index, "truncated" => truncated, "last" => last)
        case .wrongLastTerm(let index, let saved, let actual):
            say(
                "attach.store.lastTerm",
                "node" => node, "index" => index, "saved" => saved, "term" => actual)
        case .staleTail(let saved, let actual):
            say("attach.store.staleTail", "node" => node, "saved" => saved, "last" => actual)
        case .entryNotWritten(let index, let term):
            say("attach.store.entryNotWritten", "node" => node, "index" => index, "term" => term)
        case .appliedBeyondLast(let applied, let last):
            say(
                "attach.store.appliedBeyondLast", "node" => node, "index" => applied, "last" => last
            )
        case .truncatedBeyondApplied(let truncated, let applied):
            say(
                "attach.store.truncatedBeyond",
                "node" => node, "truncated" => truncated, "index" => applied)
        case .truncatedWentBack(let old, let new):
            say("attach.store.truncatedWentBack", "node" => node, "old" => old, "truncated" => new)
        case .wrongTruncatedTerm(let index, let saved, let actual):
            say(
                "attach.store.truncatedTerm",
                "node" => node, "index" => index, "saved" => saved, "term" => actual)
        case .entriesNotSaved(let index, let last):
            say("attach.store.entriesNotSaved", "node" => node, "index" => index, "last" => last)
        case .termNotSaved(let term, let saved):
            say("attach.store.termNotSaved", "node" => node, "term" => term, "saved" => saved)
        case .voteNotSaved(let candidate, let term):
            say(
                "attach.store.voteNotSaved", "node" => node, "other" => "\(candidate)",
                "term" => term)
        case .wrongData(_, let key, _, _) where violation.isFromReusedBatch:
            say("attach.store.junkKey", "node" => node, "key" => key)
        case .wrongData(let applied, let key, let stored, let expected):
            say(
                "attach.store.wrongData",
                "node" => node, "index" => applied, "stored" => value(stored, of: key),
                "expected" => value(expected, of: key))
        case .appliedNotSaved(let index, let saved):
            say("attach.store.appliedNotSaved", "node" => node, "index" => index, "saved" => saved)
        case .successWithoutCommit, .answerToAnother, .incompleteAnswer, .staleRead, .neverAnswered,
            .answeredTwice, .errorAfterApply, .wrongColumnFamily:
            sentence(aboutClient: violation, node)
        }
    }

    private func value(_ value: String?, of key: String) -> String {
        value.map { text([key: $0]) } ?? say("attach.store.noKey", "key" => key)
    }

    private func sentence(aboutClient violation: StoreViolation, _ node: String) -> String {
        switch violation {
        case .successWithoutCommit(let request, nil, _):
            say("attach.store.successWithoutEntry", "node" => node, "request" => request)
        case .successWithoutCommit(let request, let index?, isReplaced: true):
            say(
                "attach.store.successOfReplaced",
                "node" => node, "request" => request, "index" => index)
        case .successWithoutCommit(let request, let index?, _):
            say("attach.store.earlySuccess", "node" => node, "request" => request, "index" => index)
        case .answerToAnother(let request, let kind):
            say(
                "attach.store.answerToAnother", "node" => node, "request" => request, "kind" => kind
            )
        case .incompleteAnswer(let request, let part):
            say("attach.store.incomplete", "node" => node, "request" => request, "part" => part)
        case .staleRead(let request, let got, let expected, let since):
            say(
                "attach.store.staleRead",
                "node" => node, "request" => request, "got" => text(got),
                "expected" => text(expected), "index" => since)
        case .neverAnswered(let request, let index):
            say(
                "attach.store.neverAnswered", "node" => node, "request" => request, "index" => index
            )
        case .wrongColumnFamily(let request, let used, let requested):
            say(
                "attach.store.columnFamily",
                "node" => node, "request" => request, "used" => used, "family" => requested)
        case .answeredTwice(let request):
            say("attach.store.answeredTwice", "node" => node, "request" => request)
        case .errorAfterApply(let request, error: "nil"):
            say("attach.store.nilAfterApply", "node" => node, "request" => request)
        case .errorAfterApply(let request, let error):
            say(
                "attach.store.errorAfterApply",
                "node" => node, "request" => request,
                "error" => PrintedOutput.line(error, limit: 120))
        default: ""
        }
    }
}
