import Narrators
import RaftSim

extension History {
    /// A copy without limits, at the tip of a branch.
    package func unlimited(on id: BranchID) -> History {
        var copy = self
        (copy.limits, copy.exceededLimit, copy.remainingMoves) = (nil, nil, nil)
        copy.switchBranch(to: id)
        return copy
    }

    /// The first name of the form `prefix-N` that no branch has.
    package func unusedBranchName(_ prefix: String, from first: Int) -> String {
        var number = first
        while branch(named: "\(prefix)-\(number)") != nil { number += 1 }
        return "\(prefix)-\(number)"
    }
}
