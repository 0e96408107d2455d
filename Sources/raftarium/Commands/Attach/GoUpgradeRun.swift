import AttachGo
import Localization
import Narrators

/// Has Go fetch a newer release, and tells the user about it.
struct GoUpgradeRun {
    let upgrade: GoUpgrade

    /// - Returns: the variables with which `go` is the newer release.
    func run() throws(AttachTargetError) -> [String: String] {
        let found: String = upgrade.found.description
        do throws(GoUpgrade.Failure) {
            try upgrade.checkPermission()
            printError(say("cli.attach.upgrade.notice", "found" => found, "release" => release))
            let progress = WaitingLine { say("cli.attach.upgrade.waiting", "seconds" => $0) }
            defer { progress.end() }
            return try upgrade.fetch()
        } catch {
            throw AttachTargetError(message: message(error))
        }
    }

    private var release: String { String(GoUpgrade.release.dropFirst("go".count)) }

    private func message(_ failure: GoUpgrade.Failure) -> String {
        switch failure {
        case .forbidden(let setting):
            let reason: String = say(
                "cli.attach.upgrade.forbidden",
                "found" => upgrade.found.description, "setting" => setting)
            return advice(
                after: reason, ["GOTOOLCHAIN=auto"], needsProxy: upgrade.setting("GOPROXY") == "off"
            )
        case .failed(let output) where output.contains("GOSUMDB=off"):
            return say(
                "cli.attach.upgrade.unverified",
                "release" => release, "command" => command(with: ["GOSUMDB="]))
        case .failed(let output):
            let lines: String = output.split(separator: "\n").joined(separator: "\n")
            let reason = say("cli.attach.upgrade.failed", "release" => release, "output" => lines)
            return advice(after: reason, [], needsProxy: true)
        case .stalled:
            let reason: String = say(
                "cli.attach.upgrade.stalled", "release" => release, "seconds" => GoUpgrade.patience)
            return advice(after: reason, [], needsProxy: true)
        }
    }

    private func advice(after reason: String, _ variables: [String], needsProxy: Bool) -> String {
        let request = say(needsProxy ? "cli.attach.upgrade.useProxy" : "cli.attach.upgrade.allow")
        let line: String = command(with: variables + (needsProxy ? ["GOPROXY=URL"] : []))
        return "\(reason)\n\(request)\n\n    \(line)"
    }

    /// The user's own command, with some variables set.
    private func command(with variables: [String]) -> String {
        (variables + CommandLine.arguments.map(\.shellQuoted)).joined(separator: " ")
    }
}
