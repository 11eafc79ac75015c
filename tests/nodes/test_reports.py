"""State reports: their way from stderr to the cluster state, their limits, and the libraries' helpers."""

import json
import random
import subprocess

import pytest

from app.i18n import translate_code
from app.nodes.cluster.messages import RecordOutput
from app.nodes.cluster.reports.log import SHOWN_MAX
from app.nodes.harness import stderr
from app.nodes.harness.stderr import Stderr
from app.vocabulary.commands import KillNode, RestartNode
from tests.nodes.rig import command, path_with_go
from tests.nodes.scripted import Cluster
from tests.patience import PATIENCE_S
from tests.support.required import missing, runs_node_programs

WRITE = {"type": "write", "key": 1, "value": 2}


def report(cluster, *reports, node="n0"):
    texts = tuple(one if isinstance(one, str) else json.dumps(one) for one in reports)
    assert cluster.take(RecordOutput(node, 0, reports=texts)) is None


def entries(cluster):
    return {
        vote["slot"]: (vote["ballot"][0], vote["value"]) for vote in cluster.state.get("vote", {}).values()
    }


@pytest.mark.parametrize("block_size", [1, 7, 1 << 16])
def test_reports_are_separated_from_the_log(block_size):
    log = [
        "hello",
        'print("synod-state {}")',
        "the synod-state line",
        "not-synod-state {}",
        "synod-states {}",
    ]
    long = json.dumps({"a": "é" * 3_000}, ensure_ascii=False)
    data = "\n".join(
        ["synod-state {}", *log, f"12:00:00 synod-state {long}\r", "synod-state 1", 'synod-state {"cut']
    )
    stream, encoded = Stderr(), data.encode()
    for start in range(0, len(encoded), block_size):
        stream.add(encoded[start : start + block_size])
    stream.add(b"")
    assert stream.take() == ((*log, 'synod-state {"cut'), ("{}", long, "1"))


def test_a_full_log_loses_no_report(monkeypatch):
    monkeypatch.setattr(stderr, "LOG_BYTES_MAX", 150)
    stream = Stderr()
    stream.add(b"synod-state {}\nline\n" * 3)
    assert stream.take() == (("line", "[log truncated]"), ("{}",) * 3)
    assert "synod-state" not in stream.tail


def test_reports_are_limited_in_total_but_a_repeated_log_is_not_kept(monkeypatch):
    monkeypatch.setattr(stderr, "REPORT_BYTES_MAX", 3_000)
    stream = Stderr()
    stream.add(b'synod-state {"a": "%b"}\n' % (b"x" * 2_000) * 5)
    assert (len(stream.take()[1]), stream.flooded) == (1, False)
    stream.add(b"synod-state {}\n" * 10)
    assert stream.flooded


def test_a_report_becomes_the_state_of_the_built_in_raft():
    cluster = Cluster()
    report(
        cluster, {"role": "Leader", "term": 3, "voted_for": "n0", "log": [[1, None], [3, WRITE]], "x": 1.5}
    )
    report(cluster, {"commit": 1, "y": [1]})
    assert cluster.state["node"]["n0"]["promised"] == [3, "n0"]
    assert cluster.state["memory"]["n0"].items() >= {"role": "leader", "chosen": 1, "last": 2}.items()
    assert entries(cluster) == {1: (1, []), 2: (3, [["put", "1", "2"]])}
    assert cluster.state["report"]["n0"] == {"x": "1.5", "y": "[1]"}
    report(cluster, {"term": 4, "log_start": 2, "log": [[4, "a"], [4, {"op": json.dumps(WRITE)}]]})
    assert (cluster.state["node"]["n0"]["promised"], cluster.state["memory"]["n0"]["role"]) == (
        [4, ""],
        "follower",
    )
    assert entries(cluster) == {1: (1, []), 2: (4, [["command", "a"]]), 3: (4, [["put", "1", "2"]])}


