"""The command tree, as data, so that help and completion can list commands without importing them.

A command is identified by its path, such as "node kill". The path of `synod` itself is "".
"""

from __future__ import annotations

from collections.abc import Iterator

from app.environment.manual import Topic

SERVER_OPTIONS = {
    "host": ("ADDRESS", "SYNOD_HOST"),
    "port": ("NUMBER", "SYNOD_PORT"),
    "database": ("URL", "SYNOD_DATABASE_URL"),
}
"""Option of the server -> (metavar, the environment variable that it overrides)."""
CLASS_OPTIONS = {**SERVER_OPTIONS, "url": ("URL", "SYNOD_URL")}
"""The same for `synod class`."""
COMPLETION_VARIABLE = "_SYNOD_COMPLETE"
"""The shell sets this when it calls `synod`, without arguments, to complete a command line."""

GROUP = "group"

TREE: dict[str, dict[str, dict[str, str]]] = {
    "": {
        "live": {
            "runs": GROUP,
            "node": GROUP,
            "fault": GROUP,
            "kv": GROUP,
            "replica": GROUP,
            "traffic": "actions:traffic",
        },
        "kubernetes": {
            "apply": "apply:apply",
            "kubeconfig": "live_runs:kubeconfig",
            "object": GROUP,
            "rollout": GROUP,
            "job": GROUP,
            "pod": GROUP,
            "autoscaler": GROUP,
            "descheduler": "set-descheduler",
        },
        "offline": {
            "scenario": GROUP,
            "simulate": "simulate:simulate",
            "measure": "measure:measure",
            "predict": "disruption:predict_disruption",
            "compare": "compare:compare",
            "compare-protocols": "compare_protocols:compare_protocols",
            "search": "search:search",
            "search-all": "search_all:search_all",
            "check": "check:check",
            "check-suite": "check:check_suite",
            "conformance": "conformance.command:conformance",
        },
        "programs": {"init": "nodes.init:init", "test": "nodes.command:test", "view": "nodes.view:view"},
        "teaching": {
            "class": "classes:serve_class",
            "class-results": "classes:export_results",
            "lesson": "lesson:lesson",
            "challenge": "challenge:challenge",
            "site": "site:site",
        },
        "setup": {"completion": "groups:completion", "db-upgrade": "database:db_upgrade"},
    },
    "runs": {
        "served": {
            "new": "live_runs:new",
            "show": "live_runs:show",
            "playback": "live_runs:playback",
            "send": "actions:send_any",
            "log": "live_runs:log",
            "resume": "live_runs:resume",
            "branch": "live_runs:branch",
            "repeat": "repeat:repeat",
            "delete": "live_runs:delete",
            "open": "open_file:open_file",
            "import-cluster": "import_cluster:import_cluster",
            "replay-trace": "live_runs:replay_trace",
        },
        "stored": {
            "list": "database:list_runs",
            "export": "export:export",
            "verify": "database:verify",
            "diff": "diff:diff",
        },
    },
    "scenario": {
        "commands": {
            "list": "scenarios:list_scenarios",
            "show": "scenarios:show",
            "schema": "scenarios:schema",
        },
    },
    "node": {
        "commands": {
            "kill": "kill-node",
            "restart": "restart-node",
            "pause": "pause-node",
            "resume": "resume-node",
            "add": "add-node",
            "remove": "remove-node",
            "cordon": "cordon-node",
            "uncordon": "uncordon-node",
            "drain": "drain-node",
            "label": "label-node",
            "taint": "taint-node",
            "untaint": "untaint-node",
        },
    },
    "fault": {
        "network": {
            "partition": "actions:partition",
            "heal-partition": "heal-partition",
            "isolate": "isolate-node",
            "split-majority": "split-majority",
            "ring": "make-ring",
            "bridge": "make-bridge",
            "network-conditions": "set-network",
            "heal-network": "heal-network",
        },
        "links": {
            "cut-link": "cut-link",
            "heal-link": "heal-link",
            "link-delay": "delay-link",
            "link-loss": "lose-on-link",
            "link-duplication": "duplicate-on-link",
            "link-reordering": "reorder-link",
            "link-corruption": "corrupt-link",
            "link-bandwidth": "limit-bandwidth",
        },
        "messages": {
            "hold-message": "hold-message",
            "release-message": "release-message",
            "deliver-message": "deliver-message",
            "delivery": "set-delivery",
            "drop-message": "drop-message",
            "duplicate-message": "duplicate-message",
            "delay-message": "delay-message",
            "reorder-message": "reorder-message",
        },
        "clocks": {"step-clock": "step-clock", "skew-clock": "skew-clock", "drift-clock": "drift-clock"},
        "disks": {
            "slow-disk": "slow-disk",
            "fill-disk": "fill-disk",
            "fail-disk": "fail-disk",
            "lose-fsync": "lose-fsync",
            "tear-write": "tear-write",
            "corrupt-disk": "rot-disk",
            "wipe-disk": "wipe-disk",
        },
        "images": {"stop-registry": "stop-registry", "remove-image": "remove-image"},
        "attacks": {
            "forge-prepare": "forge-prepare",
            "forge-message": "forge-message",
            "edit-message": "edit-message",
            "replay-message": "replay-message",
            "link-tampering": "tamper-on-link",
            "link-replay": "replay-on-link",
            "authentication": "set-authentication",
        },
        "control": {"nemesis": "actions:nemesis", "end": "end-fault", "heal-all": "heal-everything"},
    },
    "kv": {
        "commands": {
            "put": "put-key",
            "get": "get-key",
            "delete": "delete-key",
            "append": "append-key",
            "cas": "compare-and-set",
            "range": "read-range",
            "txn": "transact",
            "rate": "set-rate",
        },
    },
    "replica": {
        "commands": {
            "add": "add-replica",
            "add-learner": "add-learner",
            "remove": "remove-replica",
            "transfer-leadership": "transfer-leadership",
            "time-out": "time-out-node",
            "propose": "propose-value",
        },
    },
    "object": {
        "commands": {
            "scale": "scale-object",
            "set-image": "set-image",
            "set-load": "set-load",
            "set-requests": "set-requests",
            "delete": "delete-object",
        },
    },
    "rollout": {
        "commands": {
            "pause": "pause-rollout",
            "resume": "resume-rollout",
            "restart": "restart-rollout",
            "undo": "undo-rollout",
        },
    },
    "job": {"commands": {"submit": "submit-tasks", "compute": "submit-computation", "delete": "delete-job"}},
    "pod": {"commands": {"explain": "explain:explain", "evict": "evict-pod", "delete": "delete-pod"}},
    "autoscaler": {
        "commands": {
            "configure": "set-cluster-autoscaler",
            "set-pool": "set-node-pool",
            "remove-pool": "remove-node-pool",
        },
    },
}
"""Group path -> help heading -> command name -> source.

The source is GROUP, "module:attribute" for a command defined in this package, or the tag of a simulation
command, from which `actions.py` builds the command.
"""

