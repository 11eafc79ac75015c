"""Find the candidates among the episodes and violations of a report."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from itertools import chain

import msgspec

from app.formats.talk import StepSubject
from app.i18n import has_message, translate_code
from app.teaching.drafts import picture
from app.teaching.drafts.consensus import describe_sole_leader
from app.teaching.drafts.model import LEADERSHIP, Candidate, Slide, explanation, sentence, slide_of
from app.vocabulary.base import ClusterState, Fields
from app.vocabulary.ids import MS, SECOND
from app.world.report.incidents import is_routine, restarted_tasks
from app.world.report.lines import Line
from app.world.report.model import Cost, Episode, Report
from app.world.report.publisher import is_current
from app.world.report.text import episode_arguments, episode_title, line_text

BRIEF_US, FAILURES_US = 2 * SECOND, 1_500 * MS
"""A shorter warning without a cost is left out. Failed requests take this long to show in a Service's chart."""
_OF_LEADERSHIP = ("no-leader", "no-quorum", "election-loop", "leader-stalled")
_STARTING = ("ContainerCreating", "PodInitializing")
_CONSEQUENCES = ("no-leader", "no-quorum", "kubernetes-stopped", "task-interrupted")
"""The step of an action tells these, if they begin with it."""
_OCCURRENCES = frozenset(
    "unanswered write-overwritten stale-read forgery-accepted task-failed task-rerun job-failed".split()
)
"""These are worded in the past tense."""


def is_notable(episode: Episode) -> bool:
    if is_routine(episode):
        return episode.kind == "task-interrupted"
    if episode.kind == "task-backoff" or (episode.kind == "task-rerun" and episode.reason != "still-running"):
        return False  # The step in which the task starts again tells these.
    is_brief = episode.to_us is not None and episode.to_us - episode.from_us < BRIEF_US
    return not is_brief or episode.severity != "warning" or episode.cost != Cost()


def harm_candidates(report: Report, times_us: dict[int, int], protocol: str) -> Iterator[Candidate]:
    """Yield each kind of harm in each incident once. times_us: by an episode's entry, when it became visible."""
    for rank, incident in enumerate(report.incidents):
        episodes = sorted(chain(*report.effects_of(incident)), key=lambda episode: episode.from_us)
        for episode in {one.kind: one for one in reversed(episodes) if is_notable(one)}.values():
            yield from _harms(episode, times_us.get(episode.seq, episode.from_us), rank, report)
        if count := restarted_tasks(episodes):
            reruns = [episode for episode in episodes if episode.kind == "task-rerun"]
            jobs, at_us = {one.affected[0] for one in reruns}, max(one.to_us or 0 for one in reruns)
            nodes = {one.cause.arguments.get("node", "") for one in reruns if one.cause}
            describe = partial(_describe_restart, count, jobs)
            yield Candidate(at_us + 1, "repair", "task-restarted", jobs | nodes, describe, BRIEF_US)
    for line in report.lines:
        if line.kind == "violation":
            told = partial(_describe_violation, line, protocol)
            yield Candidate(line.at_us, "harm", "violation", set(), told, rank=-1)


def _harms(episode: Episode, at_us: int, rank: int, report: Report) -> Iterator[Candidate]:
    kind, cause = episode.kind, next(((one.at_us, one.seq) for one in episode.origins), None)
    about = {LEADERSHIP} if kind in _OF_LEADERSHIP else {kind, *episode.affected}
    harm = Candidate(at_us, "harm", kind, about, settle_us=0, episode=episode, cause=cause, rank=rank)
    if not _is_told_by_another_step(episode, at_us, report):
        harm.describe = partial(describe_episode, episode)
    if kind in ("requests-failing", "task-unschedulable"):
        harm.settle_us = FAILURES_US
    if kind == "requests-failing" or kind.startswith(("workload-not", "crash", "rollout")):
        harm.kind = f"{kind} {episode.reason}"
    if kind == "two-leaders":
        harm.about = {kind, LEADERSHIP}
        if episode.to_us is not None:
            describe = partial(describe_sole_leader, episode.details["leaders"])
            yield Candidate(episode.to_us, "recovery", "sole-leader", {kind}, describe)
    yield harm