def test_other_protocols_report_free_fields():
    cluster = Cluster()
    report(cluster, {"state": "primary", "committed": 3, "entries": [1]})
    assert cluster.state["report"] == {"n0": {"state": '"primary"', "committed": "3", "entries": "[1]"}}
    assert (cluster.observer.verdict, cluster.observer.check.raft.is_raft) == (None, False)


@pytest.mark.parametrize("seed", range(4))
def test_the_state_shows_the_end_of_the_log_across_snapshots_and_restarts(seed):
    rng, cluster = random.Random(seed), Cluster()
    base, log, start = 0, [], 1
    for _ in range(12):
        if rng.random() < 0.3:
            cluster.take(KillNode("n0"))
            cluster.take(RestartNode("n0"))
            base, log, start = rng.randint(0, base), [], 0
        elif rng.random() < 0.3:
            base, log, start = base + rng.randint(1, len(log) + 5), [], 0
        kept = rng.randint(0, len(log)) if start else 0
        fresh = [[rng.randint(1, 2), rng.choice("ab")] for _ in range(rng.choice([0, 3, SHOWN_MAX + 9]))]
        log, start = log[:kept] + fresh, base + kept + 1
        report(cluster, {"snapshot": [base, 1], "log_start": start, "log": fresh})
        shown = entries(cluster)
        assert SHOWN_MAX // 2 * (len(fresh) > SHOWN_MAX) <= len(shown) <= SHOWN_MAX
        assert (
            sorted(shown.items())
            == [(index, (term, [["command", value]])) for index, (term, value) in enumerate(log, base + 1)][
                len(log) - len(shown) :
            ]
        )


MALFORMED = [
    ("", "not-json", ""),
    ("[1]", "not-json", "[1]"),
    ("{'term': 1}", "not-json", "'term'"),
    ('{"term": 1} trailing', "not-json", "trailing"),
    ('{"term": 1, "load": {"mean": NaN}, "b": 1}', "not-json", "load:"),
    ('{"log": [[1, 1e999]], "b": 1}', "not-json", "log:"),
    ('{"name": "\\ud800"}', "not-json", "name"),
    ('{"tree": ' + "[" * 200 + "]" * 200 + ', "b": 1}', "too-deep", '"tree"'),
    ('{"tree": ' + "[" * 100_000, "too-deep", '"tree"'),
    ('{"term": 1, "log": [[1, "' + 'x\\"' * 1_400_000, "too-large", '"log"'),
    *(({"term": value}, "number", "term = ") for value in (-1, 1.5, "1", True, None, 2**53, 10**30)),
    *(({"commit": value}, "number", "commit = ") for value in (-1, 10**8)),
    ({"log_start": 0, "log": []}, "number", "log_start = 0"),
    *(({"role": value}, "role", "role = ") for value in ("primary", 2, None, ["leader"])),
    *(({"voted_for": value}, "vote", "voted_for = ") for value in ("n9", 0, -1, ["n0"], {})),
    *(({"snapshot": value}, "snapshot", "snapshot = ") for value in (3, [3], [3, 0], [-1, 1], {"index": 1})),
    *(({"log": value}, "log", "log = ") for value in (None, 3, "ab", {})),
    *(
        ({"log": [[1, 1], value]}, "log", "log[1] = ")
        for value in (None, [0, None], [1], {"term": 1}, ["1", 1])
    ),
    ({"log_start": 1}, "log", "log_start"),
    ({"log_start": 2, "log": []}, "log-start", "log_start = 2 > 1"),
    (({"log": [[1, 1]]}, {"log_start": 3, "log": []}), "log-start", "log_start = 3 > 2"),
    ({"snapshot": [5, 1], "log": [[1, 1]]}, "log-start", "snapshot = [5,1]"),
    ({"log": [[1, 1]], "commit": 2}, "commit", "commit = 2 > 1"),
    (({"log": []}, {"commit": 1}), "commit", "commit = 1 > 0"),
    ({"votedFor": "n0"}, "name", "votedFor -> voted_for"),
    ({"Term": 1}, "name", "Term -> term"),
    ({"current_term": 1}, "name", "-> term"),
    ({"commit_index": 1}, "name", "-> commit"),
    *(
        ({"term": 1, name: 1}, "name", name)
        for name in ("vote", "comit", "logs", "entries", "state", "voted_fro")
    ),
    (({"state": "leader"}, {"term": 1}), "name", "state -> role"),
    ({"big": "x" * 10_001}, "free-field", '"big"'),
    ({"x" * 65: 1}, "free-field", "xxx"),
    (({f"a{n}": 1 for n in range(32)}, {"one_more": 1}), "free-field", '"one_more"'),
]


