"""A program that does not do its job is never Valid, and one that recovers slowly is."""

from collections import Counter
from types import SimpleNamespace

import pytest

from app.cli.nodes.output import print_report
from app.cli.nodes.seeds import summary
from app.experiments.search.campaign import Tally
from app.nodes.harness.observer import Outage
from app.nodes.workloads import WORKLOADS
from tests.nodes.fakes import LOAD_S, REFUSAL, Store, run_fake

HALF_S = LOAD_S / 2
UPDATES = ("echo", "generate", "broadcast", "add", "write", "send", "txn")
CLIENT_WORKLOADS = [name for name, workload in WORKLOADS.items() if workload.functions]
STORES = ("lin-kv", "txn-rw-register", "txn-list-append")


def empty(store, request):
    """Respond like a store that has never seen a request."""
    return {"echo": None} if request["type"] == "echo" else Store(store.workload)(request)


# A program takes a correct store, the request and the time.
DEGENERATE = {
    "always refuses": lambda store, request, at_s: REFUSAL,
    "always fails with an unknown outcome": lambda store, request, at_s: {"type": "error", "code": 13},
    "never responds": lambda store, request, at_s: None,
    "always returns empty": lambda store, request, at_s: empty(store, request),
    "refuses from halfway": lambda store, request, at_s: store(request) if at_s < HALF_S else REFUSAL,
    "is silent from halfway": lambda store, request, at_s: store(request) if at_s < HALF_S else None,
    "is empty from halfway": lambda store, request, at_s: (
        store(request) if at_s < HALF_S else empty(store, request)
    ),
    "refuses updates from halfway": lambda store, request, at_s: (
        REFUSAL if at_s > HALF_S and request["type"] in UPDATES else store(request)
    ),
    "serves only after the load": lambda store, request, at_s: store(request) if at_s > LOAD_S + 1 else None,
}


def run(workload, program, **options):
    store = Store(workload)
    return run_fake(workload, lambda node, request, at_s: program(store, request, at_s), **options)


@pytest.mark.sweep
@pytest.mark.parametrize("program", DEGENERATE)
@pytest.mark.parametrize("workload", CLIENT_WORKLOADS)
def test_a_degenerate_program_is_never_valid(workload, program):
    report = run(workload, DEGENERATE[program], model="read-uncommitted")
    assert report["verdict"] in (("invalid", "unknown") if "empty" in program else ("unknown",))


@pytest.mark.parametrize("workload", CLIENT_WORKLOADS)
def test_a_correct_program_is_valid(workload):
    assert run(workload, lambda store, request, at_s: store(request))["verdict"] == "valid"


@pytest.mark.parametrize("workload", ["txn-rw-register", "txn-list-append"])
def test_a_store_that_stores_nothing_is_explained(workload):
    echoes = run(workload, lambda store, request, at_s: {"txn": request["txn"]}, model="read-uncommitted")
    assert (echoes["verdict"], echoes["anomalies"][0]["name"]) == ("invalid", "internal")
    forgets = run(workload, DEGENERATE["always returns empty"], model="read-uncommitted")
    assert forgets["code"] == "workload-not-stored"


def test_a_counter_that_was_always_read_as_zero_is_unknown():
    def lost_acknowledgements(store, request, at_s):
        return {"type": "error", "code": 13} if request.get("delta") else {"value": 0}

    assert run("g-counter", lost_acknowledgements)["code"] == "workload-never-observed"


@pytest.mark.sweep
@pytest.mark.parametrize(("outage_s", "code"), [(25, "workload-valid"), (60, "workload-no-recovery")])
@pytest.mark.parametrize("response", [REFUSAL, None], ids=["refuses", "silent"])
@pytest.mark.parametrize("workload", [*STORES, "echo"])
def test_a_cluster_must_serve_requests_again(workload, response, outage_s, code):
    report = run(
        workload, lambda store, request, at_s: response if 0 < at_s - HALF_S < outage_s else store(request)
    )
    assert report["code"] == code
    assert 24 < report["longest_outage"]["duration_us"] / 1e6 < outage_s + 7


@pytest.mark.parametrize("f", ["read", "write", "cas"])
def test_every_type_of_request_must_be_served_again(f):
    report = run(
        "lin-kv",
        lambda store, request, at_s: REFUSAL if at_s > HALF_S and request["type"] == f else store(request),
    )
    assert report["code"] == "workload-no-recovery"


@pytest.mark.parametrize(("workload", "verdict"), [("lin-kv", "valid"), ("unique-ids", "unknown")])
def test_only_a_node_that_shares_state_may_leave_the_requests_to_another(workload, verdict):
    store = Store(workload)
    report = run_fake(
        workload, lambda node, request, at_s: REFUSAL if node == "n0" and at_s > HALF_S else store(request)
    )
    assert report["verdict"] == verdict


def test_probes_do_not_count_against_availability():
    report = run(
        "txn-list-append",
        lambda store, request, at_s: (
            REFUSAL if LOAD_S < at_s < 9 and len(request["txn"]) == 1 else store(request)
        ),
        availability_ppm=1_000_000,
    )
    assert (report["verdict"], report["availability"]) == ("valid", 1)


@pytest.mark.parametrize(
    ("operations", "longest"),
    [
        pytest.param([(0, 1, True), (50, 52, True)], (50, 2), id="idle"),
        pytest.param([(0, 1, True), (3, 3, False), (2, 7, False), (8, 9, True)], (2, 7), id="recovers"),
        pytest.param([(0, 1, True), (2, 3, False), (8, 9, False)], (2, 7), id="never recovers"),
        pytest.param([(1, 2, True), (0, 9, False)], (1, 1), id="another node serves"),
    ],
)
def test_an_outage_lasts_from_a_request_to_the_next_success(operations, longest):
    outage = Outage()
    for invoked_us, ended_us, served in operations:
        outage.on_ended(invoked_us, ended_us, served)
    assert (outage.start_us, outage.duration_us) == longest


def test_a_search_names_the_seed_with_the_longest_outage(capsys):
    reached = Counter({"outage 9": 5, "outage 10": 7_000_000, "outage 11": 7_000_000, "unknown 11": 1})
    search = summary(SimpleNamespace(tally=Tally(9, 3, 12), coverage=reached))
    assert search["unknown_seeds"] == [11]
    print_report(
        {"verdict": "valid", "reason": "", "deterministic": True, "warnings": [], "search": search}, False
    )
    assert "Seed 10 had the longest time without a success: 7.000 s." in capsys.readouterr().out
