"""Connect the Kubernetes endpoint (`app.kubeapi`) to live and stored runs."""

from __future__ import annotations

import threading
import time
import uuid
from collections.abc import Callable, Mapping
from functools import partial
from typing import TypeVar

import msgspec

from app.history.archive import StoredRun
from app.history.clock_anchors import Anchor, ClockAnchors
from app.kubeapi.cache import WRITE_EVENTS, ObjectCache, deletions_in
from app.kubeapi.clock import Clock
from app.kubeapi.legacy import restore_documents
from app.kubeapi.light_writes import is_light
from app.orchestration.api.secrets import Sealed, SecretValues
from app.orchestration.objects.api_status import ApiError
from app.orchestration.protocol.commands import ApiRequest
from app.runs.live import LiveRun
from app.server.common.errors import RETRY_AFTER_S, RefusedError, RunNotReadyError
from app.server.common.offload import call_in_thread, parse_in_thread
from app.server.control import RunControl
from app.vocabulary.base import Entry, Refused
from app.vocabulary.commands import SubmitManifest
from app.vocabulary.errors import SynodError
from app.vocabulary.sender import Sender
from app.world.observer import DryRunResult

T = TypeVar("T")
STORED_MAX = 4
"""How many stored runs keep their objects in memory."""
RETRY_S = 1.0
RECENT_ENTRIES = 4_096
"""The search for a stored run's last write begins with this many entries."""
_SAVING = threading.Lock()
Rehearsal = tuple[list[DryRunResult], Mapping[str, str]]


def _wall_us() -> int:
    return time.time_ns() // 1_000


class StoredCluster:
    """The cluster of a stored run, as it was at the run's last event."""

    def __init__(
        self, runs: RunControl, run: str, cache: ObjectCache, secrets: Mapping[str, str], head_us: int
    ) -> None:
        self.run, self.cache, self.secrets = run, cache, secrets
        self.timeout_s = runs.settings.api_timeout_s
        self._runs, self._head_us = runs, head_us
        self._saved, self._retry_s = 0, 0.0

    @property
    def paused(self) -> bool:
        return True

    @property
    def now_us(self) -> int:
        return self._head_us

    def submit(self, request: ApiRequest) -> tuple[int, bool] | Refused:
        raise self._read_only()

    def dry_run(self, request: ApiRequest | SubmitManifest) -> Rehearsal | Refused:
        raise self._read_only()

    def _read_only(self) -> ApiError:
        return ApiError(
            "ServiceUnavailable",
            f"run {self.run} is stored and can only be read: resume or branch it to write",
        )

    def touch(self) -> None:
        """Do nothing: a stored run is not playing."""

    def save_clock(self) -> None:
        anchors = self.cache.clock.anchors
        count = len(anchors)
        if count > self._saved and time.monotonic() >= self._retry_s:
            try:
                with _SAVING:
                    ClockAnchors(self._runs.database).add(self.run, anchors[self._saved : count])
                self._saved = count
            except OSError:
                # Objects can be read while the database is unavailable. A later read saves the anchors.
                self._retry_s = time.monotonic() + RETRY_S


class LiveCluster(StoredCluster):
    """The cluster of a live run, which also takes writes. Its cache follows the log. Created in the loop."""

    def __init__(self, runs: RunControl, live: LiveRun, anchors: list[Anchor]) -> None:
        world, pace = live.run_state.world, live.pace
        clock = Clock(anchors or Clock.ending_at(world.now_us, _wall_us(), pace.rate).anchors)
        clock.record_time(world.now_us, _wall_us(), pace.rate)
        state, revision = world.view(), world.objects.revision
        super().__init__(
            runs,
            live.run,
            live.lane.compute(lambda: ObjectCache(state, clock, revision)),
            live.secrets.values,
            0,
        )
        self.live = live
        live.run_state.followers.append(self._follow)

    def _follow(self, entry: Entry) -> None:
        if self.cache.is_relevant(entry):
            self.cache.clock.record_time(entry.at_us, _wall_us(), self.live.pace.rate)
            self.cache.apply_entry(entry)

    @property
    def paused(self) -> bool:
        return not self.live.pace.playing

    @property
    def now_us(self) -> int:
        return self.live.run_state.now_us

    def submit(self, request: ApiRequest) -> tuple[int, bool] | Refused:
        if self.paused:
            raise ApiError(
                "ServiceUnavailable",
                f"the run is paused at {self.now_us / 1e6:.3f} s: resume it and retry",
            )
        try:
            # A Kubernetes client waits for the store's response, which reports a missing object as 404.
            plain = msgspec.to_builtins(request)
            light = is_light(self.cache, request)
            result = self._runs.command(
                self.run,
                uuid.uuid4().hex,
                plain,
                check_target=False,
                light=light,
                sender=Sender("kubernetes"),
            )
        except SynodError as error:
            reason = {422: "BadRequest", 504: "Timeout"}.get(error.status, "ServiceUnavailable")
            raise ApiError(reason, str(error)) from None
        return result if isinstance(result, Refused) else (result.seq, result.redacted)

    def dry_run(self, request: ApiRequest | SubmitManifest) -> Rehearsal | Refused:
        request = self._runs.redact(request)

        def rehearse() -> Rehearsal | Refused:
            safe, sealed = self.live.secrets.seal_command(request, literal=True)
            results = safe if isinstance(safe, Refused) else self.live.run_state.world.dry_run(safe)
            return results if isinstance(results, Refused) else (results, {**self.secrets, **sealed.values})

        self._runs.expect_long_steps(self.run)
        return self._runs.call_in_loop(rehearse, run=self.run)

    def touch(self) -> None:
        self.live.touch()


