"""The facts about a whole session, which follow from its reports alone."""

import json
import re
from collections import defaultdict

from .cluster import Configuration, Data, Entry, Moment, Record, matching
from .program import Program
from .sentence import CannotJudge
from .session import Session

DEFAULT_GC_LIMIT = 32


class History:
    def __init__(self, program: Program, session: Session) -> None:
        self.program = program
        self.session = session
        self._by_kind: dict[str, list[Record]] = defaultdict(list)
        self._by_step: dict[int, list[Record]] = defaultdict(list)
        self._replays: dict[str, list[Record]] = {}
        # The command of every entry that was in a log at some moment.
        self.commands: dict[Entry, str] = {}
        for moment in session.moments:
            for event in moment.events:
                self._by_kind[event["kind"]].append(event)
                self._by_step[event["step"]].append(event)
            for node in moment.nodes.values():
                self.commands |= node.log
        # The last entry of the snapshot that the cluster starts from.
        self.start = session.moments[0].nodes[1].last
        self.initial_configuration = session.moments[0].nodes[1].configuration
        limit = re.search(r"gc-limit=(\d+)", session.moments[0].command)
        self.gc_limit = int(limit[1]) if limit else DEFAULT_GC_LIMIT
        self.is_asynchronous = bool(re.search(r"async=on|writes=", session.moments[0].command))
        self.winners = {win["term"]: win["node"] for win in self.events("roleChanged", to="leader")}
        # A leader's last entry at its election links its term's entries to the earlier ones.
        self._predecessors = {
            vote["term"]: Entry(*vote["theirs"])
            for vote in self.events("voteGranted", preVote=False)
            if self.winners.get(vote["term"]) == vote["candidate"]
        }

    def events(self, kind: str, **fields: object) -> list[Record]:
        return matching(self._by_kind[kind], **fields)

    def at(self, step: int, **fields: object) -> list[Record]:
        return matching(self._by_step[step], **fields)

    def through(self, step: int, kind: str, **fields: object) -> list[Record]:
        return [event for event in self.events(kind, **fields) if event["step"] <= step]

    def replay(self, moment: Moment, *commands: str) -> list[Record]:
        """The events that these commands cause in a copy of the session."""
        script = self.session.script(moment, *commands)
        if script not in self._replays:
            reports = self.program.output("run", "--json", "-", input=script).splitlines()
            self._replays[script] = [
                event for line in reports[-len(commands) :] for event in json.loads(line)["events"]
            ]
        return self._replays[script]

    def entry_at(self, index: int, last: Entry) -> Entry | None:
        """An entry of the log that ends with `last`, which Log Matching determines."""
        if index > last.index:
            return None
        while (earlier := self._predecessors.get(last.term)) and index <= earlier.index:
            last = earlier
        return Entry(index, last.term)

    def includes(self, last: Entry, entry: Entry | None) -> bool:
        """Whether the log that ends with `last` has an entry, compacted or not."""
        return entry is not None and self.entry_at(entry.index, last) == entry

    def common_prefix(self, one: Entry, other: Entry) -> int:
        """The index through which the logs with these last entries match."""
        index = min(one.index, other.index)
        while index > 0 and self.entry_at(index, one) != self.entry_at(index, other):
            index -= 1
        return index

    def commits(self, entry: Entry) -> list[Record]:
        """The events in which a leader committed an entry, or a later one of the same log."""
        return [
            commit
            for commit in self.events("commitAdvanced")
            if self.includes(Entry(commit["to"], commit["entryTerm"]), entry)
        ]

    def configuration_at(self, event: Record) -> Configuration:
        """The configuration that an event's node had at that event."""
        id = event["node"]
        earlier, moment = self.session.moments[event["moment"] - 1 : event["moment"] + 1]
        configuration = earlier.nodes.get(id, moment.nodes[id]).configuration
        # No event reports the configuration that comes with a snapshot.
        restores = matching(moment.events, kind="snapshotRestored", node=id)
        if any(restore["event"] < event["event"] for restore in restores):
            configuration = moment.nodes[id].configuration
        for change in matching(moment.events, kind="configurationAdopted", node=id):
            if change["event"] <= event["event"]:
                configuration = Configuration.from_report(change)
        return configuration

    def leaders_at(self, step: int) -> set[int]:
        """The nodes that acted as leaders after a step's own events."""
        changes = self.through(step, "roleChanged") + self.through(step - 1, "crashed")
        changes.sort(key=lambda event: event["event"])
        roles = {change["node"]: change.get("to") for change in changes}
        return {id for id, role in roles.items() if role == "leader"}

    def data(self, last: Entry) -> Data:
        """The keys and values once a log is applied."""
        indexes = range(self.start.index + 1, last.index + 1)
        commands = [self.commands.get(self.entry_at(index, last)) for index in indexes]
        # An entry can be appended and compacted between two reports, and it may be a write.
        if None in commands:
            raise CannotJudge
        return dict(command.split()[1:] for command in commands if command.startswith("put "))

    def value(self, key: str, last: Entry) -> str | None:
        """A key's value once a log is applied. A session writes only one value to each key."""
        for entry, command in self.commands.items():
            if command.startswith(f"put {key} ") and self.includes(last, entry):
                return command.split()[-1]
        return self.data(last).get(key)
