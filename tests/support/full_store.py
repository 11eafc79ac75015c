"""A server whose small store is at its limit, used through the REST API, and what must hold after every request."""

from __future__ import annotations

from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from typing import NamedTuple

import pytest
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, invariant, rule
from sqlalchemy import MetaData, func, select

from app import create_app
from app.browser.pools import InlinePool
from app.environment.config import Settings
from app.experiments.repeat.question import Question
from app.history.lineage import segments
from app.history.models import Chunk, Keyframe, Run
from app.history.retention import Retention
from app.runs.info import code_of
from app.server.process.threads import ThreadHost
from tests.patience import eventually
from tests.support.class_members import Member
from tests.support.migrations import migrated
from tests.web.conftest import browser

S = 1_000_000
LIMIT_BYTES = 150_000
RESERVE_BYTES = LIMIT_BYTES // 20
SLOW = 0.05
"""At this speed, a playing run hardly changes during a test."""
RUNS = st.integers(0, 20)
"""A position among the existing runs, the newest first."""
CHANGES = [
    {"settings": {"replicas": 3}},
    {"settings": {"protocol": "raft"}},
    {"settings": {"compute_nodes": 2}},
]


def scale_down(patch: pytest.MonkeyPatch) -> None:
    """Let minutes stand for hours, and leave it to the test to say when the limit is enforced."""
    patch.setattr("app.history.recorder.CHUNK_ENTRIES", 150)
    for module in ("recorder", "retention"):
        patch.setattr(f"app.history.{module}.KEYFRAME_ENTRIES", 400)
    patch.setattr(Question, "is_long", lambda _question, plan, *_: plan.until_us > 100 * S)
    patch.setattr("app.server.course.talks.CONTEXT_US", 30 * S)
    patch.setattr(Retention, "is_due", False)
    patch.setattr(ThreadHost, "pool", lambda *_, **__: InlinePool())


class Stored(NamedTuple):
    """runs: their rows. shown: the chunks that each can show. chunks: the size of each one that is stored."""

    runs: dict
    shown: dict[str, set]
    chunks: dict[tuple[str, int], int]
    total_bytes: int
    step_bytes: int
    """The least that retention can remove or keep at a time: the chunks between two keyframes, and those at its ends."""

    def size(self, chunks) -> int:
        return sum(self.chunks[chunk] for chunk in chunks)


def is_talk(row) -> bool:
    return '"code":"talk"' in row.origin