class Kubernetes:
    """The clusters of all runs. Each is set up by its first request."""

    def __init__(self, runs: RunControl) -> None:
        self.runs = runs
        self._live: dict[str, LiveCluster] = {}
        self._stored: dict[tuple[str, int], StoredCluster] = {}

    @property
    def tokens(self) -> Mapping[str, str]:
        settings = self.runs.settings
        return {"drive": settings.token_drive or "", "watch": settings.token_watch or ""}

    def offload(self, parse: Callable[[], T], size: int) -> T:
        return parse_in_thread(parse, size)

    def cluster(self, run: str, may_write: bool = False) -> StoredCluster:
        """Return the cluster of a run. For a client that may write, an unloaded run resumes. Raises ApiError."""
        if may_write:
            self.runs.load(run)
        lives, known = self.runs.registry.live, self._live.get(run)
        # Only setting up a cluster, resuming its run and ending one need the loop.
        all_open = all(lives.get(name) is one.live for name, one in list(self._live.items()))
        if known is not None and all_open and not known.paused and not known.live.error:
            known.touch()
            return known
        try:
            return self.runs.call_in_loop(lambda: self._live_cluster(run), run=run) or self._stored_cluster(
                self.runs.flush_run(run)
            )
        except RunNotReadyError as error:
            raise ApiError("ServiceUnavailable", str(error), {"retryAfterSeconds": RETRY_AFTER_S}) from None
        except RefusedError as error:
            raise ApiError("NotFound" if error.status == 404 else "ServiceUnavailable", str(error)) from None

    def clock_anchors(self, run: str, until_us: int) -> list[Anchor]:
        """Return the anchors that a branch needs to show the same timestamps as this run."""
        known = self._live.get(run)
        if known is not None:
            known.save_clock()
        anchors = known.cache.clock.anchors if known else self._anchors(self.runs.stored(run))
        return [anchor for anchor in anchors if anchor[0] <= until_us]

    def _anchors(self, stored: StoredRun) -> list[Anchor]:
        """Return the stored anchors, after storing a first one if there is none."""
        table = ClockAnchors(self.runs.database)
        if not table.of(stored.run):
            with _SAVING:
                table.add(stored.run, Clock.since(stored.created_at, stored.head_us, _wall_us()).anchors)
        return table.of(stored.run)

    def _live_cluster(self, run: str) -> LiveCluster | None:
        """Return the cluster if the run is live. Called in the loop, so that only one cache follows each run."""
        runs = self.runs.registry.live
        for closed in [name for name, item in self._live.items() if runs.get(name) is not item.live]:
            self._live.pop(closed).cache.end("the run was closed or reopened")
        live = runs.get(run)
        if live is None or live.error:
            return None
        live.touch()
        if run not in self._live:
            if not live.ready:
                raise RunNotReadyError(run)
            self._live[run] = LiveCluster(self.runs, live, ClockAnchors(self.runs.database).of(run))
            for key in [key for key in self._stored if key[0] == run]:
                self._stored.pop(key).cache.end("the run was resumed")
        return self._live[run]

    def _last_deletion(self, stored: StoredRun) -> int:
        """Return the revision of the last deletion, or 0 if later writes have made it irrelevant."""
        reader, count = self.runs.reader, RECENT_ENTRIES
        kinds = {str(kind.__struct_config__.tag): kind for kind in WRITE_EVENTS}
        while True:
            from_seq, revision, has_write = max(0, stored.head_seq - count), 0, False
            for entry in reader.of_types(stored.run, tuple(kinds), None, reader.throttle.begin(), from_seq):
                tag, *fields = entry[3]
                revision, has_write = max([revision, *deletions_in(kinds[tag](*fields)).values()]), True
            if has_write or from_seq == 0:
                return revision
            count *= 8

    def _stored_cluster(self, stored: StoredRun) -> StoredCluster:
        """Fold the recorded events. Nothing is executed, so this works for runs of any simulation version."""
        key = (stored.run, stored.head_seq)
        known = self._stored.get(key)
        if known is not None:
            return known
        reader, commands = self.runs.reader, self.runs.archive.commands(stored.run)
        state = reader.cursor(stored.run, budget=reader.throttle.begin()).state
        restore_documents(state, [item.command for item in commands])
        secrets = SecretValues(Sealed(item.command, item.secrets) for item in commands)
        clock, revision = Clock(self._anchors(stored)), self._last_deletion(stored)
        cache = call_in_thread(partial(ObjectCache, state, clock, revision))
        known = self._stored[key] = StoredCluster(
            self.runs, stored.run, cache, secrets.values, stored.head_us
        )
        for old in list(self._stored)[:-STORED_MAX]:
            self._stored.pop(old).cache.end("the run was unloaded")
        return known
