"""Find and word the steps in which a workload is created, changed, deleted or ready."""

from __future__ import annotations

from functools import partial

from app.teaching.drafts import picture
from app.teaching.drafts.model import Slide, sentence, slide_of
from app.teaching.drafts.reader import Reader
from app.teaching.script.queries import kubernetes_object
from app.vocabulary.background import JOB_PREFIX
from app.vocabulary.base import ClusterState, Fields
from app.vocabulary.ids import MS
from app.world.report.detectors.objects import is_rolled_out

PODS_US = 1_800 * MS
"""After this long, the stage shows the pods that a change creates."""
_EDITS = ("manifest-submitted", "api-request")
_COMMANDS = {
    "created": _EDITS,
    "deleted": ("delete-object", "api-request"),
    "scaled": (*_EDITS, "scale-object"),
    "rollout": (*_EDITS, "set-image", "restart-rollout"),
    "rollback": (*_EDITS, "set-image", "undo-rollout"),
}


class WorkloadReader(Reader):
    """backoffs_us: by the entry of a crash loop's episode, when the stage first marks one of its pods as crashing."""

    def __init__(self, state: ClusterState) -> None:
        super().__init__(state)
        self._specs = {
            f"{kind}/{key}": [workload["spec"]]
            for kind in picture.WORKLOADS
            for key, workload in state.get(kind, {}).items()
        }
        self.backoffs_us: dict[int, int] = {}
        self._unready: set[str] = set()
        self.on_change = {**dict.fromkeys(picture.WORKLOADS, self._on_workload), "episode": self._on_episode}
        self.on_change["Pod"] = self._on_pod
        self.on_event = dict.fromkeys(("client-answered", "object-applied"), self._on_response)

    def _on_response(self, event: Fields) -> None:
        if JOB_PREFIX in str(event.get("message")):
            return
        if event.get("why") and event.get("status") != "unknown" and event.get("did") != "waiting":
            describe = partial(
                _describe_change, "rejected", "", {"why": event.get("message") or event["why"]}
            )
            self.add("action", "rejected", set(), describe, commands=_EDITS)

    def _on_workload(self, kind: str, key: str) -> None:
        name = f"{kind}/{key}"
        spec, earlier = kubernetes_object(self.state, name).get("spec"), self._specs.setdefault(name, [])
        if change := _change(earlier, spec):
            code, fields = change
            about = {name, *picture.services_of(self.state, name)}
            describe = partial(_describe_change, code, name, fields | {"kind": kind, "name": key})
            candidate = self.add("action", code, about, describe, settle_us=PODS_US, commands=_COMMANDS[code])
            if any(picture.ongoing_episodes(self.state, affected) for affected in about):
                candidate.role = "repair"
            self._specs[name] = [*earlier, spec] if spec else []
            self._unready.add(name)
        self._note_readiness(name)

    def _on_pod(self, kind: str, key: str) -> None:
        if "CrashLoopBackOff" in str(self.state[kind].get(key, {}).get("status")):
            for episode in picture.ongoing_episodes(self.state, picture.owner_of(self.state, key)):
                if episode["kind"] == "crash-loop":
                    self.backoffs_us.setdefault(episode["seq"], self.now_us)

    def _on_episode(self, kind: str, number: str) -> None:
        episode = self.state[kind].get(number, {})
        for name in sorted(self._specs.keys() & episode.get("affected", ())):
            if episode["to_us"] is None and episode["kind"] != "workload-down":
                self._unready.add(name)
            self._note_readiness(name)

    def _note_readiness(self, name: str) -> None:
        if name in self._unready and _ready_pods(self.state, name):
            self._unready.remove(name)
            self.add("recovery", "ready", {name}, partial(_describe_ready, name), settle_us=PODS_US)


def _change(earlier: list[Fields], spec: Fields | None) -> tuple[str, Fields] | None:
    """Return the code and the fields of the message for a workload's new spec, if it is worth a step."""
    if spec is None:
        return "deleted", {}
    count, template = spec.get("replicas", 1), spec.get("template")
    if not earlier:
        return "created", {"images": _images(spec)}
    if template != earlier[-1].get("template"):
        code = "rollback" if any(template == old.get("template") for old in earlier) else "rollout"
        return code, {"images": _images(spec), "what": _difference(earlier[-1], spec)}
    old_count = earlier[-1].get("replicas", 1)
    return ("scaled", {"old": old_count, "count": count}) if count != old_count else None


def _difference(old: Fields, new: Fields) -> str:
    """Name the main difference between the pods of two specs."""
    if _images(old) != _images(new):
        return "image"
    return "hook" if "preStop" in str(new) and "preStop" not in str(old) else "other"


def _images(spec: Fields) -> list[object]:
    containers = spec.get("template", {}).get("spec", {}).get("containers", ())
    return [container.get("image", "") for container in containers]


def _describe_change(code: str, name: str, fields: Fields, state: ClusterState) -> Slide:
    slide = slide_of(code, picture.compute_subject(state, name), **fields)
    if fields.get("what") == "hook":
        slide.notes.append(sentence("hook"))
    return slide


def _ready_pods(state: ClusterState, name: str) -> int:
    """Count a workload's pods if all are up to date and serve, and otherwise return 0."""
    workload = kubernetes_object(state, name)
    if not workload or not is_rolled_out(name.partition("/")[0], workload):
        return 0
    has_dead_pod = any(picture.owner_of(state, pod) == name for pod in state.get("not-serving", {}))
    if has_dead_pod or picture.ongoing_episodes(state, name):
        return 0
    return int(workload["status"].get("readyReplicas") or workload["status"].get("numberReady") or 0)


def _describe_ready(name: str, state: ClusterState) -> Slide | None:
    kind, _, key = name.partition("/")
    if count := _ready_pods(state, name):
        return slide_of("ready", picture.compute_subject(state, name), kind=kind, name=key, count=count)
    return None