def _describe_restart(count: int, jobs: set[str], state: ClusterState) -> Slide | None:
    attempts = (pod for pod, fields in state.get("task-number", {}).items() if fields.get("attempt", 1) > 1)
    if not (pods := [pod for pod in attempts if picture.owner_of(state, pod) in jobs]):
        return None
    subject = picture.compute_subject(state, pod=pods[-1] if count == 1 else "")
    return slide_of("task-restarted", subject, count=count, letter=picture.letter_of(state, pods[-1]))


def _is_told_by_another_step(episode: Episode, at_us: int, report: Report) -> bool:
    if episode.kind == "pods-not-ready":  # A workload that is recovering from something worse.
        return any(other.affected == episode.affected and other.to_us == at_us for other in report.episodes)
    if episode.kind in ("two-leaders", "clients-cut-off"):
        return any(line.kind == "leader" and 0 <= line.at_us - at_us < BRIEF_US for line in report.lines)
    return episode.kind in _CONSEQUENCES and episode.cause is not None and episode.cause.at_us == at_us


def as_shown(episode: Episode, state: ClusterState) -> Episode:
    """Return an episode as it was known in a state. Only the current report version numbers them alike."""
    shown = state.get("episode", {}).get(str(episode.number)) if is_current(state) else None
    return msgspec.convert(shown, Episode) if shown else episode


def describe_episode(final: Episode, state: ClusterState) -> Slide | None:
    episode = as_shown(final, state)
    kind, fields = episode.kind, episode_arguments(episode)
    if episode is not final and episode.to_us is not None and kind not in _OCCURRENCES:
        return None
    text = episode_title(episode)
    if kind == "requests-failing":
        fields["service"] = episode.affected[0].partition("/")[2]
        fields["how"] = translate_code("request", f"reason-{episode.reason}", fields)
    if kind in ("no-leader", "no-quorum") and not episode.reason:
        text = sentence("leaderless", has_quorum=kind == "no-leader")
    elif has_message(f"draft-during-{kind}"):
        text = sentence(f"during-{kind}", **(fields | {"reason": episode.reason}))
    elif kind == "write-overwritten":
        text = sentence("overwritten", text=text, others=episode.cost.overwritten_writes - 1)
    nodes = [] if kind in _OF_LEADERSHIP else [name for name in episode.affected if "/" not in name]
    nodes += [episode.details[name] for name in ("node", "replica", "leader") if episode.details.get(name)]
    heading = translate_code("episode", f"name-{kind}")
    return Slide(heading, text, _subject(episode, nodes, state), nodes, explanation(f"episode-{kind}"))


def _subject(episode: Episode, nodes: list[str], state: ClusterState) -> StepSubject:
    name = next((name for name in episode.affected if "/" in name), None)
    if name is None or episode.kind == "kubernetes-stopped":
        return picture.subject_of_nodes(state, nodes)
    pods = reversed(state.get("Pod", {}).items())
    for key, pod in sorted(pods, key=lambda item: not _reports_failure(item[1])):
        containers = pod.get("status", {}).get("containerStatuses") or [{}]
        is_affected = not all(status.get("ready") for status in containers)
        if episode.reason in ("no-room", "too-large"):
            is_affected = not pod["spec"].get("nodeName")
        if is_affected and picture.owner_of(state, key) == name:
            return picture.compute_subject(state, name, key)
    return picture.compute_subject(state, name)


def _reports_failure(pod: Fields) -> bool:
    """Return whether a pod has failed to start or to run, unlike one that is only starting or stopping."""
    status = pod.get("status", {})
    containers = (*status.get("initContainerStatuses", ()), *status.get("containerStatuses", ()))
    return not pod["metadata"].get("deletionTimestamp") and any(
        container.get("restartCount")
        or container.get("state", {}).get("waiting", {}).get("reason") not in (None, *_STARTING)
        for container in containers
    )


def _describe_violation(line: Line, protocol: str, state: ClusterState) -> Slide:
    heading = sentence("heading-violation")
    return Slide(heading, line_text(line, protocol), picture.CONSENSUS, notes=explanation("violation"))
