"""Name the cause of each episode's incident as the user did it. One click can send a command for each of many nodes."""

from __future__ import annotations

from msgspec.structs import replace

from app.world.report.causes import remember
from app.world.report.context import Context, EpisodeBegan, FaultsChanged
from app.world.report.detector import Detector, on
from app.world.report.detectors.sustaining import explaining_faults
from app.world.report.episodes import AFFECTED_MAX
from app.world.report.model import Action, Problem
from app.world.report.repairs import faults_of

_MERGED = {"kill-node": "nodes-killed", "pause-node": "nodes-paused", "cut-link": "links-cut"}
"""Simultaneous commands of these types are one action, which has this message."""


class Origins(Detector):
    """Sets `Episode.origins` and `Causes.merged`."""

    @on(EpisodeBegan)
    def on_episode(self, context: Context, signal: EpisodeBegan) -> None:
        faults = [] if signal.episode.cause else explaining_faults(context, signal.episode)
        context.set_origins(signal.episode, [fault.cause for fault in reversed(faults) if fault.cause])

    @on(FaultsChanged)
    def on_faults(self, context: Context, signal: FaultsChanged) -> None:
        last = next((fault.cause for fault in reversed(context.faults.values())), None)
        if last is None or last.code not in _MERGED or last.seq in context.causes.merged:
            return
        faults = faults_of(context, [last])
        actions = {one.cause.seq: one.cause for one in faults if one.cause}
        if len(actions) > 1:
            merged = _merged(context, actions[min(actions)], faults)
            for seq in actions:
                remember(context.causes.merged, seq, merged, max(1_024, len(actions)))
            ended = (episode for _, episode in context.episodes.ended_since(last.at_us))
            for episode in (*context.episodes.open.values(), *ended):
                context.set_origins(episode)


def _merged(context: Context, first: Action, faults: list[Problem]) -> Action:
    nodes = list(dict.fromkeys(node for fault in faults for node in fault.affected))
    arguments = {"nodes": nodes[:AFFECTED_MAX] + ["…"] * (len(nodes) > AFFECTED_MAX)}
    machines = [one for one in context.cluster["node"].values() if one["role"] in ("storage", "compute")]
    zone, *others = {context.node(node).get("zone") for node in nodes}
    running = {one.get("zone") for one in machines if one["state"] != "down"}
    if first.code == "kill-node" and zone and not others and running and zone not in running:
        return replace(first, message="episode-action-zone-failed", arguments=arguments | {"zone": zone})
    return replace(first, message=f"episode-action-{_MERGED[first.code]}", arguments=arguments)
