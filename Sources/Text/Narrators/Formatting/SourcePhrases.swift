import Localization
import RaftSim

/// The messages that are worded differently for each source of a cluster.
package struct SourcePhrases {
    /// What stands for one value, and for a list of fields, that the cluster doesn't reveal.
    var unknown: MessageKey = "seen.notLogged"
    package var unknownFields: MessageKey = "seen.fieldsNotLogged"
    var nodeStarts: MessageKey = "seen.started"
    var nodeStops: MessageKey = "seen.killed"
    var nobodyLeads: MessageKey = "seen.nobodyLeads"
    var noTimer: MessageKey = "why.noTimerRuns"
    /// Why a message was lost to a `drop` command, as a clause and as a ballot's cell.
    var dropped: MessageKey = "loss.dropped"
    var droppedBallot: MessageKey = "ballot.droppedOnPurpose"
    /// What appears in place of the coming events if there are none.
    package var endOfRecord: MessageKey?
    package var allClear: MessageKey = "seen.noRuleBroken"
    package var noAnswer: MessageKey = "seen.noAnswer"
    package var answerElsewhere: MessageKey = "notice.answerSeen"
    package var cannotEdit: MessageKey = "refusal.onlyWatched"
    package var nothingToShorten: MessageKey = "shorten.noStory"

    fileprivate init(for source: ClusterSource) {
        switch source {
        case .simulated:
            allClear = "linear.everyInvariantHolds"
            answerElsewhere = "notice.answerElsewhere"
            nothingToShorten = "shorten.nothingHere"
        case .attached:
            unknown = "live.unknown"
            unknownFields = "live.unknownFields"
            nodeStarts = "live.restarts"
            nodeStops = "event.crashed"
            nobodyLeads = "live.nobodyLeads"
            noTimer = "live.ownTimer"
            // MIT's network also drops late requests, and a recording doesn't say who dropped one.
            dropped = "live.dropped"
            droppedBallot = "ballot.dropped"
            endOfRecord = "live.recordingEnds"
            noAnswer = "live.noAnswer"
            cannotEdit = "whatIf.needsCode"
        case .log:
            endOfRecord = "seen.logEnds"
        }
    }
}

extension ClusterSource {
    package var phrases: SourcePhrases { SourcePhrases(for: self) }
}
