import AttachCore

/// The part of a store that a trace shows to have done the wrong thing, or to have skipped its job.
struct StoreCulprit {
    typealias Place = TracedRun.Place

    let place: Place
    let function: LabFunction

    /// - Returns: nil if the finding is not about a store, or if the trace leaves a doubt.
    init?(
        of finding: AttachFinding, symptoms: [(place: Place, link: Link)], in run: TracedRun,
        through end: Int
    ) {
        guard case .store(let violation, let suspect) = finding.kind else { return nil }
        let after = Place(end, .max)
        func symptom(_ link: Link) -> Place? { symptoms.first { $0.link == link }?.place }
        // It has returned from this Ready, so by then its job should have been done.
        func exit(of part: LabFunction) -> Place? {
            guard suspect == .append || suspect == .saveReadyState else { return nil }
            return run.last(before: after, since: end) { line, _ in line.function == part.rawValue }
        }
        let deed: Place? =
            switch violation {
            case .wrongTruncatedTerm, .truncatedWentBack: symptom(.change)
            // No real entry has term 0, so the store may have saved what the Raft module made up.
            case .wrongLastTerm(_, saved: 0, _) where symptom(.change) != nil: nil
            case .wrongLastTerm: symptom(.change) ?? exit(of: .append)
            case .termNotSaved, .voteNotSaved: exit(of: .saveReadyState)
            case .entriesNotSaved, .entryNotWritten, .entryMissing, .staleTail:
                exit(of: .append) ?? exit(of: .saveReadyState)
            case .wrongColumnFamily, .incompleteAnswer: symptom(.operation)
            case .staleRead, .successWithoutCommit:
                // An answer in the Ready loop may be wrong because of how its request was proposed.
                symptom(.operation).flatMap {
                    run.parts(at: $0) == [.proposeRaftCommand] ? $0 : nil
                }
            default: nil
            }
        guard let place = symptom(.failure) ?? deed, let part = run.parts(at: place).first else {
            return nil
        }
        // The functions that apply CompactLog have the student's own names.
        (self.place, function) = (
            place, part == .handleRaftReady && suspect == .compactLog ? suspect : part
        )
    }
}

extension TracedRun {
    private static let storageHelpers: Set<Substring> = [
        "ClearMeta", "clearMeta", "clearExtraData", "clearRange", "validateSnap", "checkRange",
    ]

    /// The parts of a store that a line has run in, innermost first.
    fileprivate func parts(at place: Place) -> [LabFunction] {
        sequence(first: place, next: Provenance(self).caller).compactMap {
            self[$0].flatMap { LabFunction(rawValue: $0.function) }
        }
    }

    /// For a line in one of the skeleton's storage helpers, the line that has called the helper.
    func outsideSkeleton(_ place: Place) -> Place {
        sequence(first: place, next: Provenance(self).caller).first {
            !TracedRun.storageHelpers.contains(self[$0]?.function.prefix { $0 != "." } ?? "")
        } ?? place
    }
}
