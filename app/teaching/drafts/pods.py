"""Find and word the steps about tasks, and about the pods of a node that is lost or drained."""

from __future__ import annotations

from functools import partial

from app.formats.talk import StepSubject
from app.teaching.drafts import picture
from app.teaching.drafts.faults import NAMED_MAX
from app.teaching.drafts.model import Slide, slide_of
from app.teaching.drafts.reader import Reader
from app.teaching.script.queries import kubernetes_object
from app.vocabulary.background import JOB_PREFIX, is_background_name
from app.vocabulary.base import ClusterState, Fields
from app.vocabulary.ids import SECOND

_SUBMISSIONS = ("submit-tasks", "submit-computation", "manifest-submitted", "replay-trace")


class PodReader(Reader):
    def __init__(self, state: ClusterState) -> None:
        super().__init__(state)
        self._started = set(state.get("Pod", {}))
        self._left: dict[str, str] = {}  # By owner, the node from which its pod was evicted.
        self._evicted: set[str] = set()
        self._covered: set[str] = set()  # Nodes whose loss needs no step about routine pods.
        self._attempts: dict[str, list[str]] = {}  # By Job, the pods that have started.
        self.on_change = {"Pod": self._on_pod}
        self.on_event = {
            **dict.fromkeys(("result-missing", "submission-failed"), self._on_no_result),
            "command-taken": self._on_command,
            "node-unreachable": self._on_unreachable,
            "pod-evicted": lambda event: self._note_eviction(event["pod"], event["node"]),
            "container-started": self._on_started,
            "job-finished": self._on_job_finished,
        }

    def _on_command(self, event: Fields) -> None:
        command = event["command"]
        if not isinstance(command, dict) or command["type"] != "delete-pod":
            return
        pod = f"{command.get('namespace') or 'default'}/{command['name']}"
        if node := kubernetes_object(self.state, f"Pod/{pod}").get("spec", {}).get("nodeName"):
            self._note_eviction(pod, node)
            owner = picture.owner_of(self.state, pod)
            fields = {"letter": picture.letter_of(self.state, pod), "is_task": owner.startswith("Job/")}
            slide = slide_of(
                "pod-deleted", picture.compute_subject(self.state, owner), [node], node=node, **fields
            )
            self.add(
                "action", "pod-deleted", {node}, lambda _: slide, settle_us=SECOND, commands=["delete-pod"]
            )

    def _on_no_result(self, event: Fields) -> None:
        if JOB_PREFIX not in str(event):
            self.quote("no-result", event)

    def _on_unreachable(self, event: Fields) -> None:
        self.add("detection", "unreachable", {event["node"]}, partial(_describe_unreachable, event["node"]))

    def _on_pod(self, kind: str, key: str) -> None:
        pod = self.state[kind].get(key)
        if pod and pod["metadata"].get("deletionTimestamp"):
            node = pod["spec"].get("nodeName", "")
            if kubernetes_object(self.state, f"Node/{node}").get("spec", {}).get("unschedulable"):
                self._note_eviction(key, node)

    def _note_eviction(self, pod: str, node: str) -> None:
        if pod not in self._evicted:
            self._evicted.add(pod)
            owner = picture.owner_of(self.state, pod)
            self._left[owner] = node
            if not _is_routine(owner):
                self._covered.add(node)

    def _on_started(self, event: Fields) -> None:
        pod, node = event["pod"], event["node"]
        if pod in self._started:
            return
        self._started.add(pod)
        owner = picture.owner_of(self.state, pod)
        left = self._left.get(owner, "")
        if _is_routine(owner) and (not left or left in self._covered):
            return
        self._covered.add(left)
        if owner.startswith("Job/"):
            if owner not in self._attempts and not _is_routine(owner):
                describe = partial(_describe_job, owner)
                self.add("setup", "task", {owner}, describe, settle_us=SECOND, commands=_SUBMISSIONS)
            self._attempts.setdefault(owner, []).append(pod)
        elif self._left.pop(owner, ""):
            describe = partial(_describe_pod, "replaced", pod, node, left)
            self.add("recovery", "replaced", {left}, describe, settle_us=SECOND)

    def _on_job_finished(self, event: Fields) -> None:
        if event["condition"] != "Complete" or is_background_name(event["job"]):
            return
        name = f"Job/{event['job']}"
        describe = partial(_describe_completion, event, self._attempts.get(name, []))
        self.add("recovery", "complete", {name}, describe, settle_us=0)


def _is_routine(owner: str) -> bool:
    """Return whether pods belong to the traffic, or to a bare ReplicaSet such as the one that Explore starts with."""
    return owner.startswith("ReplicaSet/") or is_background_name(owner.partition("/")[2])


def _describe_unreachable(node: str, state: ClusterState) -> Slide | None:
    nodes = [name for name in picture.nodes_of(state, "compute") if _is_marked_unreachable(state, name)]
    if node not in nodes:
        return None
    named = nodes if len(nodes) <= NAMED_MAX else [node]
    return slide_of("unreachable", picture.compute_subject(state), named, nodes=named, count=len(named))


def _is_marked_unreachable(state: ClusterState, node: str) -> bool:
    taints = kubernetes_object(state, f"Node/{node}").get("spec", {}).get("taints", ())
    return any(taint["key"].endswith("/unreachable") for taint in taints)


def _describe_pod(code: str, pod: str, node: str, left: str, state: ClusterState) -> Slide | None:
    if not picture.is_up(state, node) or pod not in picture.running_on(state, node):
        return None
    subject = picture.compute_subject(state, picture.owner_of(state, pod), pod)
    return slide_of(code, subject, [node], letter=picture.letter_of(state, pod), node=node, left=left)


def _describe_completion(event: Fields, pods: list[str], state: ClusterState) -> Slide:
    if not pods or event["succeeded"] != 1:
        return slide_of("job-complete", StepSubject(["compute"]), **event)
    # The last pod to start may be an evicted one, and the one that succeeded may have been deleted.
    phases = {kubernetes_object(state, f"Pod/{pod}").get("status", {}).get("phase"): pod for pod in pods}
    subject = StepSubject(["compute"], pod=phases.get("Succeeded", ""))
    return slide_of("task-complete", subject, **event, task=picture.letter_of(state, pods[-1]))


def _describe_job(job: str, state: ClusterState) -> Slide | None:
    running = [
        (pod, node)
        for node in picture.nodes_of(state, "compute")
        for pod in picture.running_on(state, node)
        if picture.is_up(state, node) and picture.owner_of(state, pod) == job
    ]
    if len(running) == 1:
        return _describe_pod("task-started", *running[0], "", state)
    nodes = list(dict.fromkeys(node for _, node in running))
    return slide_of("job-started", StepSubject(["compute"]), nodes, nodes=nodes) if nodes else None
