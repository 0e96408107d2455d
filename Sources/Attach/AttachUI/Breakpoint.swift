import AttachCore
import AttachTrials
import Localization
import Narrators

/// A statement or a field at which the debugger stops.
enum Breakpoint: Hashable {
    case line(location: String)
    /// Any change of a field, named by a part of its path.
    case field(String)

    var name: String {
        switch self {
        case .line(let name), .field(let name): name
        }
    }

    func stops(at line: Trace.Line) -> Bool {
        switch self {
        case .line(let location):
            location.hasSuffix(String(line.number))
                && ("/" + line.location).hasSuffix("/" + location)
        case .field(let name): line.writes.contains { $0.isChange && $0.old != nil && $0.has(name) }
        }
    }

    /// The same statement in another build; nil if it is gone.
    func following(from old: [SourceMap.Site], to new: [SourceMap.Site]) -> Breakpoint? {
        guard case .line(let location) = self,
            let site = old.first(where: { $0.location == location })
        else { return self }
        // The function may have moved to another file, or have a new name.
        let scopes: [(SourceMap.Site) -> Bool] = [
            { $0.function == site.function && $0.file == site.file },
            { $0.function == site.function }, { $0.file == site.file },
        ]
        guard let scope = scopes.first(where: { new.contains(where: $0) }) else { return nil }
        let (before, after) = (old.filter(scope).byLine, new.filter(scope).byLine)
        var (kept, present) = (Array(before.indices), Array(after.indices))
        for change in after.map(\.text).difference(from: before.map(\.text)) {
            switch change {
            case .remove(let offset, _, _): kept.removeAll { $0 == offset }
            case .insert(let offset, _, _): present.removeAll { $0 == offset }
            }
        }
        // It is unchanged, or has moved, or was edited between two statements that are unchanged.
        let index = before.firstIndex(of: site) ?? 0
        let pairs = [(-1, -1)] + zip(kept, present) + [(before.count, after.count)]
        let shifts = [pairs.last { $0.0 <= index }, pairs.first { $0.0 >= index }].map {
            $0.map { $1 - $0 } ?? 0
        }
        let moved = after.indices.first {
            !kept.contains(index) && !present.contains($0) && after[$0].text == site.text
        }
        return (moved ?? (shifts[0] == shifts[1] ? index + shifts[0] : nil)).map {
            .line(location: after[$0].location)
        }
    }
}

/// Turns what the user has typed into breakpoints.
struct BreakpointParser: Localizing {
    let sites: [SourceMap.Site]
    /// False if lines may run that are not among the sites.
    let isComplete: Bool
    let fields: [Trace.Value]
    let l10n: Localizer

    func breakpoints(_ typed: String) throws(Refusal) -> [Breakpoint] {
        // A place may come with a column, or with the punctuation of a sentence.
        let parts = typed.split(separator: ":")
        let found: [SourceMap.Site]
        if parts.count > 1, let number = Int(parts[1].prefix(while: \.isNumber)) {
            let path = "/" + parts[0]
            let own = sites.filter {
                path.hasSuffix("/" + $0.file) || ("/" + $0.file).hasSuffix(path)
            }
            if !isComplete {
                return [.line(location: "\(own.first?.file[...] ?? parts[0]):\(number)")]
            }
            guard !own.isEmpty else {
                throw Refusal(reason: say("source.noFile", "file" => String(parts[0])))
            }
            let around = own.filter { $0.line <= number && number <= $0.lastLine }.byLine
            found = around.filter { $0.line == around.last?.line }
            if found.isEmpty { throw Refusal(reason: say("source.noStatement", "place" => typed)) }
        } else if fields.contains(where: { $0.has(typed) }) {
            return [.field(typed)]
        } else {
            // Such as RequestVote, Raft.RequestVote, (*Raft).RequestVote or campaign.func.
            let name = "." + typed.replacing("()", with: "")
            let named = sites.filter { $0.kind == "call" && name.hasSuffix("." + $0.function) }
            let owner = name.split { ".(*)".contains($0) }.dropLast().last ?? ""
            let methods = named.filter { $0.text.prefix { $0 != ")" }.hasSuffix(owner) }
            found = methods.isEmpty ? named : methods
            if found.isEmpty { throw Refusal(reason: say("source.badBreakpoint", "name" => typed)) }
        }
        guard !found.allSatisfy(\.isUnused) else {
            throw Refusal(reason: say("source.neverCalled", "function" => found[0].function))
        }
        return Set(found.map(\.location)).sorted().map(Breakpoint.line)
    }
}

extension [SourceMap.Site] {
    fileprivate var byLine: Self { sorted { $0.line < $1.line } }
}

extension Trace.Value {
    /// Whether its path has these fields, as `rf.matchIndex[1]` has `matchIndex`.
    fileprivate func has(_ name: String) -> Bool {
        [".", "["].contains { ".\(field ?? "").".contains("." + name + $0) }
    }
}
