import Debugger
import Localization
import Narrators
import RaftTrials
import Visualizer

/// Sentences that describe the fuzzers' findings.
extension FuzzCommand {
    func sentence(_ failure: FuzzFailure) -> String {
        switch failure {
        case .broken(let violation):
            ViolationNarrator(l10n, violation: violation).failureMessage()
        case .neverAtRest(nil): say("fuzz.neverAtRest")
        case .neverAtRest(let cause?):
            say("fuzz.neverAtRestBecause", "reason" => SearchFormatter(l10n).reason(cause))
        }
    }

    func sentence(_ failure: ClusterTest.Failure) -> String {
        switch failure {
        case .broken(let violation):
            ViolationNarrator(l10n, violation: violation).failureMessage()
        case .round(let number, let trouble):
            say("fuzz.round", "number" => number, "trouble" => sentence(trouble))
        }
    }

    private func sentence(_ trouble: ClusterTest.RoundFailure) -> String {
        switch trouble {
        case .neverAnswered: say("fuzz.neverAnswered")
        case .couldNotScan(let client): say("fuzz.couldNotScan", "client" => client)
        case .couldNotDelete(let client): say("fuzz.couldNotDelete", "client" => client)
        case .notDestroyed(let node): say("fuzz.notDestroyed", "node" => node)
        case .logNotTrimmed(let node, let applied, let truncated, let limit):
            say(
                "fuzz.logNotTrimmed",
                "node" => node, "applied" => applied, "truncated" => truncated, "limit" => limit)
        }
    }

    func sentence(_ problem: ScriptFuzzer.Problem) -> String {
        switch problem {
        case .lineOutsideText(let error):
            say("fuzz.lineOutsideText", "error" => ParseErrorFormatter(l10n).message(error))
        case .columnOutsideLine(let error):
            say("fuzz.columnOutsideLine", "error" => ParseErrorFormatter(l10n).message(error))
        case .harmfulError(let line): say("fuzz.harmfulError", "line" => line)
        case .refusedWithoutError: say("fuzz.refusedWithoutError")
        case .harmfulPrint: say("fuzz.harmfulPrint")
        case .printsAsAnother: say("fuzz.printsAsAnother")
        case .printCannotBeRead(let failure):
            say(
                "fuzz.printCannotBeRead",
                "errors" => ParseErrorFormatter(l10n).messages(failure).joined(separator: "\n")
            )
        case .endsElsewhere: say("fuzz.endsElsewhere")
        case .harmfulJSON: say("fuzz.harmfulJSON")
        }
    }
}