class FullStore(RuleBasedStateMachine):
    def __init__(self, database_url: str) -> None:
        super().__init__()
        values = Settings(
            database_url=migrated(database_url),
            scenario="explore",
            scalability=False,
            limit_per_minute=100_000,
        )
        self.settings = values.model_copy(update={"retain_bytes": LIMIT_BYTES})
        self.logs: dict[str, dict[int, bytes]] = {}
        self.links: list[tuple[str, str]] = []
        self.continued: set[str] = set()
        self.branches: set[str] = set()
        self.requests = 0
        self.start()
        self.tables = MetaData()
        self.tables.reflect(self.runs.database.relaxed)
        self.play(0, 180, keeps_playing=False)

    def start(self) -> None:
        self.app = create_app(self.settings)
        self.synod, self.user = self.app.extensions["synod"], Member(browser(self.app))
        self.synod.start()
        self.runs = self.synod.runs

    def teardown(self) -> None:
        self.synod.stop()

    def pick(self, position: int, talks: bool = False) -> str:
        """Leave out the detours that the server makes, and deletes at once, to take a talk's snapshots."""
        rows = [
            row
            for row in self.runs.archive.runs()
            if (talks or not is_talk(row)) and (code_of(row.origin) != "detour" or row.run in self.branches)
        ]
        return rows[position % len(rows)].run

    def send(self, method: str, path: str, refusals: tuple[str, ...] = (), **body):
        """Return the response, or None for one of the expected refusals."""

        def attempt():
            """A busy server may not read a run's report within one request, and asks for another."""
            response = self.user.client.open(f"/api/v1{path}", method=method, json=body)
            return None if "run-not-ready" in response.text else response

        response = eventually(attempt, "the run is ready")
        if response.status_code >= 400 and response.json.get("error", {}).get("code") in refusals:
            return None
        assert response.status_code < 300, response.text
        return response.get_json(silent=True)

    def resume(self, run: str) -> dict:
        self.send("POST", f"/runs/{run}/open")
        eventually(lambda: self.send("GET", f"/runs/{run}")["rebuilding"] is None, "the run is rebuilt")
        return self.send("POST", f"/runs/{run}/pace", playing=False, speed=SLOW)

    def newest_link(self) -> tuple[str, str]:
        if not self.links:
            self.watch(0, CHANGES[0])
        return self.links[-1]

    def inherit(self, run: str, source: str, last_seq: int) -> None:
        self.logs[run] = {seq: wire for seq, wire in self.logs.get(source, {}).items() if seq <= last_seq}

    # -- what users do ------------------------------------------------------------------------------

    @rule(position=RUNS, seconds=st.sampled_from([5, 40, 90]), keeps_playing=st.booleans())
    def play(self, position, seconds, keeps_playing):
        run = self.pick(position)
        until_s = self.resume(run)["now_us"] // S + seconds
        self.send("POST", f"/runs/{run}/pace", until=f"{until_s}s", speed=100, wait=True)
        self.send("POST", f"/runs/{run}/pace", playing=keeps_playing, speed=SLOW)

    @rule(position=RUNS, node=st.sampled_from(["s1", "s2", "s3"]))
    def kill(self, position, node):
        self.command(position, {"type": "kill-node", "node": node})

    @rule(position=RUNS)
    def start_traffic(self, position):
        self.command(position, {"type": "set-background", "on": True})

    def command(self, position, command):
        self.resume(run := self.pick(position))
        self.requests += 1
        if self.user.post(f"/runs/{run}/commands", id=str(self.requests), command=command).status_code == 201:
            self.continued.add(run)

    @rule(position=RUNS, percent=st.sampled_from([100, 60, 20]), detour=st.booleans())
    def branch(self, position, percent, detour):
        source = self.runs.flush_run(self.pick(position, talks=True))
        at_seq = source.first_seq + (source.head_seq - source.first_seq) * percent // 100
        run = self.send("POST", f"/runs/{source.run}/branch", at_seq=at_seq, detour=detour)["run"]
        self.branches.add(run)
        self.resume(run)
        self.inherit(run, source.run, at_seq)

    @rule(position=RUNS, name=st.sampled_from(["Lecture", ""]))
    def name(self, position, name):
        self.send("PUT", f"/runs/{self.pick(position)}/name", name=name)

    @rule(position=RUNS, change=st.sampled_from(CHANGES))
    def watch(self, position, change):
        self.resume(run := self.pick(position))
        self.links.append(tuple(self.send("POST", f"/runs/{run}/repeat", settle=True, **change)["runs"]))

    @rule()
    def compare(self):
        """The newest link gives its figures, and rebuilds its sides if they are gone."""
        path = "/runs/{}/comparison/{}".format(*self.newest_link())
        self.send("POST", path, seeds=1)
        eventually(lambda: self.send("GET", path)["state"] == "done", "the seeds end")
        for run in self.send("POST", f"{path}/open")["runs"]:
            assert self.runs.archive.get(run)

    @rule()
    def delete_link(self):
        one, other = self.newest_link()
        self.send("DELETE", f"/links/{one}/{other}")
        self.links = [tuple(link["runs"]) for link in reversed(self.send("GET", "/links")["links"])]
        assert (one, other) not in self.links

    @rule(position=RUNS)
    def make_talk(self, position):
        source = self.pick(position)
        steps = [{"at_us": self.resume(source)["now_us"], "caption": "The end"}]
        talk = self.send(
            "POST", f"/runs/{source}/talks", ("talks-full",), talk={"title": "Mine", "steps": steps}
        )
        if talk:
            self.inherit(talk["recording"], source, self.runs.stored(talk["recording"]).head_seq)

    @rule(position=RUNS)
    def reset(self, position):
        """Two viewers click at once, and get the same clean cluster."""
        self.resume(run := self.pick(position))
        with ThreadPoolExecutor() as pool:
            viewers = [Member(browser(self.app)) for _ in range(2)]
            first, second = pool.map(lambda one: one.post(f"/runs/{run}/afresh?replace=true").json, viewers)
        assert first["run"] == second["run"] != run
        is_clean = (
            first["playing"] and first["now_us"] <= 10 * S and not self.runs.archive.commands(first["run"])
        )
        assert is_clean, "Reset gave a cluster that has been used"

    @rule(position=RUNS)
    def delete(self, position):
        self.send("DELETE", f"/runs/{self.pick(position, talks=True)}")

    @rule(is_next_day=st.booleans())
    def expire(self, is_next_day):
        """Unused runs are unloaded after some minutes, and detours and sides expire after a day."""
        registry = self.runs.registry
        for run in set(registry.live) - {registry.default}:
            self.runs.call_in_loop(lambda run=run: registry.retire(run))
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr("app.server.runs.replays.DETOUR_AGE", timedelta(days=0 if is_next_day else 1))
            self.synod.replays.expire_detours()

    @rule()
    def restart(self):
        self.synod.stop()
        self.start()

    # -- what must hold -----------------------------------------------------------------------------

    @invariant()
    def store_is_sound(self):
        self.runs.summaries.update_all(self.runs.reader.throttle.begin())
        self.runs.call_in_loop(self.enforce_and_check, timeout_s=120)
        for row in self.send("GET", "/runs")["runs"]:
            if (stored := self.runs.archive.get(row["run"])) and not is_talk(stored):
                assert row["is_trimmed"] == (stored.first_seq > stored.start_seq)
                assert row["is_large"] == (row["bytes"] > LIMIT_BYTES / 20)

    def enforce_and_check(self):
        """This runs in the loop, so that no run advances meanwhile."""
        archive = self.runs.archive
        with archive.cleanup.lock:
            while archive.cleanup.remove_batch() is not None:
                pass
            before = self.stored()
            self.check_history(before)
            archive.enforce_retention()
            after = self.stored()
            assert archive.retention._excess() + LIMIT_BYTES == after.total_bytes, (
                "stored bytes are not counted"
            )
            self.check_removals(before, after)
            self.check_order(before, after)
            self.check_history(after)

    def stored(self) -> Stored:
        """Measure every table that has bulk data, whichever those are. Talks have their own limit."""
        with self.runs.database.reading() as connection:
            rows = connection.execute(select(Run)).all()
            chunks = connection.execute(
                select(Chunk.run, Chunk.first_seq, Chunk.last_seq, func.length(Chunk.data))
            )
            chunks, owned = chunks.all(), dict.fromkeys([None, *(row.run for row in rows)], 0)
            for table in self.tables.tables.values():
                if table.name not in ("talk", "series_minute") and ("data" in table.c or "size" in table.c):
                    size = table.c.size if "size" in table.c else func.length(table.c.data)
                    for row in connection.execute(select(size.label("size"), *table.primary_key)):
                        owned[getattr(row, "run", None)] += row.size
            runs = {row.run: row for row in rows if row.state != "gone"}
            keyframes = connection.execute(select(Keyframe.run, Keyframe.seq)).all()
            shown = {
                row.run: {
                    (holder, first_seq)
                    for part in segments(connection, row.run)
                    for holder, first_seq, last_seq, _ in chunks
                    if holder == part.run and row.first_seq <= last_seq <= part.last_seq
                }
                for row in runs.values()
            }
        assert {row.run: row.bytes for row in rows} == {row.run: owned[row.run] for row in rows}
        total_bytes = sum(owned.values()) - sum(row.bytes for row in rows if is_talk(row))
        sizes = {(holder, seq): size for holder, seq, _, size in chunks}
        intervals = Counter()
        for (holder, first_seq), size in sizes.items():
            intervals[holder, sum(run == holder and seq < first_seq for run, seq in keyframes)] += size
        step_bytes = max(intervals.values(), default=0) + 3 * max(sizes.values(), default=0)
        return Stored(runs, shown, sizes, total_bytes, step_bytes)

    def check_history(self, stored: Stored) -> None:
        """Each run has every entry from its first on, as it or its source had it, and a state to begin from."""
        assert set().union(*stored.shown.values()) == set(stored.chunks), "a chunk belongs to no run"
        self.logs = {run: self.logs.get(run, {}) for run in stored.runs}
        for run, row in stored.runs.items():
            log = dict(enumerate(self.runs.reader.wire_entries(run), row.first_seq))
            assert len(log) == row.head_seq + 1 - row.first_seq, "entries are missing"
            assert all(self.logs[run].setdefault(seq, wire) == wire for seq, wire in log.items())
            assert self.runs.reader.starting_keyframe(run, 0).seq == (row.first_seq or -1)

    def check_removals(self, before: Stored, after: Stored) -> None:
        excess = before.total_bytes - LIMIT_BYTES
        lost = {run: before.shown[run] - after.shown[run] for run in after.runs}
        freed = set().union(*lost.values()) - set(after.chunks)
        in_talks = set().union(*(after.shown[run] for run, row in after.runs.items() if is_talk(row)))
        if excess <= 0:
            assert after.shown == before.shown
        for run, chunks in lost.items():
            assert freed or not chunks, "a run lost events, which freed nothing"
            for other, row in after.runs.items():
                kept_bytes = before.size(chunks & after.shown[other] - in_talks)
                assert kept_bytes <= before.step_bytes + RESERVE_BYTES * row.playing, (
                    "a run lost events that stay stored"
                )
            assert not (chunks and is_talk(after.runs[run]))
        assert before.size(freed) <= max(0, excess) + before.step_bytes, (
            "much more than the excess was removed"
        )

        deleted = [row for run, row in before.runs.items() if run not in after.runs]
        assert not any(row.name or is_talk(row) or row.state == "live" for row in deleted)
        assert after.total_bytes < before.total_bytes or not deleted
        if freed:
            assert not any(map(self.is_rebuildable, after.runs.values())), "a side outlasted history"
        if after.total_bytes > LIMIT_BYTES or not all(map(self.is_rebuildable, deleted)):
            longest = max(after.size(chunks - in_talks) for chunks in after.shown.values())
            assert longest <= before.step_bytes + RESERVE_BYTES, (
                "events were left that could have been removed"
            )

    def check_order(self, before: Stored, after: Stored) -> None:
        """A run keeps its events while an unnamed one can lose some that has been idle for longer than its whole log."""
        users = Counter(chunk for chunks in before.shown.values() for chunk in chunks)
        separate = [
            row for run, row in after.runs.items() if all(users[one] == 1 for one in before.shown[run])
        ]
        trimmed = [row.head_seq for row in separate if row.first_seq > before.runs[row.run].first_seq]
        for row in separate:
            idle_entries = row.head_seq - max(0, self.runs.archive.last_command_seq(row.run))
            is_ordinary = not (row.name or is_talk(row) or '"expires"' in row.origin)
            if is_ordinary and any(idle_entries > head_seq for head_seq in trimmed):
                assert after.size(after.shown[row.run]) <= before.step_bytes + RESERVE_BYTES, (
                    "a forgotten run outlasted a shorter one"
                )

    def is_rebuildable(self, row) -> bool:
        is_side = '"expires"' in row.origin and not row.name and row.run not in self.continued
        return is_side and row.state != "live"
