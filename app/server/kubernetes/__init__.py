"""The Kubernetes API of live runs: which cluster is asked, and how it is followed."""

from __future__ import annotations

import time
from typing import TYPE_CHECKING

from app.history.written import WrittenObjects
from app.kubeapi.cache import ObjectCache
from app.kubeapi.clock import Clock
from app.orchestration.status import ApiError
from app.runs.live import LiveRun
from app.server.errors import RefusedError
from app.server.kubernetes.cluster import TEMPLATE, Cluster
from app.vocabulary.base import Entry

if TYPE_CHECKING:
    from app.server.service import Synod


class Kubernetes:
    """Clusters by run, each from the first request on."""

    def __init__(self, synod: Synod) -> None:
        self._synod = synod
        self._clusters: dict[str, Cluster] = {}

    def cluster(self, run: str) -> Cluster:
        """The cluster of a live run. Raises: ApiError."""
        try:
            live = self._synod.ask(lambda: self._synod.touched(run))
            known = self._clusters.get(run)
            if known is not None and known.live is live:
                return known
            written = WrittenObjects(self._synod.database)
            before = written.of(run)
            cluster = self._synod.ask(lambda: self._follow(live, written, before))
        except RefusedError as error:
            reason = "NotFound" if error.status == 404 else "ServiceUnavailable"
            raise ApiError(reason, str(error)) from None
        if known is not None:
            known.cache.end("the run was opened anew")
        self._clusters[run] = cluster
        return cluster

    def _follow(self, live: LiveRun, written: WrittenObjects, before: dict) -> Cluster:  # type: ignore[type-arg]
        """From now on, every entry is heard. Called in the loop."""
        if not live.ready:
            raise RefusedError("run-not-ready", run=live.run)
        world, pace = live.body.world, live.pace
        clock = Clock(world.now_us, time.time_ns() // 1_000, pace.speed)
        picture = world.view()
        templates = {mark: data["object"] for (kind, mark), (_, data) in before.items() if kind == TEMPLATE}
        # An earlier object of a name may have been written in another way.
        same = {
            (kind, key): data
            for (kind, key), (uid, data) in before.items()
            if picture.get(kind, {}).get(key, {"metadata": {}})["metadata"].get("uid") == uid
        }
        cache = ObjectCache(picture, clock, {key: data["object"] for key, data in same.items()}, templates)

        def hear(entry: Entry) -> None:
            if cache.heeds(entry):
                clock.passed(entry.at_us, time.time_ns() // 1_000, pace.speed)
                cache.hear(entry)

        live.body.followers.append(hear)
        return Cluster(
            self._synod, live, cache, written, {key: data["managers"] for key, data in same.items()}
        )


__all__ = ["Kubernetes"]
