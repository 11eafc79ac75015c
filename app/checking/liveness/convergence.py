"""Checks how soon a cluster works again after its faults. docs/reference/search.md lists the bounds.

A cluster is calm while nobody interferes with it, and no fault is active except crashes that leave it a quorum.
An exchange is the longest round trip of that period and two disk syncs, since a write can wait for an earlier one.
"""

from __future__ import annotations

from typing import Any

from app.checking.liveness.cluster import Cluster, Handler
from app.checking.liveness.faults import FAULT_TAGS, ActiveFaults
from app.checking.progress import TIMEOUTS_MAX
from app.vocabulary.base import Entry
from app.vocabulary.ids import ZERO, NodeId

REQUESTS = frozenset(
    (
        *("put-key", "get-key", "compare-and-set", "delete-key", "append-key", "read-range", "transact"),
        *("submit-tasks", "submit-computation", "set-background", "set-rate"),
    )
)
"""The commands that leave a cluster calm."""


class Convergence:
    """Reports a leader, a catch-up, a response or a task's result that is overdue in a calm cluster.

    due_us: when to call `check` next.
    _calm_us, _calm_seq: when the effects of the last disturbance are over, and its entry.
    _settled_us: when the last message in flight will have arrived.
    _led_us: when a replica last gained or lost the leadership.
    _handed_us: when a leader handed over, until a replica is elected or another one campaigns.
    _lagging: replica -> its applied slot, and since when it has stayed there although it is behind.
    _waiting: client -> since when it has had an open operation without a word from a leader.
    _tasks: UID -> client, for the open tasks. `_uids` has the UID of each Job, and `_finished` when it finished.
    """

    def __init__(self, cluster: Cluster, retry_us: int, busy_us: int) -> None:
        self._cluster, self._retry_us, self._busy_us = cluster, retry_us, busy_us
        self._faults = ActiveFaults()
        self._slow_disks: dict[str, int] = {}
        self.due_us = self._calm_us = self._calm_seq = self._settled_us = self._one_way_us = 0
        self._led_us = self._started_us = 0
        self._handed_us: int | None = None
        self._highest = ZERO
        self._lagging: dict[NodeId, tuple[int, int]] = {}
        self._waiting: dict[NodeId, int] = {}
        self._tasks: dict[str, NodeId] = {}
        self._uids: dict[str, str] = {}
        self._finished: dict[str, tuple[str, int]] = {}
        self.handlers: dict[str, Handler] = {
            **dict.fromkeys(FAULT_TAGS, self._on_fault),
            "node-killed": self._on_killed,
            **dict.fromkeys(("command-taken", "nemesis-acted"), self._on_command),
            "configuration-in-force": self._disturb,
            **dict.fromkeys(("message-moved", "message-released"), self._on_moved),
            "message-sent": self._on_sent,
            "message-delivered": self._on_delivered,
            "replica-started": self._on_replica_started,
            "campaign-started": self._on_campaign,
            **dict.fromkeys(("leader-elected", "leader-ready"), self._on_leader),
            "leader-stepped-down": self._on_stepped_down,
            **dict.fromkeys(("operation-invoked", "operation-ended"), self._on_operation),
            "task-requested": self._on_task,
            "object-stored": self._on_stored,
            "job-finished": self._on_job_finished,
            "task-answered": self._on_task_answered,
        }

    # Bounds

    def check(self, entry: Entry) -> None:
        """Report what is overdue at the time of this entry."""
        constants = self._cluster.constants
        self.due_us = entry.at_us + constants["heartbeat_us"] // 2
        exchange_us = 2 * (self._one_way_us + self._sync_us())
        if entry.at_us <= self._calm_us or not self._is_calm() or not self._has_time(exchange_us):
            return
        if self._handed_us is not None:
            self._expect(entry, self._handed_us, 2 * exchange_us, "transfer-late")
        leaders = [node for node, replica in self._cluster.replicas.items() if replica.is_ready]
        if len(leaders) != 1:
            self._expect(entry, 0, TIMEOUTS_MAX * constants["election_us_max"], "leader-late")
            return
        stopped = len(self._cluster.replicas) - len(self._voters())
        attempt_us = max(self._retry_us, self._busy_us + exchange_us)
        # A replica that does not vote may be silent, or name a former leader that is.
        search_us = (1 + stopped) * (attempt_us + exchange_us)
        self._check_catch_up(entry, leaders[0], 2 * constants["election_us_max"] + 4 * exchange_us)
        for client, since_us in self._waiting.items():
            bound_us = search_us + constants["election_us_max"] + 4 * exchange_us
            self._expect(entry, max(since_us, self._led_us), bound_us, "response-late", node=client)
        # If a fault has lost the result, the client renews its watch, and then the API server renews its own.
        watched_us = (
            max(self._calm_us + constants["sync_us"], self._led_us) + constants["sync_us"] + search_us
        )
        for job, since_us in self._finished.values():
            self._expect(entry, max(since_us, watched_us), 2 * exchange_us, "result-late", job=job)

    def _check_catch_up(self, entry: Entry, leader: NodeId, bound_us: int) -> None:
        replicas = self._cluster.replicas
        for node in self._cluster.configurations[-1].members:
            applied = replicas[node].applied
            if node in self._faults.active or applied >= replicas[leader].applied:
                self._lagging.pop(node, None)
            elif node in self._lagging and self._lagging[node][0] == applied:
                since_us = max(self._lagging[node][1], self._led_us)
                self._expect(entry, since_us, bound_us, "catch-up-late", node=node)
            else:
                self._lagging[node] = (applied, entry.at_us)

    def _expect(self, entry: Entry, since_us: int, bound_us: int, code: str, **fields: str) -> None:
        waited_us = entry.at_us - max(since_us, self._calm_us)
        if waited_us > bound_us:
            self._cluster.report(entry, code, (self._calm_seq,), waited_us=waited_us, **fields)

    def _sync_us(self) -> int:
        constants = self._cluster.constants
        window = constants.get("window") or constants["ahead_max"]
        return int(constants["fsync_us_max"] + window * constants["write_us"])

    def _voters(self) -> dict[NodeId, int]:
        """Return the running members that have their disks, with their incarnations."""
        replicas = self._cluster.replicas
        return {
            node: replicas[node].incarnation
            for node in self._cluster.configurations[-1].members
            if node not in self._faults.active and not replicas[node].is_blank
        }

    def _is_calm(self) -> bool:
        cluster, faults = self._cluster, self._faults.active
        if any(tag != "node-killed" or fault not in cluster.replicas for fault, tag in faults.items()):
            return False
        voters = self._voters()
        if not faults and len(voters) == len(cluster.configurations[-1].members):
            return True
        applied = min((cluster.replicas[node].applied for node in voters), default=0)
        return all(cluster.is_quorum(voters, applied, phase) for phase in (1, 2))

    def _has_time(self, exchange_us: int) -> bool:
        """Return whether the design guarantees the bounds: it is reliable, and its timeouts suit its speed."""
        constants = self._cluster.constants
        if any(constants.get(name) for name in ("loss_ppm", "reorder_ppm", "message_us")):
            return False
        shortest_us, longest_us = constants["election_us_min"], constants["election_us_max"]
        waits_us = (shortest_us - constants["heartbeat_us"], longest_us - shortest_us, self._retry_us)
        retries_us = (constants["retransmit_us"], constants.get("catchup_us", 0), 2 * constants["batch_us"])
        return bool(2 * exchange_us <= min(waits_us) and 2 * max(retries_us) <= shortest_us)

    # Disturbances

    def _disturb(self, entry: Entry, event: Any) -> None:
        self._calm_us, self._calm_seq = max(entry.at_us, self._settled_us), entry.seq
        self._one_way_us, self._handed_us = 0, None

    def _on_command(self, entry: Entry, event: Any) -> None:
        if event.command["type"] not in REQUESTS:
            self._disturb(entry, event)

    def _on_fault(self, entry: Entry, event: Any) -> None:
        self._faults.apply(event)
        if getattr(event, "fault", "") == "slow-disk":
            # A sync that is in progress stays slow.
            rest_us = self._slow_disks.pop(event.id, 0) * self._sync_us()
            self._settled_us = max(self._settled_us, entry.at_us + rest_us)
            if event.id in self._faults.active:
                self._slow_disks[event.id] = event.detail["times"]
        self._disturb(entry, event)

    def _on_killed(self, entry: Entry, event: Any) -> None:
        self._on_fault(entry, event)
        self._waiting.pop(event.node, None)
        self._tasks = {uid: client for uid, client in self._tasks.items() if client != event.node}
        self._finished = {uid: end for uid, end in self._finished.items() if uid in self._tasks}

    def _on_moved(self, entry: Entry, event: Any) -> None:
        self._settled_us = max(self._settled_us, event.arrives_us)
        self._disturb(entry, event)

    def _on_sent(self, entry: Entry, event: Any) -> None:
        if event.arrives_us > self._settled_us:
            self._settled_us = event.arrives_us
        if event.arrives_us - entry.at_us > self._one_way_us and event.arrives_us > self._calm_us:
            self._one_way_us = event.arrives_us - entry.at_us

    # Progress

    def _on_replica_started(self, entry: Entry, event: Any) -> None:
        self._started_us = entry.at_us

    def _on_campaign(self, entry: Entry, event: Any) -> None:
        self._highest = max(self._highest, event.ballot)
        if event.because != "leader-went":
            self._handed_us = None

    def _on_leader(self, entry: Entry, event: Any) -> None:
        self._led_us, self._handed_us = entry.at_us, None

    def _on_stepped_down(self, entry: Entry, event: Any) -> None:
        self._on_leader(entry, event)
        constants = self._cluster.constants
        # With lease reads, a replica that has just started withholds its vote.
        withheld_us = 2 * constants["election_us_min"] if constants["reads"] == "lease" else 0
        is_unopposed = (
            event.ballot.round == self._highest.round and entry.at_us >= self._started_us + withheld_us
        )
        can_all_vote = len(self._voters()) == len(self._cluster.configurations[-1].members)
        if event.reason == "transferred" and is_unopposed and can_all_vote:
            self._handed_us = entry.at_us

    def _on_operation(self, entry: Entry, event: Any) -> None:
        if event.busy > len(self._cluster.directed[event.client]):
            self._waiting.setdefault(event.client, entry.at_us)
        else:
            self._waiting.pop(event.client, None)

    def _on_delivered(self, entry: Entry, event: Any) -> None:
        sent = self._cluster.delivered
        if event.dst in self._waiting and sent is not None and sent.ballot != ZERO:
            self._waiting[event.dst] = entry.at_us

    def _on_task(self, entry: Entry, event: Any) -> None:
        self._tasks[event.uid] = event.client

    def _on_stored(self, entry: Entry, event: Any) -> None:
        if event.kind == "Job":
            self._uids[f"{event.namespace}/{event.name}"] = event.object["metadata"].get("uid", "")

    def _on_job_finished(self, entry: Entry, event: Any) -> None:
        if (uid := self._uids.get(event.job, "")) in self._tasks:
            self._finished[uid] = (event.job, entry.at_us)

    def _on_task_answered(self, entry: Entry, event: Any) -> None:
        self._tasks.pop(event.uid, None)
        self._finished.pop(event.uid, None)