@pytest.mark.parametrize(("reports", "problem", "words"), MALFORMED, ids=range(len(MALFORMED)))
def test_a_malformed_report_is_an_error_that_names_the_node_and_the_field(reports, problem, words):
    cluster = Cluster()
    for one in reports if isinstance(reports, tuple) else (reports,):
        report(cluster, one, node="n1")
    verdict = cluster.observer.verdict
    message = translate_code("verdict", verdict.code, verdict.fields)
    assert (verdict.code, message[:3]) == (f"program-report-{problem}", "n1 ")
    assert words in message


HELPERS = {
    "states.py": """
import json, sys
from synod_node import Node
node = Node()
for line in sys.stdin:
    node.report(**json.loads(line))
node.run()""",
    "states.cjs": """
const node = new (require("./synod_node.cjs").Node)();
for (const line of require("fs").readFileSync(0, "utf8").split("\\n")) node.report(JSON.parse(line));
process.exit(0);""",
    "states.go": """package main
import ("encoding/json"; "os")
func main() {
	for node, input := NewNode(), json.NewDecoder(os.Stdin); input.More(); {
		var given struct { Role string; Term, Commit int; Voted_For string; Snapshot [2]int; Log [][2]any }
		must(input.Decode(&given))
		state := State{given.Role, given.Term, given.Voted_For, given.Commit, nil, given.Snapshot, nil}
		for _, pair := range given.Log { state.Log = append(state.Log, Entry{int(pair[0].(float64)), pair[1]}) }
		node.Report(state)
	}
}""",
}


@pytest.mark.parametrize(
    "name", ["states.py", "states.cjs", pytest.param("states.go", marks=pytest.mark.slow)]
)
@runs_node_programs
def test_helpers_print_only_what_changed(folder, name, monkeypatch):
    (folder / name).write_text(HELPERS[name])
    program = command(folder, name)
    if name.endswith(".go"):
        if (path := path_with_go()) is None:
            missing("needs Go 1.21 or newer")
        monkeypatch.setenv("PATH", path)
        program = ["go", "run", name, "synod_node.go"]
    a, b, c = ([1, {"key": value}] for value in "abc")
    state = {"role": "follower", "term": 1, "voted_for": "n1", "commit": 0}
    steps = [
        ({"log": []}, (1, [])),
        ({"log": [a, b]}, (1, [a, b])),
        ({"log": [a, b]}, None),
        ({"log": [a, b, c]}, (3, [c])),
        ({"log": [a, c]}, (2, [c])),
        ({"log": [a]}, (2, [])),
        ({"log": [a], "commit": 1}, (2, [])),
        ({"log": [a], "snapshot": [1, 1]}, (2, [a])),
    ]
    text = "\n".join(json.dumps(state | change) for change, _ in steps)
    process = subprocess.run(
        program, input=text, cwd=folder, capture_output=True, text=True, timeout=PATIENCE_S
    )
    assert process.returncode == 0, process.stderr
    assert [json.loads(line.removeprefix("synod-state ")) for line in process.stderr.splitlines()] == [
        state | change | {"log_start": end[0], "log": end[1]} for change, end in steps if end
    ]
