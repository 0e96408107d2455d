"""The facts at one moment of a session."""

from functools import cached_property

from .cluster import Configuration, Data, Entry, Link, Moment, Node, Record, Share, Tally, matching
from .history import History

# These events restart, stop or delay their node's election timer.
TIMER_EVENTS = {
    "electionTimedOut",
    "timerReset",
    "roleChanged",
    "crashed",
    "frozen",
    "stepped",
    "configurationAdopted",
}


class Truth:
    def __init__(self, history: History, now: Moment) -> None:
        self.history = history
        self.now = now
        self.nodes = now.nodes

    def past(self, kind: str, **fields: object) -> list[Record]:
        events = self.history.events(kind, **fields)
        return [event for event in events if event["moment"] <= self.now.number]

    def latest(self, kind: str, **fields: object) -> Record | None:
        events = self.past(kind, **fields)
        return events[-1] if events else None

    def since(self, start: Record, kind: str, **fields: object) -> list[Record]:
        return [event for event in self.past(kind, **fields) if event["event"] > start["event"]]

    def after(self, event: Record) -> "Truth":
        """The facts after the command that caused an event."""
        return Truth(self.history, self.history.session.moments[event["moment"]])

    def replay(self, *commands: str) -> list[Record]:
        return self.history.replay(self.now, *commands)

    @property
    def future(self) -> list[Record]:
        """What happens if the user does nothing, for longer than any election timeout."""
        return self.replay("run 400ms")

    # Leaders

    @cached_property
    def winners(self) -> dict[int, int]:
        """The winner of each term so far."""
        return {win["term"]: win["node"] for win in self.past("roleChanged", to="leader")}

    @cached_property
    def highest_term(self) -> int:
        return max(node.term for node in self.nodes.values())

    @cached_property
    def deposed(self) -> set[int]:
        """The nodes that act as leaders although a later term has had a leader."""
        return {node.id for node in self.now.leaders if node.term < max(self.winners)}

    @cached_property
    def leader(self) -> Node | None:
        """The current leader."""
        return next((node for node in self.now.leaders if node.id not in self.deposed), None)

    def leads(self, id: int, term: int) -> bool:
        return self.nodes[id].is_leader and self.nodes[id].term == term

    def is_current_leader(self, id: int) -> bool:
        return self.nodes[id] is self.leader

    # Quorums

    @cached_property
    def configuration(self) -> Configuration:
        """The cluster's configuration: the current leader's, or else the newest one in use."""
        if self.leader:
            return self.leader.configuration
        # A volatile state machine forgets the changes that it has applied when its node crashes.
        in_use = {node.configuration for node in self.nodes.values()}
        adopted = self.past("configurationAdopted")
        if changes := [change for change in adopted if Configuration.from_report(change) in in_use]:
            return Configuration.from_report(max(changes, key=lambda change: change["version"]))
        return self.history.initial_configuration

    @cached_property
    def sides(self) -> list[set[int]]:
        """The groups of nodes that no message can travel between, by their first nodes."""
        sides: list[set[int]] = []
        for id in self.nodes:
            near = [s for s in sides if any(not self.now.is_partitioned(id, other) for other in s)]
            sides = [side for side in sides if side not in near] + [{id}.union(*near)]
        return sorted(sides, key=min)

    def reaches_quorum(self, id: int) -> bool:
        return self.nodes[id].configuration.is_quorum(self.now.reachable(id))

    def campaigns(self, id: int, term: int, is_pre_vote: bool) -> list[Record]:
        """The events that started a node's campaigns for a term."""
        if is_pre_vote:
            return self.past("roleChanged", node=id, to="precandidate", term=term - 1)
        return self.past("roleChanged", node=id, to="candidate", term=term)

    def counted_votes(self, campaign: Record) -> list[Record]:
        """The events in which a campaign counted a vote."""
        changes = self.past("roleChanged", node=campaign["node"])
        end = min(
            (change["event"] for change in changes if change["event"] > campaign["event"]),
            default=float("inf"),
        )
        votes = self.past("voteCounted", node=campaign["node"])
        return [vote for vote in votes if campaign["event"] < vote["event"] < end]

    def grants(self, campaign: Record) -> set[int]:
        return {vote["voter"] for vote in self.counted_votes(campaign) if vote["granted"]}

    def vote_tally(self, id: int) -> Tally:
        """The votes that a node has and needs in each half, if it is campaigning."""
        node = self.nodes[id]
        if not node.is_campaigning:
            return []
        return node.configuration.tally(self.grants(self.latest("roleChanged", node=id)))

    def vote_shares(self, id: int) -> list[Share]:
        """The same among all voters of each half."""
        halves = self.nodes[id].configuration.halves
        return [Share.of(has, half) for (has, _), half in zip(self.vote_tally(id), halves)]

    # Messages

    def in_flight_on(self, link: Link) -> list[Record]:
        sender, receiver = link
        # The field `from` of a TransferLeader message names the next leader, not the sender.
        transfers = {sent["m"] for sent in self.past("sent", type="MsgTransferLeader", node=sender)}
        arriving = self.now.in_flight(to=receiver)
        return [each for each in arriving if each["from"] == sender or each["m"] in transfers]

    # Timers

    @cached_property
    def expiries(self) -> dict[int, float]:
        """When each election timer expires, if the rest of the session leaves it undisturbed."""
        expiries = {}
        undisturbed = self.now.running
        later = self.history.session.moments[self.now.number + 1 :]
        for event in (event for moment in later for event in moment.events):
            id, kind = event.get("node"), event["kind"]
            if not undisturbed or kind in ("timersAligned", "optionsChanged"):
                break
            if kind == "electionTimedOut" and id in undisturbed:
                # A node that was writing notices the timeout only when it has finished.
                if not self.history.at(event["step"], kind="advanced", node=id):
                    expiries[id] = event["time_ms"]
            if kind in TIMER_EVENTS:
                undisturbed.discard(id)
        return expiries

    @property
    def has_manual_timeouts(self) -> bool:
        moments = self.history.session.moments[: self.now.number + 1]
        settings = [moment.command for moment in moments if "timeouts=" in moment.command]
        return bool(settings) and "timeouts=manual" in settings[-1]

    @cached_property
    def has_manual_pace(self) -> bool:
        moments = self.history.session.moments[: self.now.number + 1]
        settings = [moment.command for moment in moments if "pace=" in moment.command]
        return bool(settings) and "pace=manual" in settings[-1]

    @property
    def first_to_time_out(self) -> set[int]:
        earliest = min(self.expiries.values())
        return {id for id, expiry in self.expiries.items() if expiry == earliest}

    # Entries

    def entry_at(self, id: int, index: int) -> Entry | None:
        return self.history.entry_at(index, self.nodes[id].last)

    def has(self, id: int, entry: Entry | None) -> bool:
        return self.history.includes(self.nodes[id].last, entry)

    def has_on_disk(self, id: int, entry: Entry | None) -> bool:
        return self.history.includes(self.nodes[id].last_on_disk, entry)

    def has_only_in_memory(self, id: int, entry: Entry | None) -> bool:
        return self.has(id, entry) and not self.has_on_disk(id, entry)

    def holders(self, entry: Entry) -> set[int]:
        return {id for id in self.nodes if self.has(id, entry)}

    def disks(self, entry: Entry) -> set[int]:
        """The nodes that have written an entry, and have not deleted it from their logs since."""
        return {id for id in self.holders(entry) if self.has_on_disk(id, entry)}

    @cached_property
    def last_committed(self) -> Entry:
        commits = (Entry(event["to"], event["entryTerm"]) for event in self.past("commitAdvanced"))
        return max(commits, default=self.history.start)

    def is_committed(self, entry: Entry | None) -> bool:
        return self.history.includes(self.last_committed, entry)

    def excludes(self, rival: Entry, entry: Entry) -> bool:
        """Whether no log can have both entries."""
        return not self.history.includes(rival, entry) and not self.history.includes(entry, rival)

    def is_lost(self, entry: Entry) -> bool:
        return self.excludes(self.last_committed, entry)

    def conflicts_with_leader(self, entry: Entry) -> bool:
        return self.leader is not None and self.excludes(self.leader.last, entry)

    def is_conflicting(self, entry: Entry) -> bool:
        """An empty log ends at index 0, and conflicts with nothing."""
        return entry.index > 0 and (self.is_lost(entry) or self.conflicts_with_leader(entry))

    def has_sent(self, id: int, entry: Entry) -> bool:
        """Whether a leader's own entry is in flight, or is in another log."""
        carried = (each for sent in self.now.in_flight(from_=id) for each in sent["entries"])
        return bool(self.holders(entry) - {id}) or any(
            Entry(*each[:2]) == entry for each in carried
        )

    def may_have_sent(self, id: int, entry: Entry) -> bool:
        """A report has the entries only of the messages that are in flight at its moment."""
        proposal = self.latest("proposalAppended", at=list(entry))
        for sending in self.since(proposal, "sent", node=id, type="MsgApp"):
            seen = self.after(sending).now.in_flight(m=sending["m"])
            if not seen or any(Entry(*each[:2]) == entry for each in seen[0]["entries"]):
                return True
        return False

    def data(self, id: int) -> Data:
        node = self.nodes[id]
        # After a restart, the state machine has the snapshot's position before it has its data.
        if not node.is_up or (node.is_loading and node.machine.index == node.truncated):
            return node.data_on_disk
        return self.history.data(node.machine)

    # Snapshots

    def is_generating(self, id: int) -> bool:
        start = self.latest("generationStarted", node=id)
        ends = ("snapshotGenerated", "generationFailed", "crashed")
        return start is not None and not any(self.since(start, end, node=id) for end in ends)

    @cached_property
    def transfers(self) -> list[Record]:
        """The events that started the transfers that their senders have not ended."""
        return [start for start in self.past("transferStarted") if not self._has_ended(start)]

    def chunks_received(self, start: Record) -> int:
        """How many chunks of a transfer's snapshot its receiver has."""
        if Entry(*start["snapshot"]) in self.nodes[start["to"]].received_snapshots:
            return start["chunks"]
        crash = self.latest("crashed", node=start["to"])
        since = crash["event"] if crash else 0
        # A sender's next attempt continues with the chunks that have already arrived.
        attempts = self.past(
            "transferStarted", node=start["node"], to=start["to"], snapshot=start["snapshot"]
        )
        refused = {refusal["because"] for refusal in self.past("chunkRefused")}
        chunks = {
            delivery["chunk"]
            for attempt in attempts
            for delivery in self.past("chunkDelivered", transfer=attempt["transfer"])
            if delivery["event"] > since and delivery["event"] not in refused
        }
        return len(chunks)

    def messages_of(self, start: Record) -> set[int]:
        """The numbers of a transfer's chunks and replies that are in flight."""
        sendings = [
            *self.since(start, "sent", type="MsgSnap", node=start["node"], to=start["to"]),
            *self.since(start, "chunkSent", transfer=start["transfer"]),
            *self.since(start, "replySent", transfer=start["transfer"]),
        ]
        return {sent["m"] for sent in sendings if self.now.in_flight(m=sent["m"])}

    def incoming_transfer(self, id: int, shown_sender: int | None = None) -> Record | None:
        """A transfer to a node, preferring one in motion. Of several, a picture may show any."""

        def rank(start: Record) -> tuple[bool, bool, int]:
            sender = start["node"]
            is_moving = not self.now.is_cut(sender, id) and bool(self.messages_of(start))
            return is_moving, is_moving and sender == shown_sender, start["event"]

        return max(matching(self.transfers, to=id), key=rank, default=None)

    def orphaned_transfer(self, id: int) -> Record | None:
        """The latest transfer to a node, if its chunks still arrive although its sender crashed."""
        start = self.latest("transferStarted", to=id)
        if start and self.since(start, "crashed", node=start["node"]) and self.messages_of(start):
            return start
        return None

    def _has_ended(self, start: Record) -> bool:
        ends = [
            *self.past("transferDone", transfer=start["transfer"]),
            *self.past("transferFailed", transfer=start["transfer"]),
            *self.past("crashed", node=start["node"]),
            # A sender has one transfer for each receiver.
            *self.past("transferStarted", node=start["node"], to=start["to"]),
        ]
        return any(end["event"] > start["event"] for end in ends)
