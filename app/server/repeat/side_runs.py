"""Record the sides of a comparison as runs, to be watched. They expire unless they are named or continued."""

from __future__ import annotations

import threading
from weakref import WeakValueDictionary

from msgspec.structs import replace

from app.experiments.repeat.plan import Plain
from app.experiments.repeat.trial import Outcome
from app.history.ownership import creator
from app.orchestration.api.secrets import secret_names
from app.runs.info import Origin
from app.runs.report import ReplayPlan
from app.server.common.scripts import Script, to_plain_commands, to_stored_commands
from app.server.control import RunControl
from app.server.repeat.caching import content_id
from app.server.repeat.links import Side
from app.server.repeat.record import Record
from app.server.runs.replays import Replays


class SideRuns:
    def __init__(self, runs: RunControl, replays: Replays) -> None:
        self._runs, self._replays = runs, replays
        self._locks = WeakValueDictionary[str, threading.Semaphore]()

    def store(self, side: Side, outcome: Outcome, fields: Plain | None = None, in_use: str = "") -> str:
        """Record a simulated side. fields: for its origin. in_use: another run that must not expire now."""
        plan, archive = side.plan, self._runs.archive
        source = archive.get(side.source)
        is_readable = source and creator.get().student in ("", source.owner)
        values = {
            key: value
            for one in (archive.commands(side.source) if is_readable else ())
            for key, value in one.secrets.items()
        }
        commands = to_stored_commands(
            one | {"secrets": values if values and secret_names(one["command"]) else {}}
            for one in outcome.commands
        )
        until_us = plan.until_us - sum(to_us - from_us for from_us, to_us in outcome.gaps)
        origin = Origin("repeat", {"source": side.source, **(fields or {})})
        return self.create(
            Script(side.label, plan.scenario_text, plan.seed, commands, until_us, origin), side.source, in_use
        )

    def continuation(self, record: Record, until_us: int) -> str:
        """Continue a long run without further commands. It shares the original's log."""
        stored, reader = record.stored, self._runs.reader
        shared = stored.run, reader.cursor(stored.run, None, record.until_us - 1, reader.throttle.begin()).seq
        commands, origin = (
            to_stored_commands(to_plain_commands(record.commands)),
            Origin("repeat", {"source": stored.run}),
        )
        return self.create(
            Script(stored.scenario, stored.scenario_text, stored.seed, commands, until_us, origin, shared),
            stored.run,
        )

    def create(self, script: Script, *in_use: str) -> str:
        """Return the run of a script. An earlier one is reused, unless somebody has continued it with commands."""
        archive, commands = self._runs.archive, [(one.at_us, one.command) for one in script.commands]
        origin = Origin(script.origin.code, script.origin.fields | {"expires": 1})
        inputs = script.text, script.seed, commands, script.until_us, origin
        run = content_id(inputs, self._runs.engine.core_version, creator.get().owner)
        with self._locks.setdefault(run, threading.Semaphore()):
            while (stored := archive.get(run)) or archive.cleanup.holds(run):
                is_whole = stored and stored.state != "failed" and (script.shared or not stored.first_seq)
                if is_whole and len(archive.commands(run)) == len(commands):
                    return self._runs.flush_run(run).run
                run = content_id(run)
            self._replays.expire_detours(*in_use)
            return str(self._replays.execute(replace(script, origin=origin, plan=ReplayPlan()), run)["run"])
