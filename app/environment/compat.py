"""Aliases for names that earlier releases documented."""

from __future__ import annotations

import importlib
import importlib.util
import sys
from collections.abc import Sequence
from importlib.machinery import ModuleSpec, SourceFileLoader
from types import CodeType, ModuleType

MODULES = {
    "audience": "teaching.audience",
    "config": "environment.config",
    "generate": "entry.generate",
    "generate_time_zones": "entry.generate_time_zones",
    "program": "entry.program",
    "scripting_measure": "scripting.measurement",
    "serve": "entry.serve",
    "words": "i18n",
}
"""Former module name -> current name, both relative to `app`. Submodules follow their package."""

LESSON_TITLES = {
    "parts": ("What it is made of", "它由什么组成"),
    "a-vote": ("A vote", "一次表决"),
    "why-a-majority": ("Why a majority", "为什么要多数派"),
    "two-proposers": ("Two proposers at odds", "两个提案者之争"),
    "many-slots": ("Many slots, one leader", "许多槽位，一个领导者"),
    "a-leader-dies": ("A leader dies", "领导者倒下"),
    "the-network-is-cut": ("The network is cut", "网络断开"),
    "on-disk": ("What is promised must be on disk", "承诺必须落盘"),
    "tasks-and-nodes": ("Tasks and nodes", "任务与节点"),
    "a-node-dies": ("A node dies", "节点故障"),
    "both-layers": ("Both layers joined", "两层合一"),
    "measure-it": ("Measure it", "衡量它"),
}
"""Lesson ID -> the titles that earlier releases stored with its runs, which have no ID."""

COMMAND_ALIASES = {
    "add-learner": "replica add-learner",
    "add-node": "node add",
    "add-replica": "replica add",
    "append": "kv append",
    "branch": "runs branch",
    "cas": "kv cas",
    "compute": "job compute",
    "cordon": "node cordon",
    "corrupt-link": "fault link-corruption",
    "cut": "fault cut-link",
    "delay-link": "fault link-delay",
    "delay-message": "fault delay-message",
    "delete": "kv delete",
    "delete-job": "job delete",
    "delete-object": "object delete",
    "delete-pod": "pod delete",
    "diff": "runs diff",
    "drain-node": "node drain",
    "drift-clock": "fault drift-clock",
    "drop-message": "fault drop-message",
    "duplicate-message": "fault duplicate-message",
    "duplicate-on-link": "fault link-duplication",
    "edit-message": "fault edit-message",
    "end-fault": "fault end",
    "entries": "runs log",
    "evict-pod": "pod evict",
    "export": "runs export",
    "fail-disk": "fault fail-disk",
    "fill-disk": "fault fill-disk",
    "forge": "fault forge-prepare",
    "forge-message": "fault forge-message",
    "get": "kv get",
    "heal": "fault heal-network",
    "heal-everything": "fault heal-all",
    "heal-link": "fault heal-link",
    "heal-partition": "fault heal-partition",
    "hold-message": "fault hold-message",
    "import": "runs import-cluster",
    "isolate-node": "fault isolate",
    "kill": "node kill",
    "label-node": "node label",
    "limit-bandwidth": "fault link-bandwidth",
    "lose-fsync": "fault lose-fsync",
    "lose-on-link": "fault link-loss",
    "make-bridge": "fault bridge",
    "make-ring": "fault ring",
    "nemesis": "fault nemesis",
    "new-run": "runs new",
    "open": "runs open",
    "open-run": "runs resume",
    "pace": "runs playback",
    "partition": "fault partition",
    "pause": "node pause",
    "pause-rollout": "rollout pause",
    "propose-value": "replica propose",
    "put": "kv put",
    "range": "kv range",
    "rate": "kv rate",
    "release-message": "fault release-message",
    "remove-node": "node remove",
    "remove-node-pool": "autoscaler remove-pool",
    "remove-replica": "replica remove",
    "reorder-link": "fault link-reordering",
    "reorder-message": "fault reorder-message",
    "replay-message": "fault replay-message",
    "replay-on-link": "fault link-replay",
    "restart": "node restart",
    "restart-rollout": "rollout restart",
    "resume": "node resume",
    "resume-rollout": "rollout resume",
    "rot-disk": "fault corrupt-disk",
    "scale-object": "object scale",
    "set-authentication": "fault authentication",
    "set-cluster-autoscaler": "autoscaler configure",
    "set-descheduler": "descheduler",
    "set-image": "object set-image",
    "set-load": "object set-load",
    "set-node-pool": "autoscaler set-pool",
    "show-run": "runs show",
    "skew-clock": "fault skew-clock",
    "slow-disk": "fault slow-disk",
    "split-majority": "fault split-majority",
    "step-clock": "fault step-clock",
    "storm": "compare-protocols",
    "submit": "job submit",
    "submit-manifest": "apply",
    "taint-node": "node taint",
    "tamper-on-link": "fault link-tampering",
    "tear-write": "fault tear-write",
    "trace": "runs replay-trace",
    "transfer-leadership": "replica transfer-leadership",
    "txn": "kv txn",
    "uncordon": "node uncordon",
    "undo-rollout": "rollout undo",
    "untaint-node": "node untaint",
    "verify": "runs verify",
    "weather": "fault network-conditions",
    "what-if": "predict",
    "why": "pod explain",
    "wipe-disk": "fault wipe-disk",
}
"""Former CLI command -> path of the current command. The former names work, but --help does not list them."""

OPTION_ALIASES = {
    "--list-switches": "--list-bugs",
    "--stop": "--pause",
    "--switch": "--bug",
    "--times": "--factor",
    "--way": "--direction",
}
"""Former CLI option -> current option."""

CHOICE_ALIASES = {"deaf": "inbound", "landmark": "key-event", "mute": "outbound"}
"""Former value of a CLI option -> current value. The REST API still uses the former values."""

FLASK_COMMANDS = ("limiter", "openapi", "routes", "run", "shell")
"""Commands of Flask and its extensions that `synod` passes on. `synod run` is Flask's development server."""


class ModuleAliases:
    """An import hook that resolves a former module name to the current module object."""

    def __init__(self, root: str) -> None:
        self._prefix = f"{root}."

    def find_spec(
        self, name: str, path: Sequence[str] | None = None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        """Return a spec for an aliased module, or None to let the other finders try."""
        if not name.startswith(self._prefix):
            return None
        package, dot, rest = name.removeprefix(self._prefix).partition(".")
        if package not in MODULES:
            return None
        current = f"{self._prefix}{MODULES[package]}{dot}{rest}"
        if (found := importlib.util.find_spec(current)) is None:
            return None
        return ModuleSpec(name, self, origin=found.origin, loader_state=current)  # type: ignore[arg-type]

    def get_code(self, name: str) -> CodeType | None:
        """Return the current module's code, so that `python -m` accepts the former name."""
        spec = self.find_spec(name)
        return SourceFileLoader(name, spec.origin).get_code(name) if spec and spec.origin else None

    def create_module(self, spec: ModuleSpec) -> None:
        """Use the default placeholder module; `exec_module` replaces it."""

    def exec_module(self, module: ModuleType) -> None:
        """Register the current module under the former name."""
        assert module.__spec__ is not None
        sys.modules[module.__name__] = importlib.import_module(module.__spec__.loader_state)


def install_module_aliases(root: str) -> None:
    """Make the former module names importable under `root` (`app`, or `synod.app` when installed)."""
    sys.meta_path.insert(0, ModuleAliases(root))
