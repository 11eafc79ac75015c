"""The balancing policies. Each knows only the balancer's endpoints and its unanswered requests."""

from __future__ import annotations

from collections.abc import Sequence

from app.simulation.randomness import Stream
from app.vocabulary.rules import rule
from app.world.services.endpoints import Endpoint


class Chooser:
    """Chooses endpoints. `active` counts the unanswered requests by pod UID."""

    def __init__(self, rng: Stream) -> None:
        self.rng = rng
        self.active: dict[str, int] = {}
        self.turn = 0

    def choose(self, policy: str, endpoints: Sequence[Endpoint]) -> Endpoint:
        """Choose an endpoint, and count a request as active there until `release`."""
        chosen = POLICIES[policy](self, endpoints)
        self.active[chosen.uid] = self.load(chosen) + 1
        return chosen

    def release(self, endpoint: Endpoint) -> None:
        if left := self.active.pop(endpoint.uid) - 1:
            self.active[endpoint.uid] = left

    def load(self, endpoint: Endpoint) -> int:
        return self.active.get(endpoint.uid, 0)

    @rule("balance-random", 1, "kube-proxy, iptables mode", pod="result.pod", count="len(endpoints)")
    def random(self, endpoints: Sequence[Endpoint]) -> Endpoint:
        return self.rng.pick(endpoints)

    @rule(
        "balance-round-robin", 1, "IPVS, rr", pod="result.pod", turn="self.turn + 1", count="len(endpoints)"
    )
    def round_robin(self, endpoints: Sequence[Endpoint]) -> Endpoint:
        self.turn = (self.turn + 1) % len(endpoints)
        return endpoints[self.turn]

    @rule("balance-least-requests", 1, "IPVS, lc", pod="result.pod", least="least", most="max(loads)")
    def least_requests(self, endpoints: Sequence[Endpoint]) -> Endpoint:
        loads = [self.load(one) for one in endpoints]
        least = min(loads)
        return self.rng.pick([one for one, load in zip(endpoints, loads, strict=True) if load == least])

    @rule(
        "balance-two-choices",
        1,
        "Mitzenmacher, The Power of Two Choices",
        pod="result.pod",
        first="self.load(first)",
        second="self.load(second)",
    )
    def two_choices(self, endpoints: Sequence[Endpoint]) -> Endpoint:
        count = len(endpoints)
        index = self.rng.uniform_int(0, count - 1)
        other = (index + self.rng.uniform_int(1, max(1, count - 1))) % count
        first, second = endpoints[index], endpoints[other]
        return first if self.load(first) <= self.load(second) else second


POLICIES = {
    "random": Chooser.random,
    "round-robin": Chooser.round_robin,
    "least-requests": Chooser.least_requests,
    "two-choices": Chooser.two_choices,
}
