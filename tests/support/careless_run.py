"""Seeded actions like those of the stage's menus."""

import json
from contextlib import suppress
from random import Random

import synod
from tests.support.web_service import deployment, manifest, service

CRASHES = {"sim/exit-code": "1", "sim/duration": "1s", "sim/ready-after": "60s"}
WEB = {"kind": "Deployment", "name": "web"}
BAD_ROLLOUT = {
    **WEB,
    "verb": "patch",
    "namespace": "default",
    "patch_type": "application/strategic-merge-patch+json",
    "object": json.dumps({"spec": {"template": {"metadata": {"annotations": CRASHES}}}}),
}


def failing_job(name="bad", restart="Never"):
    template = deployment(annotations={"sim/exit-code": "3", "sim/duration": "1s"})["spec"]["template"]
    template["spec"]["restartPolicy"], template["metadata"]["labels"] = restart, {}
    spec = {"backoffLimit": 2, "template": template}
    return manifest({"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": name}, "spec": spec})


def choices(rng, state):
    nodes = list(state["node"])
    node, replica, compute = (
        rng.choice([one for one in nodes if one[0] in kinds]) for kinds in ("scaw", "s", "c")
    )
    stopped = rng.choice([one for one in nodes if state["node"][one]["state"] != "up"] or nodes)
    pod, job = (rng.choice(list(state.get(kind, ["/none"]))).partition("/")[2] for kind in ("Pod", "Job"))
    side, key = rng.sample(nodes, 5), {"client": rng.choice(["w1", "w2"]), "key": "x"}
    return [
        *[(name, {"node": node}) for name in ("kill-node", "kill-node", "pause-node", "isolate-node")],
        *[(name, {"node": stopped}) for name in ("restart-node", "restart-node", "resume-node")],
        *[
            (name, {"node": replica})
            for name in ("time-out-node", "transfer-leadership", "fill-disk", "wipe-disk")
        ],
        *[(f"{name}-node", {"node": compute}) for name in ("drain", "cordon", "uncordon", "remove", "kill")],
        *[(name, WEB) for name in ("restart-rollout", "undo-rollout", "delete-object")],
        *[(name, {}) for name in ("heal-network", "heal-everything", "heal-everything", "stop-registry")],
        ("add-node", {"node": f"c{rng.randrange(7, 10)}"}),
        ("partition", {"groups": [side, [one for one in nodes if one not in side]]}),
        ("cut-link", {"src": node, "dst": replica}),
        ("set-network", {"loss_ppm": rng.choice([0, 300_000])}),
        ("slow-disk", {"node": replica, "times": 100}),
        ("set-rate", {"per_1000_s": rng.choice([0, 1_000])}),
        ("put-key", {**key, "value": str(rng.randrange(9)), "via": rng.choice(["", replica])}),
        ("get-key", {**key, "replica": replica}),
        ("set-authentication", {"on": rng.random() < 0.3}),
        ("forge-prepare", {"target": replica, "claims": "s1"}),
        (
            "submit-tasks",
            {"count": 3, "cpu_milli": rng.choice([500, 3_000, 8_000]), "duration_ms": 20_000, "client": "w1"},
        ),
        ("submit-computation", {"what": "primes", "pieces": 4, "size": 100}),
        (
            "submit-manifest",
            {"manifest": failing_job(f"bad-{rng.randrange(99)}", rng.choice(["Never", "OnFailure"]))},
        ),
        ("submit-manifest", {"manifest": manifest(service(), deployment())}),
        ("delete-pod", {"name": pod}),
        ("delete-job", {"name": job}),
        ("delete-object", {"kind": "Service", "name": "web"}),
        ("scale-object", {**WEB, "replicas": rng.randrange(6)}),
        ("api-request", BAD_ROLLOUT),
        ("set-requests", {"service": "web", "rate": rng.choice([0, 2, 15, 60]), "retries": rng.randrange(2)}),
    ]


def careless_run(seed, actions=30, only_inside=False):
    """Return a run with a website, after random actions at random intervals.

    only_inside: stay inside the fault model, by wiping at most one disk and forging nothing.
    """
    excluded = {"forge-prepare"} if only_inside else set()
    rng, run = Random(seed), synod.Run(("explore", "explore:raft", "classroom")[seed % 3], seed)
    run.advance(10)
    run.do("submit-manifest", manifest=manifest(service(), deployment()))
    run.do("set-requests", service="web", rate=10)
    for _ in range(actions):
        with suppress(synod.Error):  # The action does not apply to this state.
            run.advance(rng.choice([0.001, 1, 4, 12]))
            name, fields = rng.choice(choices(rng, run.picture))
            if name not in excluded:
                excluded |= {name} & {"wipe-disk"} if only_inside else set()
                run.do(name, **fields)
    return run


def take_repairs(run):
    """Take the first repair of random problems until none has been listed for 25 s. Return the repairs' names."""
    rng, taken, quiet = Random(0), [], 0
    for _ in range(80):
        problems = list(run.picture.get("problem", {}).values())
        if (quiet := 0 if problems else quiet + 1) > 5:
            return taken
        if offered := [one["repairs"][0] for one in problems if one["repairs"]]:
            repair = rng.choice(offered)
            run.do("together", commands=repair["commands"])
            taken.append(repair["name"])
        with suppress(synod.Error):  # An action that waited through an outage may no longer apply.
            run.advance(5)
    ongoing = [one for one in run.report().episodes if one.to_us is None]
    raise AssertionError(f"After {taken}, these remain: {problems} {ongoing}")
