"""The score of an attempt: its commands are executed again, and the log says what came of them. Nothing else is believed."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

import msgspec
from msgspec import Struct

from app.challenges.attempt import moves_in
from app.challenges.challenge import Challenge, shipped_challenges
from app.challenges.measures import MEASURES, Measure
from app.vocabulary.base import Refused
from app.vocabulary.ids import SECOND
from app.world.registry import decode_command
from app.world.world import World

Plain = dict[str, Any]
PLAYING, WON, MISSED, VOID = "playing", "won", "missed", "void"


class Score(Struct, frozen=True):
    """state: playing, won, missed (time is up), or void: the attempt broke the rules.

    figure: what was reached of the challenge's measure. used: how many of the allowed commands.
    at_us:  since the player's turn began: when it was won, or how long it goes on.
    why:    a code of the words, section "challenge-void", with its fields; "" unless it is void.
    """

    challenge: str
    state: str
    figure: int
    used: int
    at_us: int
    why: str = ""
    fields: dict[str, str | int] = {}


def score(challenge: Challenge, commands: Sequence[Plain], until_us: int, modified: bool = False) -> Score:
    """Score an attempt up to `until_us`.

    commands: all commands of the run, `{at_us, command}`. Reads are replayed, but they are not moves.
    modified: see `Attempt`.
    """
    if modified:
        return Score(challenge.id, VOID, 0, 0, 0, "modified")
    commands = list(commands)
    moves = [index for index, one in enumerate(commands) if moves_in(one["command"])]
    for index, setup in zip(moves, challenge.commands(), strict=False):
        commands[index] = setup
    own = [commands[index] for index in moves[len(challenge.given) :]]
    own = [one for one in own if one["at_us"] < challenge.ends_us]
    used = sum(len(moves_in(one["command"])) for one in own)
    why, fields = _against_the_rules(challenge, own, used)
    measure: Measure = MEASURES[challenge.measure](challenge.begins_us)
    now_us = min(until_us, challenge.ends_us)
    reached_us = _played(challenge, commands, now_us, measure)
    figure = measure.figure(now_us if reached_us is None else reached_us)
    if why:
        state = VOID
    elif reached_us is not None:
        state = WON
    elif now_us < challenge.ends_us:
        state = PLAYING
    else:
        state = WON if figure >= challenge.reach else MISSED
    at_us = max(0, (now_us if reached_us is None else reached_us) - challenge.begins_us)
    return Score(challenge.id, state, figure, used, at_us, why, fields)


def rescored(challenge: str, commands: list[Plain], until_us: int, modified: bool) -> Plain:
    """The same in a worker process, as plain data."""
    found: Plain = msgspec.to_builtins(score(shipped_challenges()[challenge], commands, until_us, modified))
    return found


def _played(challenge: Challenge, commands: Sequence[Plain], until_us: int, measure: Measure) -> int | None:
    """Show the measure the attempt; the second at which enough was reached, where that ends it."""
    world = World(challenge.cluster(), challenge.seed)
    measure.on_entries(world.start())
    for at_us, command in _agenda(commands, until_us):
        while world.now_us < at_us and world.failure is None:
            measure.on_entries(world.advance(min(at_us, (world.now_us // SECOND + 1) * SECOND)))
            is_there = world.now_us > challenge.begins_us and measure.figure(world.now_us) >= challenge.reach
            if measure.ends_early and is_there:
                return world.now_us
        if command is not None:
            taken = world.take(decode_command(command))
            measure.on_entries(() if isinstance(taken, Refused) else taken)
    return None


def _agenda(commands: Sequence[Plain], until_us: int) -> Iterator[tuple[int, Plain | None]]:
    for one in commands:
        if one["at_us"] >= until_us:
            break
        yield one["at_us"], one["command"]
    yield until_us, None


def _against_the_rules(
    challenge: Challenge, own: Sequence[Plain], used: int
) -> tuple[str, dict[str, str | int]]:
    if own and own[0]["at_us"] < challenge.begins_us:
        return "too-early", {}
    for one in own:
        for part in moves_in(one["command"]):
            if part["type"] not in challenge.may:
                return "not-allowed", {"command": str(part["type"]), "allowed": ", ".join(challenge.may)}
    if used > challenge.most:
        return "too-many", {"used": used, "most": challenge.most}
    return "", {}