DEFAULT_COMMANDS = {"runs": "runs list", "scenario": "scenario list"}
"""The command that a group runs when it is given none."""

EXAMPLES = {
    "": ("--open", "node kill s1", "runs repeat --suggest", "simulate classroom --seed 7 --until 60s"),
    "runs": ("runs", "runs new raft --seed 7", "runs playback --pause"),
    "runs new": ("runs new raft --seed 7", "runs new three-regions --set replicas=9"),
    "runs playback": ("runs playback --speed 10", "runs playback --until-event leader-elected"),
    "runs send": ("runs send kill-node node=s1",),
    "runs log": ("runs log --type leader-elected,node-killed",),
    "runs branch": ("runs branch --at 30s",),
    "runs delete": ("runs delete 7zf3xrsw k2m9qd4a",),
    "runs open": ("runs open lecture.synod",),
    "runs import-cluster": ("runs import-cluster cluster.yaml",),
    "runs replay-trace": ("runs replay-trace nodes.csv pods.csv --limit 500",),
    "runs export": (
        "runs export --sqlite run.sqlite",
        "runs export 7zf3xrsw --synod lecture.synod --jepsen history.edn",
    ),
    "runs verify": ("runs verify 7zf3xrsw",),
    "runs repeat": (
        "runs repeat 7zf3xrsw --suggest",
        "runs repeat 7zf3xrsw --set replicas=3 --seeds 20",
        "runs repeat 7zf3xrsw --remove 2",
    ),
    "runs diff": ("runs diff 7zf3xrsw k2m9qd4a",),
    "node": ("node kill s1", "node drain c2"),
    "node kill": ("node kill s1", "node kill leader"),
    "node add": ("node add c7 --cpu-milli 8000 --labels disk=ssd",),
    "node taint": ("node taint c1 dedicated NoSchedule --value gpu",),
    "fault": ("fault partition s1,s2 s3,s4,s5", "fault heal-all"),
    "fault partition": ("fault partition s1,s2 s3,s4,s5",),
    "fault isolate": ("fault isolate s1 --direction inbound",),
    "fault network-conditions": ("fault network-conditions --loss-ppm 50000",),
    "fault link-delay": ("fault link-delay 200000 --src s1 --dst s2 --both",),
    "fault step-clock": ("fault step-clock s1 -5000000",),
    "fault nemesis": ("fault nemesis 0.5 --faults kill,partition",),
    "kv": ("kv put w1 colour blue", "kv get w1 colour"),
    "kv cas": ("kv cas w1 colour blue green",),
    "kv txn": ("kv txn w1 --expect a=1 --put a=0 --put b=1",),
    "kv rate": ("kv rate 20",),
    "replica": ("replica transfer-leadership s2", "replica remove s5"),
    "apply": ("apply deployment.yaml",),
    "kubeconfig": ("kubeconfig > synod.yaml",),
    "object": ("object scale deployment web 5", "object set-image deployment web nginx:1.27"),
    "rollout": ("rollout undo deployment web",),
    "job": ("job submit 20 --cpu-milli 250", "job compute primes --size 100000"),
    "pod": ("pod explain web-0",),
    "pod explain": ("pod explain web-0", "pod explain web-0 --scenario datacenter --commands web.jsonl"),
    "autoscaler": ("autoscaler set-pool gpu 4 --gpu 2",),
    "traffic": ("traffic on",),
    "descheduler": ("descheduler --strategies RemoveDuplicates --once",),
    "scenario": ("scenario list", "scenario show datacenter --set replicas=9"),
    "scenario show": (
        "scenario show three-regions --set placement=3-3-3",
        "scenario show my-cluster.yaml --json",
    ),
    "scenario schema": ("scenario schema > scenario.schema.json",),
    "simulate": ("simulate classroom --seed 7 --until 60s", "simulate raft --commands faults.jsonl --json"),
    "measure": (
        "measure failover datacenter:raft --vary replicas=3,5,7 --seeds 200",
        "measure latency three-regions --vary placement=5,3+2 --svg latency.svg",
        "measure availability three-regions --set failure=region",
    ),
    "predict": ("predict cluster.yaml --drain node-1", "predict cluster.yaml --each-node --json"),
    "compare": ("compare --profile default --profile binpack",),
    "compare-protocols": ("compare-protocols classroom --seed 7",),
    "search": ("search --seeds 200", "search --bug never-steps-down --until-found --shrink"),
    "search-all": ("search-all --missing",),
    "check": ("check history.edn --model cas-register",),
    "check-suite": ("check-suite histories/",),
    "conformance": ("conformance cases/",),
    "init": ("init my-node", "init my-node --language javascript"),
    "test": (
        "test -w broadcast --bin ./node --time-limit 20 --nemesis partition",
        "test -w lin-kv --bin ./node --nemesis partition,kill --seeds 1000",
    ),
    "view": ("view", "view results/run.synod"),
    "class": ("class --open", "class --url https://synod.example.edu"),
    "class-results": ("class-results --output results.csv",),
    "site": ("site public", "site public --lessons my-lessons"),
    "lesson": ("lesson list", "lesson show a-vote", "lesson check my-lesson.yaml"),
    "challenge": ("challenge list", "challenge score attempt.synod"),
    "completion": (
        "completion bash > ~/.synod-completion.bash",
        "completion fish > ~/.config/fish/completions/synod.fish",
    ),
}
"""Command path -> example command lines, without the leading `synod`."""

