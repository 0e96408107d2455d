"""Recognizes the odd situations in which views are most likely to be wrong."""

from .truth import Truth


def only_a_deposed_leader(truth: Truth) -> bool:
    return bool(truth.deposed) and truth.leader is None


def lost_write_with_compacted_rival(truth: Truth) -> bool:
    nodes = truth.nodes.values()
    compacted = max(node.compacted for node in nodes)
    entries = {entry for node in nodes for entry in node.log}
    return any(entry.index <= compacted and truth.is_lost(entry) for entry in entries)


def commit_that_no_node_remembers(truth: Truth) -> bool:
    return all(node.commit < truth.last_committed.index for node in truth.nodes.values())


def entry_not_on_disk(truth: Truth) -> bool:
    return any(truth.has_only_in_memory(id, node.last) for id, node in truth.nodes.items())


def interrupted_snapshot(truth: Truth) -> bool:
    return any(start["to"] not in truth.now.reachable(start["node"]) for start in truth.transfers)


def overlapping_snapshots(truth: Truth) -> bool:
    receivers = [start["to"] for start in truth.transfers]
    return len(set(receivers)) < len(receivers)


def grown_cluster(truth: Truth) -> bool:
    return len(truth.configuration.new) > len(truth.history.initial_configuration.voters)


def shrunk_cluster(truth: Truth) -> bool:
    return len(truth.configuration.new) < len(truth.history.initial_configuration.voters)


def learners(truth: Truth) -> bool:
    return bool(truth.configuration.learners)


def joint_consensus(truth: Truth) -> bool:
    return truth.configuration.is_joint


def candidate_with_another_configuration(truth: Truth) -> bool:
    candidates = (node for node in truth.nodes.values() if node.is_campaigning)
    return any(node.configuration != truth.configuration for node in candidates)


def duplicate_request(truth: Truth) -> bool:
    return bool(truth.past("requestSkipped"))


def no_leader_under_manual_timeouts(truth: Truth) -> bool:
    return truth.has_manual_timeouts and truth.leader is None


SITUATIONS = {
    recognize.__name__.replace("_", " "): recognize
    for recognize in (
        only_a_deposed_leader,
        lost_write_with_compacted_rival,
        commit_that_no_node_remembers,
        entry_not_on_disk,
        interrupted_snapshot,
        overlapping_snapshots,
        grown_cluster,
        shrunk_cluster,
        learners,
        joint_consensus,
        candidate_with_another_configuration,
        duplicate_request,
        no_leader_under_manual_timeouts,
    )
}
