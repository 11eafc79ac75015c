"""Find and word the steps about a Service's load, and about what its users get."""

from __future__ import annotations

from functools import partial

from app.formats.talk import StepSubject
from app.teaching.drafts import picture
from app.teaching.drafts.model import Slide, slide_of
from app.teaching.drafts.reader import Reader
from app.vocabulary.base import ClusterState, Fields
from app.vocabulary.ids import SECOND

_SETTINGS = ("rate", "work_ms", "policy")


class ServiceReader(Reader):
    def __init__(self, state: ClusterState) -> None:
        super().__init__(state)
        self._statuses = {key: picture.service_status(state, key) for key in state.get("traffic", {})}
        self._settings = {key: dict(traffic) for key, traffic in state.get("traffic", {}).items()}
        self._raises: dict[str, tuple[int, int]] = {}
        self.on_event = {"requests-set": self._on_load, "requests-tallied": self._on_second}

    def _on_load(self, event: Fields) -> None:
        key = event["service"]
        old, new = self._settings.get(key), dict(self.state["traffic"][key])
        self._settings[key] = new
        changed = [name for name in _SETTINGS if old and old[name] != new[name]]
        if old is None:
            code = "load-started"
        elif changed == ["policy"]:
            code = "load-policy"
        elif not changed:
            return
        elif new["rate"] * new["work_ms"] > old["rate"] * old["work_ms"]:
            code, self._raises[key] = "load-raised", (self.now_us, event["seq"])
        else:
            code = "load-lowered"
        describe = partial(_describe_load, code, key, "work_ms" in changed)
        load = self.add("action", code, {f"Service/{key}"}, describe, commands=["requests-set"])
        if code != "load-raised" and self._statuses.get(key) in ("failing", "slow"):
            load.role = "repair"

    def _on_second(self, event: Fields) -> None:
        key = event["service"]
        before, status = self._statuses.get(key, "unclear"), picture.service_status(self.state, key)
        if status in (before, "unclear") or (status == "healthy" and _is_rolling_out(self.state, key)):
            return
        self._statuses[key], about = status, {f"Service/{key}"}
        if status == "healthy" and before == "unclear":
            self.add(
                "setup", "website", about, partial(describe_healthy, "website", key), settle_us=3 * SECOND
            )
        elif status == "healthy":
            self.add("recovery", "served", about, partial(describe_healthy, "served", key), settle_us=0)
        elif status == "slow" and before != "failing":
            cause = self._raises.pop(key, None)
            self.add("harm", "slow", about, partial(_describe_slow, key), settle_us=0, cause=cause)


def _is_rolling_out(state: ClusterState, key: str) -> bool:
    """Return whether a rollout is making progress, so that more requests may yet fail."""
    rollout = state.get("backends", {}).get(key, {}).get("rollout")
    return bool(rollout and rollout["ongoing"] and not picture.ongoing_episodes(state, rollout["workload"]))


def _subject(key: str) -> StepSubject:
    return StepSubject(["compute", "workloads"], service=key)


def describe_healthy(code: str, key: str, state: ClusterState) -> Slide | None:
    if picture.service_status(state, key) != "healthy":
        return None
    traffic = state["traffic"][key]
    return slide_of(code, _subject(key), service=key, rate=traffic["rate"], count=len(traffic["endpoints"]))


def _describe_slow(key: str, state: ClusterState) -> Slide | None:
    return (
        slide_of("slow", _subject(key), service=key) if picture.service_status(state, key) == "slow" else None
    )


def _describe_load(code: str, key: str, has_work: bool, state: ClusterState) -> Slide | None:
    traffic = state["traffic"][key]
    if traffic.get("waiting"):  # No request is sent until the pods have started.
        return None
    return slide_of(code, _subject(key), service=key, has_work=has_work, **traffic)
