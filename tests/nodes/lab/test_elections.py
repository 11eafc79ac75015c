"""The workload `raft-election` is Valid only for nodes that elect, replace and keep a leader."""

import pytest

from tests.nodes.lab.stages import run_seeds, write_program
from tests.nodes.scripted import synod
from tests.support.required import runs_node_programs

QUIET = "--node-count 3 --time-limit 0.1 --nemesis="
TIMEOUT = "        self.current_term += 1\n"
BASE = "Raft().run()"

# The edits of the first stage's solution -> the verdict and its code.
PROGRAMS = {
    "is correct": ({}, "valid", "elected"),
    "has slow timers": (
        {BASE: f"import raft_base\nraft_base.ELECTION_TIMEOUT_S, raft_base.HEARTBEAT_S = (4, 8), 1\n{BASE}"},
        "valid",
        "elected",
    ),
    "reports nothing": (
        {BASE: "raft = Raft()\nraft.node.report = lambda **state: None\nraft.run()"},
        "unknown",
        "no-reports",
    ),
    "never wins": ({" and vote.granted": " and False"}, "invalid", "no-leader"),
    "elects only once": (
        {TIMEOUT: f"        if self.leader:\n            return\n{TIMEOUT}"},
        "invalid",
        "no-new-leader",
    ),
    "sends no heartbeats": (
        {BASE: f"Raft.send_append_entries = lambda self, peer: None\n{BASE}"},
        "invalid",
        "unstable-leader",
    ),
    "never steps down": (
        {
            "if term > self.current_term:": "if term > self.current_term and self.role != LEADER:",
            "if request.term < self.current_term:": "if request.term != self.current_term:",
        },
        "invalid",
        "disputed-leader",
    ),
    "leads without votes, in unique terms": (
        {
            TIMEOUT: "        self.current_term += 3 - self.current_term % 3 + int(self.node.id[1])\n",
            "self.role, self.leader = CANDIDATE, None": "self.role, self.leader = LEADER, None",
        },
        "invalid",
        "minority-leader",
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize(("edits", "verdict", "code"), PROGRAMS.values(), ids=PROGRAMS)
def test_verdict(tmp_path, edits, verdict, code):
    report = run_seeds(write_program(tmp_path, "python", 1, edits), 1, [0], *QUIET.split())
    assert (report["verdict"], report["code"]) == (verdict, f"workload-{code}")


@runs_node_programs
def test_two_nodes_cannot_replace_a_leader():
    result = synod("test", "-w", "raft-election", "--bin", "raft.py", "--node-count", "2")
    assert result.exit_code == 2
    assert "at least 3 nodes" in result.stderr


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("condition", "hint"),
    [
        ("True", "must start an election"),
        ("self.role == CANDIDATE", "must start another"),
        ("False", "nobody wins"),
    ],
)
@runs_node_programs
def test_hint_follows_from_the_reported_states(tmp_path, condition, hint):
    edits = {
        TIMEOUT: f"        if {condition}:\n            return\n{TIMEOUT}",
        " and vote.granted": " and False",
    }
    if "CANDIDATE" in condition:
        edits["if term > self.current_term:"] = "if False:"
    reason = run_seeds(write_program(tmp_path, "python", 1, edits), 1, [0], *QUIET.split())["reason"]
    assert hint in reason
    assert reason.count("role=") == 3
