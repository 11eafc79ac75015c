"""Checks a test of node programs: collects its client history, and checks it when the test ends.

An operation's `index`, `invoked` and `returned` are positions (`seq`) in the event log.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from typing import Any

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from app.checking import linearizability
from app.checking.histories import HISTORY_CHECKERS, Anomaly, InconclusiveError, anomalies
from app.checking.histories.isolation import with_consistency
from app.checking.linearizability.history import INFO, OBSERVED_MISMATCH, OK, Operation, Semantics
from app.checking.linearizability.recorder import OUTCOMES
from app.checking.reported import RULES, ReportedRaft
from app.checking.reported_steps import reports_learner
from app.checking.verdict import INVALID, UNKNOWN, VALID, Verdict
from app.i18n import translate
from app.nodes.workloads import WORKLOADS, raft_election
from app.nodes.workloads.base import Workload

WORKLOAD, AVAILABILITY, PROGRAM = "workload", "availability", "node-program"
"""The names of the checks."""
PROOF_MAX = 12
PROVEN_STUCK = ("no-commit", "no-majority-commit", "no-follower-commit")
"""The reasons of `RecordShortfall` for which the reports show a broken rule, and not only a long wait."""


class Findings(Struct, frozen=True):
    """The result of checking a history.

    Attributes:
        reason: Why it is inconclusive, or "".
    """

    anomalies: tuple[Anomaly, ...] = ()
    reason: str = ""


def check_history(workload: Workload, consistency_models: str, operations: list[Operation]) -> Findings:
    """Check a workload's history. Anomalies are in the order in which they became visible."""
    try:
        if workload.independent_keys:
            return _check_linearizable(workload.model, operations)
        checker = HISTORY_CHECKERS[workload.model]
        if "txn" in workload.functions:
            checker = with_consistency(checker, consistency_models.split(","))
        found = anomalies(operations, checker)
    except (InconclusiveError, ValueError) as error:
        return Findings(reason=str(error))
    return Findings(tuple(sorted(found, key=lambda anomaly: max(_proof(anomaly), default=0))))


def _check_linearizable(model: str, operations: list[Operation]) -> Findings:
    result = linearizability.check(operations, model, semantics=Semantics(cas_fail=OBSERVED_MISMATCH))
    if result.verdict != INVALID:
        return Findings(reason="" if result.verdict == VALID else translate("error-budget-exhausted"))
    description = translate("error-not-linearizable", key=str(result.key))
    return Findings((Anomaly("not-linearizable", description, result.minimal),))


def _proof(anomaly: Anomaly) -> list[int]:
    """Return the entries at which an anomaly's operations completed, or else began."""
    return sorted(operation.returned or operation.invoked for operation in anomaly.operations)


