"""A simulation that a test drives by hand, and whose subjects it follows as the dashboard does."""

import itertools
import re

import msgspec

from app.experiments.follow.jobs import Followed, follow_job, message_job
from app.experiments.search.finding import plant_bug
from app.i18n.catalog import entries
from app.scenarios import load_scenario, to_plain, with_settings
from app.simulation import pickles
from app.vocabulary.background import is_key_event
from app.vocabulary.base import Refused
from app.world.registry import decode_command
from app.world.wire import landmark_fields
from app.world.world import World

SECOND = 1_000_000
_names = itertools.count()


class FollowedRun:
    def __init__(self, scenario, seed=42, settings=None, start_s=10, bug=""):
        self.scenario = scenario
        if isinstance(scenario, str):
            self.scenario = with_settings(load_scenario(scenario), settings or {})
        if bug:
            self.scenario = plant_bug(self.scenario, bug)
        self.name, self.seed = f"run-{next(_names)}", seed
        self.world = World(self.scenario, seed)
        self.entries, self.commands = self.world.start(), []
        self.snapshots, self.kept_us = {}, 0
        self.wait(start_s)

    def snapshot(self):
        self.snapshots[self.entries[-1].seq] = pickles.dumps([[self.world]])

    def wait(self, seconds):
        self.entries += self.world.advance(self.world.now_us + int(seconds * SECOND))

    def do(self, kind, /, **fields):
        """Give a command, and return its seq."""
        seq = self.try_command({"type": kind, **fields})
        assert seq is not None, f"{kind} was rejected"
        return seq

    def try_command(self, command):
        """Give a command, and return its seq, or None if it is rejected."""
        taken = self.world.take(decode_command(command))
        if isinstance(taken, Refused):
            return None
        self.commands.append({"at_us": self.world.now_us, "seq": taken[0].seq, "command": command})
        self.entries += taken
        return taken[0].seq

    def step_to(self, step):
        """Advance as the Next button does."""
        self.entries += self.world.advance(step.at_us + 1)
        assert self.entries[-1].seq == step.seq

    @property
    def leader(self):
        return next(node for node, memory in self.world.view()["memory"].items() if memory.get("leading"))

    @property
    def followers(self):
        return [node for node in self.scenario.of_role("storage") if node != self.leader]

    def in_flight(self, kind):
        """Return the IDs of the messages of this kind."""
        return [int(id) for id, one in self.world.view().get("message", {}).items() if one["kind"] == kind]

    def source(self):
        text = msgspec.json.encode(to_plain(self.scenario)).decode()
        return {
            "run": self.name,
            "scenario": text,
            "seed": self.seed,
            "commands": list(self.commands),
            "logged_us": self.entries[-1].at_us,
            "head_us": self.world.now_us,
            "snapshots": list(self.snapshots),
        }

    def _supply(self, kind, which):
        if kind == "snapshot":
            return self.snapshots[which]
        rows = [
            landmark_fields(one)
            for one in self.entries
            if is_key_event(one.event) and one.at_us >= self.kept_us
        ]
        return self.kept_us, [
            [row["seq"], row["at_us"], row["kind"], msgspec.json.decode(row["fields"])]
            for row in rows
            if row["node"] == which
        ]

    def slices(self, job, *arguments):
        """Yield each response of a job, and supply what it needs as the server does."""
        result = {"state": "replaying", "need": None}
        while result.get("state") == "replaying":
            need = result["need"]
            yield (result := job(self.source(), *arguments, need and [need, self._supply(*need)]))

    def _finish(self, job, *arguments):
        *_, result = self.slices(job, *arguments)
        # The result passes through a pipe.
        return msgspec.msgpack.decode(msgspec.msgpack.encode(result))

    def follow(self, **subject):
        result = self._finish(follow_job, subject)
        return result["problem"] if "problem" in result else msgspec.convert(result, Followed)

    def fields(self, message, at_us=None):
        result = self._finish(message_job, message, at_us)
        return result.get("problem") or dict(result["fields"])


def write(run, **options):
    return run.do("put-key", client="w1", key="x", value="7", **options)


def partition(run, *side):
    rest = [node for node in run.scenario.of_role("storage") if node not in side]
    run.do("partition", groups=[list(side), rest])


def find(followed, code, **fields):
    """Return the first step with this code and these fields."""
    matching = (one for one in followed.steps if one.code == code and fields.items() <= one.fields.items())
    step = next(matching, None)
    assert step is not None, [(one.code, one.fields) for one in followed.steps]
    return step


def check_messages(followed):
    messages = entries("follow")
    for step in (step for step in followed.steps if step.code != "event"):
        text = messages.get(f"follow-{followed.algorithm}-{step.code}") or messages[f"follow-{step.code}"]
        added_by_page = {"count", "value", "other", "log"} | ({"is_task"} if "pods" in step.fields else set())
        assert set(re.findall(r"\$(\w+)", text)) <= {*step.fields, *added_by_page}, step


def codes(followed):
    """Return the steps' codes, or the tags of their events, without consecutive repeats."""
    names = [step.fields["tag"] if step.code == "event" else step.code for step in followed.steps]
    return [name for name, _ in itertools.groupby(names)]
