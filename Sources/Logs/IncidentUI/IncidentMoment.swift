import Incidents
import Localization
import LogChecker
import LogReports
import Narrators
import RaftSim
import Visualizer

/// One moment of an incident and the steps around it, shown like a simulated cluster.
struct IncidentMoment {
    let narrator: IncidentNarrator
    /// The index of the moment's event in the story.
    let cursor: Int

    private struct Entry {
        var time: Double
        var line: Int
        var text: String
        var event: ObservedEvent?
    }

    /// How many events of the story can be reached in each direction.
    private static let eventLimit = 200

    /// The model to show; nil if the logs mention no member at that time.
    var model: Model? {
        let incident = narrator.incident
        guard let event = incident.events.dropFirst(cursor).first else { return nil }
        let membership = incident.membership(at: event.time)
        let members = incident.members.filter {
            (membership.voters + membership.learners).contains($0.name)
        }
        guard 1...63 ~= members.count else { return nil }
        let names = members.map(\.name)
        let story = incident.events.prefix(cursor + Self.eventLimit).suffix(2 * Self.eventLimit)
        // An event is placed just after the state changes that it describes.
        func time(of event: Incident.Event) -> Double {
            event.time + (event.who.count > 1 ? 0.15 : 0.002)
        }
        let (start, end) = (story.first?.time ?? 0, story.last.map(time) ?? 0)
        var entries = members.enumerated().flatMap { server, member in
            let all = self.entries(of: member, as: server, among: names)
            return all.filter { $0.time < start }.suffix(3) + all.filter { start...end ~= $0.time }
        }
        entries += story.map {
            Entry(time: time(of: $0), line: $0.location?.line ?? 0, text: narrator.row($0).text)
        }
        entries.sort { $0.time < $1.time }
        let lines = entries.map { entry in
            ObservedLine(
                number: entry.line, time: Int64((entry.time - entries[0].time) * 1e6),
                text: entry.text, meaning: entry.event.map { .event($0) } ?? .note)
        }
        var plan = ClusterPlan(nodes: members.count, seed: 1, pace: .observed)
        let short = RunWindow.shortNames(names) ?? names.indices.map { "m\($0 + 1)" }
        plan.names = short
        (plan.isStrict, plan.options.engine) = (true, .newest)
        let mark = narrator.timeOfDay(event.time)
        var session = Session(
            lines: [.cluster(plan), .step(count: lines.count, .event)].map { SessionLine($0) })
        let step = entries.count { $0.time <= time(of: event) }
        session.lines.append(SessionLine(moment: .step(step), .narration(.mark(mark))))
        let walkthrough = try? Walkthrough(session, limits: nil) { $0.addObserved(lines) }
        guard var model = walkthrough.map({ Model(walkthrough: $0) }) else { return nil }
        model.begin(watching: mark)
        let renamed = zip(short, names).filter { $0 != $1 }.map { " \($0) = \($1)" }
        model.state.showNotice(
            narrator.say("incident.screen.moment", "time" => mark) + renamed.joined(separator: ","))
        return model
    }

    private func entries(of member: Incident.Member, as server: Int, among names: [String])
        -> [Entry]
    {
        var entries: [Entry] = []
        func add(
            _ kind: ObservedEvent.Kind, _ state: IncidentBands.State, at time: Double, line: Int
        ) {
            let event = ObservedEvent(server: server, location: .init(line: line), kind: kind)
            let text = "\(member.name): \(narrator.label(of: state))"
            entries.append(Entry(time: time, line: line, text: text, event: event))
        }
        var isDown = false
        for span in member.spans where [.away, .removed].contains(span.state) != isDown {
            isDown.toggle()
            let line = member.step(at: span.start)?.line ?? 0
            add(isDown ? .killed : .booted, span.state, at: span.start, line: line)
        }
        for step in member.steps
        where ![.away, .removed].contains(member.span(at: step.time)?.state) {
            let roles: [IncidentBands.State: ServerRole] = [
                .leads: .leader, .follows: .follower,
                .asks: step.isPreVote ? .preCandidate : .candidate,
            ]
            let vote = step.vote.flatMap(names.firstIndex)
            let state = ServerState(
                role: roles[step.state], term: step.term, vote: vote.map { .server($0) })
            add(.state(state), step.state, at: step.time, line: step.line)
        }
        return entries.sorted { $0.time < $1.time }
    }
}
