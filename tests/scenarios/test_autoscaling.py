"""The `autoscaling` scenario: pods and nodes scale up with the load and back down."""

from __future__ import annotations

import json
from typing import Any

import pytest

from app.orchestration.protocol.commands import SetLoad
from app.scenarios.loader import load_scenario
from app.teaching.demos.library import known_demos
from app.vocabulary.base import Command
from app.vocabulary.commands import SubmitManifest
from app.vocabulary.ids import SECOND
from app.world.world import World

DEMO = "grow-and-shrink"


class RecordedRun:
    """A simulation and its Kubernetes Events, as (reason, message)."""

    def __init__(self) -> None:
        self.world = World(load_scenario("autoscaling"), 42)
        self.world.start()
        self.events: list[tuple[str, str]] = []

    def run(self, seconds: int) -> None:
        until_us = self.world.now_us + seconds * SECOND
        while self.world.now_us < until_us and self.world.failure is None:
            for entry in self.world.advance(until_us):
                for _, event in getattr(entry.event, "notes", ()):
                    if event is not None:
                        self.events.append((event["reason"], event["message"]))
        assert self.world.failure is None, self.world.failure

    def submit(self, command: Command) -> None:
        assert isinstance(self.world.take(command), list)

    def nodes(self) -> int:
        return len(self.world.view()["Node"])

    def messages(self, reason: str) -> list[str]:
        return [message for event_reason, message in self.events if event_reason == reason]


def manifests() -> list[dict[str, Any]]:
    """Return the manifests that the demo submits."""
    commands = [command for step in known_demos()[DEMO].demo.steps for command in step.commands]
    return [command["manifest"] for command in commands if command["type"] == "submit-manifest"]


@pytest.mark.slow
def test_cluster_scales_with_load_and_records_reasons():
    recorded = RecordedRun()
    recorded.run(6)
    *first, report = manifests()
    for manifest in first:
        recorded.submit(SubmitManifest(json.dumps(manifest)))
    recorded.run(6)
    assert recorded.nodes() == 1
    recorded.submit(SetLoad("Deployment", "shop", 5_000))
    recorded.run(18)
    rescale, *_ = recorded.messages("SuccessfulRescale")
    assert rescale.startswith(
        "New size: 17; reason: cpu resource utilization (percentage of request) above target (cpu"
    )
    assert any(
        text.startswith("0/1 nodes are available: 1 Insufficient cpu")
        for text in recorded.messages("FailedScheduling")
    )
    assert recorded.messages("ScaledUpGroup")[-1].startswith(
        "Scale-up: group workers size set to 5 instead of"
    )
    assert recorded.messages("TriggeredScaleUp")
    assert recorded.nodes() == 6
    recorded.submit(SubmitManifest(json.dumps(report)))
    recorded.run(4)
    recorded.submit(SetLoad("Deployment", "shop", 200))
    recorded.run(35)
    assert recorded.messages("ScaleDownEmpty")
    assert any("pods to reschedule: default/" in text for text in recorded.messages("ScaleDown"))
    assert recorded.messages("ScaleDown").count("node removed by cluster autoscaler") == 5
    assert recorded.nodes() == 1
    running = [pod for pod in recorded.world.view()["Pod"].values() if pod["status"]["phase"] == "Running"]
    assert len(running) == 3
