"""Wait for the log entry that ends a command, such as a client operation or a membership change."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

from app.cli.client import Server
from app.cli.failures import FailureError
from app.cli.key_value import OPERATION_TAGS
from app.vocabulary.durations import REPORT_WAIT_S

Entry = dict[str, Any]
POLL_S = 0.1
ENDING_TYPES = {
    **dict.fromkeys(OPERATION_TAGS, "operation-invoked,operation-ended,operations-abandoned"),
    "add-replica": "configuration-chosen",
    "remove-replica": "configuration-chosen,learner-gone",
    "add-learner": "learner-added",
    "transfer-leadership": "leader-elected,transfer-abandoned",
    "add-node": "node-registered",
}
QUERY_TAGS = ("get-key", "read-range", "compare-and-set", "transact")
"""The commands that are sent for their result, so that they have done nothing without it."""
JOB_TAGS = ("submit-tasks", "submit-computation")


def ending_types(command: dict[str, Any]) -> str:
    """Return the entries that tell the result of a command, or "" if the server tells it."""
    if command["type"] in JOB_TAGS and command.get("client"):
        return "task-requested,task-answered,object-stored"
    return ENDING_TYPES.get(command["type"], "")


def wait_for_ending(
    server: Server, run_path: str, command: dict[str, Any], seq: int, wait_s: float
) -> tuple[str, Entry | None]:
    """Return the status of the command at entry `seq`, and the entry that ended it.

    Without such an entry, the status is "pending" after `wait_s`. In a paused run, a change is "submitted" at once.
    """
    query = {"type": ending_types(command), "from_seq": seq}
    if command["type"] in OPERATION_TAGS:
        status_of, query["node"] = _operation_status(seq), command["client"]
    else:
        status_of = _job_status(seq) if command["type"] in JOB_TAGS else partial(_change_status, command)
    deadline_s = time.monotonic() + wait_s
    while True:
        run = server.request("GET", run_path)
        for entry in _new_entries(server, f"{run_path}/entries", query):
            if status := status_of(entry):
                return status, entry
        if run["error"]:
            raise FailureError(run["error"])
        if not run["playing"] or time.monotonic() >= deadline_s:
            return "pending" if run["playing"] or command["type"] in QUERY_TAGS else "submitted", None
        time.sleep(POLL_S)


def outcome_sentence(server: Server, run_path: str, seq: int) -> str:
    """Return what became of the command at entry `seq`, or "" if the report lacks it or is not ready in time."""
    deadline_s = time.monotonic() + REPORT_WAIT_S
    # Each request reads more of a long log.
    while not (summary := server.request("GET", f"{run_path}/summary"))["complete"]:
        if time.monotonic() >= deadline_s:
            return ""
        time.sleep(POLL_S)
    return next((one["sentence"] for one in summary["outcomes"] if one["seq"] == seq), "")


def _new_entries(server: Server, path: str, query: dict[str, Any]) -> Iterator[Entry]:
    """Yield the entries from the query's `from_seq` on, and advance it."""
    while True:
        page = server.request("GET", path, fields=query)
        for entry in page["entries"]:
            query["from_seq"] = entry["seq"] + 1
            yield entry
        if page["next"] is None:
            return
        query["from_seq"] = page["next"]


def _operation_status(seq: int) -> Callable[[Entry], str]:
    """Return a function that is given a client's entries in order, and finds the end of the operation of `seq`."""
    started: set[tuple[str, int]] = set()

    def status_of(entry: Entry) -> str:
        if entry["type"] == "operations-abandoned":
            return "failed" if seq in entry["commands"] else "unknown" if started else ""
        operation = (entry["session"], entry["number"])
        if entry["type"] == "operation-ended":
            return str(entry["status"]) if operation in started else ""
        if entry["cause"] == seq:
            started.add(operation)
        return ""

    return status_of


def _job_status(seq: int) -> Callable[[Entry], str]:
    """Return a function that is given entries in order, and finds where the Job of `seq` is stored or rejected."""
    uids: set[str] = set()

    def status_of(entry: Entry) -> str:
        if entry["type"] == "object-stored":
            return "ok" if entry["object"]["metadata"].get("uid") in uids else ""
        if entry["type"] == "task-answered":
            return "failed" if entry["uid"] in uids else ""
        if entry["cause"] == seq:
            uids.add(entry["uid"])
        return ""

    return status_of


def _change_status(command: dict[str, Any], entry: Entry) -> str:
    node = command["node"]
    if command["type"] == "transfer-leadership":
        return "ok" if entry["type"] == "leader-elected" and entry["node"] == node else "failed"
    return "ok" if entry.get("member", entry.get("node")) == node else ""
