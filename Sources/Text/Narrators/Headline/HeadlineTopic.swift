/// What the headline can be about. Among the events of one move, the topic listed first here
/// wins. A topic's texts are in the catalog under its name, except for `stage`'s and the second
/// lines of campaigns and of `readWaits`.
package enum HeadlineTopic: Int, CaseIterable {
    case cannotStart, lacksCommitted, wiped, crashed, crashedWriting, restarted, frozen, thawed
    case partitioned, isolated, linkCut, rejoined, healed, linkMended
    case leads, unheard, lostVote, stepsDown, termLost, cannotWin, couldNotWin, followsAnother
    case givesUp
    case logBehind, votedAlready, knowsLeader, oldTerm, ignores
    case asksFirst, campaigns, startsNoElection
    /// See `StageClaim`.
    case stage
    case hasSnapshot, deletes, rejects, rejectsTerm, commits, heldBack
    case twoMajorities, newMembers, refusesChange, destroyed, added
    case handsOver, keepsLeading
    case readWaits, readTooEarly, readAnswered, readConfirmed, refusesCommand, pending
    case lost, held, bugPlanted, timersAligned
}