class WorkloadCheck:
    """A rule group that is active only in a test of node programs.

    operations: by index. A lin-kv operation that was rejected observed nothing, and is left out.
    nodes: index -> the node that received the request.
    probes: the indexes of the probes' operations. They are checked, but do not count as served requests.
    findings: set when the test ends.
    raft: checks the programs' state reports.
    _stuck: the reason why a Raft made no progress, or "". `_diagnosis` has the fields that explain it.
    """

    def __init__(self) -> None:
        self.handlers: dict[str, Callable[[int, Any], list[Verdict]]] = {"run-started": self._on_started}
        self.operations: dict[int, Operation] = {}
        self.nodes: dict[int, str] = {}
        self.probes: set[int] = set()
        self.findings = Findings()
        self.raft = ReportedRaft(())
        self._constants: dict[str, Any] = {}
        self._open: dict[str, int] = {}
        self._invoked: Counter[str] = Counter()
        self._served: Counter[str] = Counter()
        self._succeeded = 0
        self._shortfalls: dict[str, str] = {}
        self._stuck = ""
        self._diagnosis: dict[str, str | int] = {}

    def _on_started(self, seq: int, event: Any) -> list[Verdict]:
        if event.constants.get("protocol") == "external":
            self._constants = event.constants
            self.raft = ReportedRaft(machine.node for machine in event.machines if machine.role == "storage")
            self.handlers |= self.raft.handlers | {
                "command-taken": self._on_command,
                "operation-invoked": self._on_invoked,
                "operation-ended": self._on_ended,
                "program-failed": self._on_failed,
                "test-phase-changed": self._on_phase,
            }
        return []

    def _on_command(self, seq: int, event: Any) -> list[Verdict]:
        command = event.command
        if command["type"] == "record-shortfall":
            self._shortfalls[command["reason"]] = command["detail"]
            if command.get("states"):
                self._stuck = command["reason"]
                self._diagnosis = {name: command.get(name, "") for name in ("detail", "states", "hint")}
        elif "reports" in command:
            self.raft.steps.in_order = not command.get("real_time")
            self.raft.steps.has_learners |= reports_learner(command)
        return []

    def _on_invoked(self, seq: int, event: Any) -> list[Verdict]:
        kind, self.nodes[seq], f, text = event.op
        key, value = self._split(text)
        final = kind == "final-request"
        self.operations[seq] = Operation(
            seq, event.session, f, value, None, key, seq, None, INFO, final=final
        )
        self._open[event.session] = seq
        if WORKLOADS[self._constants["workload"]].is_probe(kind, f):
            self.probes.add(seq)
        else:
            self._invoked[f] += 1
        return []

    def _on_ended(self, seq: int, event: Any) -> list[Verdict]:
        operation = self.operations[self._open.pop(event.session)]
        if operation.index not in self.probes:
            self._served[operation.f] += event.status in ("ok", "failed")
            self._succeeded += event.status == "ok"
        if event.status == "refused" and operation.key is not None:
            del self.operations[operation.index]
        elif event.status in OUTCOMES:
            result = self._split(event.result)[1] if event.status == "ok" else operation.value
            outcome = OUTCOMES[event.status]
            self.operations[operation.index] = replace(
                operation, result=result, returned=seq, outcome=outcome
            )
        return []

    def _split(self, text: str) -> tuple[Any, Any]:
        """Return the key, if the workload has independent keys, and the value."""
        value = msgspec.json.decode(text)
        return (
            (value[0], value[1]) if WORKLOADS[self._constants["workload"]].independent_keys else (None, value)
        )

    def _on_failed(self, seq: int, event: Any) -> list[Verdict]:
        fields = {"node": event.node, "detail": event.detail}
        failure = Verdict(PROGRAM, INVALID, seq, (seq,), f"program-{event.problem}", fields)
        return [] if self.raft.violation else [failure]

    def _on_phase(self, seq: int, event: Any) -> list[Verdict]:
        """After a violation of Raft's rules, only an anomaly of the history is worth another verdict."""
        late = self.raft.finish(seq) if event.phase == "ended" else []
        verdicts = self._check_workload(seq, event)
        if self.raft.violation:
            return late + [verdict for verdict in verdicts if verdict.code == "workload-invalid"]
        if not self.raft.is_raft:
            return verdicts
        unchecked, unconfirmed = self.raft.unchecked(), self.raft.unconfirmed()
        checked = " ".join(rule for rule in RULES if rule not in (*unchecked, *unconfirmed))
        rules: dict[str, str | int] = {"rules_checked": checked, "rules_not_checked": " ".join(unchecked)}
        if unconfirmed:
            rules |= {"rules_not_confirmed": " ".join(unconfirmed), "unconfirmed": self.raft.steps.doubts}
        return [replace(verdict, fields=verdict.fields | rules) for verdict in verdicts]

    def _check_workload(self, seq: int, event: Any) -> list[Verdict]:
        if event.phase != "ended":
            overloaded = event.phase == "aborted" and "overloaded" in self._shortfalls
            return [Verdict(WORKLOAD, UNKNOWN, seq, (seq,), "workload-overloaded", {})] if overloaded else []
        workload, operations = self._constants["workload"], list(self.operations.values())
        if not WORKLOADS[workload].functions:
            return [self._election_verdict(seq)]
        self.findings = check_history(WORKLOADS[workload], self._constants["consistency_models"], operations)
        fields: dict[str, str | int] = {"workload": workload}
        required_ppm, invoked = self._constants["availability_ppm"], self._invoked.total()
        unavailable = self._succeeded * 1_000_000 < required_ppm * invoked
        found, lag = self.findings.anomalies, self._shortfalls.pop("lag", "")
        # The programs' own timeouts expire while Synod lags. That can explain missing progress, but no wrong result.
        only_progress = all(anomaly.name == WORKLOADS[workload].convergence_anomaly for anomaly in found)
        if lag and (found or unavailable or self._stuck) and only_progress:
            return [Verdict(WORKLOAD, UNKNOWN, seq, (seq,), "workload-lag", {"detail": lag})]
        if found:
            fields |= {"anomaly": found[0].name, "count": len(found)}
            proof = tuple(_proof(found[0])[-PROOF_MAX:])
            return [Verdict(WORKLOAD, INVALID, seq, proof, "workload-invalid", fields)]
        if unavailable:
            fields = {"succeeded": self._succeeded, "invoked": invoked, "required_ppm": required_ppm}
            return [Verdict(AVAILABILITY, INVALID, seq, (seq,), "availability-too-low", fields)]
        if self._stuck:
            status = INVALID if self._stuck in PROVEN_STUCK else UNKNOWN
            return [
                Verdict(WORKLOAD, status, seq, (seq,), f"workload-{self._stuck}", fields | self._diagnosis)
            ]
        code, details = self._inconclusive()
        return [
            Verdict(
                WORKLOAD, UNKNOWN if code else VALID, seq, (seq,), code or "workload-valid", fields | details
            )
        ]

    def _election_verdict(self, seq: int) -> Verdict:
        """Return the verdict of `raft-election`. Lag can explain any failure, and a failure matters most."""
        for reason in ("lag", *raft_election.FAILURES, "no-reports", *self._shortfalls):
            if reason in self._shortfalls:
                status = INVALID if reason in raft_election.FAILURES else UNKNOWN
                fields: dict[str, str | int] = {"detail": self._shortfalls[reason]}
                fields |= self._diagnosis if reason == self._stuck else {}
                return Verdict(WORKLOAD, status, seq, (seq,), f"workload-{reason}", fields)
        return Verdict(WORKLOAD, VALID, seq, (seq,), "workload-elected", {})

    def _inconclusive(self) -> tuple[str, dict[str, str | int]]:
        """Return the code and the fields of the reason why a history without anomalies proves nothing, or ""."""
        if not self._succeeded:
            return "workload-no-success", {}
        if never := [f for f in self._invoked if not self._served[f]]:
            return "workload-never-served", {"f": ", ".join(never)}
        final_reads: dict[str, bool] = {}
        for operation in self.operations.values():
            if operation.final and operation.index not in self.probes:
                final_reads[self.nodes[operation.index]] = operation.outcome == OK
        if unread := [node for node, succeeded in final_reads.items() if not succeeded]:
            return "workload-no-final-read", {"nodes": ", ".join(unread)}
        for reason, detail in self._shortfalls.items():
            return f"workload-{reason}", {"detail": detail}
        return ("workload-inconclusive" if self.findings.reason else ""), {}