TOPICS = {
    Topic.CONTENTS: ("",),
    Topic.APPLY: ("apply", "object", "rollout", "job", "traffic", "pod"),
    Topic.BUG_SEARCH: ("search", "search-all"),
    Topic.CHALLENGES: ("challenge",),
    Topic.CHECK: ("check", "check-suite"),
    Topic.CLASS: ("class", "class-results"),
    Topic.COMPLETION: ("completion",),
    Topic.CONFORMANCE: ("conformance",),
    Topic.CONSENSUS: ("kv", "replica", "compare-protocols"),
    Topic.FAULTS: ("fault", "node kill", "node restart", "node pause", "node resume"),
    Topic.KUBECTL: ("kubeconfig",),
    Topic.MEASURE: ("measure",),
    Topic.NODE_PROGRAMS: ("test", "view"),
    Topic.NODE_TUTORIAL: ("init",),
    Topic.NODES: ("node", "autoscaler", "descheduler"),
    Topic.REAL_CLUSTER: ("predict", "runs import-cluster"),
    Topic.RUNS: ("runs", "simulate"),
    Topic.SCENARIOS: ("scenario",),
    Topic.SCHEDULER: ("compare", "pod explain", "runs replay-trace"),
    Topic.SCRIPTS: ("lesson",),
    Topic.SHARING: ("runs export", "runs open"),
    Topic.SITE: ("site",),
    Topic.UPGRADE: ("db-upgrade",),
}
"""Topic of the manual -> the commands whose help links to it. A command that is not listed has its group's topic."""


def topic_of(path: str) -> Topic:
    """Return the topic of the manual that explains a command."""
    listed = (topic for topic, paths in TOPICS.items() if path in paths)
    return next(listed, None) or topic_of(path.rpartition(" ")[0])


def children(group: str) -> dict[str, str]:
    """Return the name and source of each command in a group."""
    return {name: source for section in TREE[group].values() for name, source in section.items()}


def join(group: str, name: str) -> str:
    """Return the path of a command in a group."""
    return f"{group} {name}".lstrip()


def walk(group: str = "") -> Iterator[tuple[str, str]]:
    """Yield the path and source of every command below a group, including nested groups."""
    for name, source in children(group).items():
        yield join(group, name), source
        if source == GROUP:
            yield from walk(join(group, name))
