"""The highest rate of requests at which 99% of them meet a latency limit."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Generator, Mapping, Sequence
from math import ceil
from typing import Any, ClassVar, NamedTuple

from msgspec.structs import replace

from app.consensus.client import RATE_MAX, OperationEnded
from app.experiments.measure.estimates import NEVER, Histogram, percentile, rounded
from app.experiments.measure.questions.base import (
    AUTO,
    Question,
    client_regions,
    rescaled,
    with_clients,
    write_us,
)
from app.experiments.measure.questions.load import SESSIONS_MAX, start_load
from app.experiments.measure.results import Row, Summary
from app.experiments.measure.tally import Tally
from app.experiments.measure.trial import MeasureError, Outcome, Setup, Trial, election_us, patience_us
from app.experiments.measure.units import MILLION, UNKNOWN, value_text
from app.experiments.workers.jobs import collect_result
from app.i18n import translate
from app.protocols import PROTOCOLS
from app.scenarios.setting_values import parse_count, parse_duration
from app.vocabulary.ids import MS, SECOND
from app.world.scenario import Scenario

WARM_UP_ROUNDS, ROUNDS = 3, 3
"""In a round, as many requests complete as are outstanding. Whole rounds are counted, since replies come in bursts.
Batches take a few rounds to settle to their steady size, unless they are full.
"""
REQUESTS_MIN, ROUNDS_MAX = 2_000, 200
PROBES_MAX = 10
NEAR_CEILING, WINNING_PACE = 0.85, 0.85
TOLERANCE = 0.03
"""The search stops when no other concurrency promises a rate that is higher by this share."""


class Probe(NamedTuple):
    """One simulation in which each client keeps `sessions` requests outstanding.

    rate: requests per second, or 0 if the cluster stalled or the probe was abandoned.
    latency_us: the 99th percentile.
    busy_us, span_us: the CPU time of the busiest replica, and the time in which it was spent.
    """

    sessions: int
    rate: float = 0
    latency_us: int = NEVER
    busy_us: int = 0
    span_us: int = 0


def timed_requests(concurrency: int) -> int:
    return concurrency * max(ROUNDS, min(ROUNDS_MAX, ceil(REQUESTS_MIN / concurrency)))


class Completions:
    """Records completed requests, so that `requests` of them can be timed after a warm-up.

    _answers: for each answered request, its time and the length of `_latencies_us` by then.
    """

    def __init__(self, trial: Trial, concurrency: int) -> None:
        self._trial, self._concurrency = trial, concurrency
        self.warm_up, self.requests = WARM_UP_ROUNDS * concurrency, timed_requests(concurrency)
        self._answers: list[tuple[int, int]] = []
        self._latencies_us: list[int] = []
        trial.watchers[OperationEnded] = self._on_ended

    def _on_ended(self, event: OperationEnded, at_us: int) -> None:
        if event.status == "unknown":
            self._latencies_us.append(NEVER)
        else:
            self._latencies_us.append(rounded(event.latency_us))
            self._answers.append((at_us, len(self._latencies_us)))

    def is_warm(self) -> bool:
        return len(self._answers) >= self.warm_up

    def is_timed(self) -> bool:
        return len(self._answers) >= self.warm_up + self.requests

    def time_us(self, count: int) -> int:
        """Return when this many requests had been answered."""
        return self._answers[count - 1][0]

    def rate(self, warm_up: int) -> float:
        return self.requests * SECOND / max(1, self.time_us(warm_up + self.requests) - self.time_us(warm_up))

    def latencies(self) -> Histogram:
        """Return the latencies after the full warm-up, because they settle later than the rate."""
        counts = WARM_UP_ROUNDS * self._concurrency, self.warm_up + self.requests
        first, last = (self._answers[count - 1][1] for count in counts)
        return Counter(self._latencies_us[first:last])

    def _shorten_warm_up(self) -> None:
        """Count one round as the warm-up if the rate has been at its ceiling since. The batches were already full."""
        if len(self._answers) >= self._concurrency + self.requests:
            share = self.rate(self._concurrency) / rate_ceiling(self._trial.scenario)
            if abs(share - 1) <= TOLERANCE / 2:
                self.warm_up = self._concurrency

    def wait_for(
        self, is_done: Callable[[], bool], limit_us: int, best_rate: float
    ) -> Generator[float, None, bool]:
        """Run until `is_done()`. Return False after `limit_us`, or once it is too slow to win."""
        trial, answers = self._trial, self._answers
        started_us, step_us, before = trial.now_us, write_us(trial.scenario), len(answers)
        # Replies come in bursts, so even a winner lags by up to a round and a few round trips.
        lag = self._concurrency + best_rate * 2 * step_us / SECOND
        while not is_done() and (spent_us := trial.now_us - started_us) < limit_us:
            if len(answers) - before + lag < WINNING_PACE * best_rate * spent_us / SECOND:
                return False
            was_warm = self.is_warm()
            trial.runner.run(trial.now_us + step_us)
            if was_warm:
                self._shorten_warm_up()
            yield min(1, len(answers) / (self.warm_up + self.requests))
        return is_done()


def _probe(trial: Trial, round_max_us: int, best_rate: float = 0) -> Generator[float, None, Probe]:
    """Time a trial's requests, and yield the share that is done.

    Give up if they take longer than `round_max_us` on average, or fall too far behind `best_rate`.
    """
    scenario = trial.scenario
    sessions = scenario.clients.sessions
    concurrency = sessions * len(scenario.of_role("client"))
    if not start_load(trial, RATE_MAX):
        return Probe(sessions)
    done = Completions(trial, concurrency)
    if not (yield from done.wait_for(done.is_warm, WARM_UP_ROUNDS * round_max_us, best_rate)):
        return Probe(sessions)
    world, started_us = trial.runner.world, trial.now_us
    before_us = {node: world.busy_us(node) for node in scenario.members()}
    limit_us = done.requests // concurrency * round_max_us
    is_complete = yield from done.wait_for(done.is_timed, limit_us, best_rate)
    trial.from_us = done.time_us(done.warm_up)
    if not is_complete:
        return Probe(sessions)
    rate = done.rate(done.warm_up)
    # Requests that starve are in no percentile, but they raise the mean that Little's law gives.
    latency_us = max(percentile(done.latencies(), 99) or NEVER, round(concurrency * SECOND / rate))
    busy_us = max(world.busy_us(node) - spent_us for node, spent_us in before_us.items())
    return Probe(sessions, rate, latency_us, busy_us, trial.now_us - started_us)


def _logged_share(scenario: Scenario) -> float:
    """Return the share of the requests that go through the log."""
    return 1 if getattr(scenario.consensus, "reads", "log") == "log" else 1 - scenario.clients.get_pct / 100


def rate_ceiling(scenario: Scenario) -> float:
    """Return the rate that the leader's CPU allows: a request and its reply, and its share of a full batch's messages."""
    messages = 2.0
    if not PROTOCOLS[scenario.protocol].plugin:
        batch = getattr(scenario.consensus, "batch_max", 1)
        messages += 2 * (len(scenario.members()) - 1) * _logged_share(scenario) / batch
    return SECOND / (messages * scenario.cpu.message_us)


def _first_concurrency(scenario: Scenario, limit_us: int) -> int:
    """Guess the most requests that the leader can hold without exceeding the limit or a timeout."""
    settings = scenario.consensus
    wait_us = min(limit_us, scenario.clients.session.retry_us, getattr(settings, "election_us_min", limit_us))
    held = getattr(settings, "window", SESSIONS_MAX) * getattr(settings, "batch_max", 1)
    held += getattr(settings, "queue_max", 0) // 2
    return int(min(0.8 * rate_ceiling(scenario) * wait_us / SECOND, held / max(0.1, _logged_share(scenario))))


def _promised_gain(best: Probe, sessions: int, ceiling: float) -> float:
    """Return by what share more sessions can raise the rate. A saturated leader gains only by fuller batches."""
    growth = sessions / best.sessions - 1
    is_saturated = best.busy_us > 0.99 * best.span_us
    return growth * (1 - best.rate / ceiling) if is_saturated else growth


def next_sessions(probes: Sequence[Probe], limit_us: int, ceiling: float, most: int) -> int | None:
    """Return the sessions to try next, or None if the best rate within the limit has been found.

    With more sessions the rate rises until it levels off, and falls again once requests are rejected or retried.
    """
    passed = sorted(probe for probe in probes if probe.latency_us <= limit_us)
    if not passed:
        return None if min(probes).sessions == 1 else 1
    top = max(probe.rate for probe in passed)
    best = next(probe for probe in passed if probe.rate >= (1 - TOLERANCE / 2) * top)
    if top >= (1 - TOLERANCE) * ceiling:
        return None
    above = min((probe for probe in probes if probe.sessions > best.sessions), default=None)
    if above is None:
        above_max, wanted = most, ceil(best.sessions * (1.25 if top > NEAR_CEILING * ceiling else 2))
    elif abs(above.rate - top) <= TOLERANCE * top:
        return None
    elif above.rate < top and best == min(probes) and best.sessions > 1:
        return best.sessions // 2
    elif top > NEAR_CEILING * ceiling and _promised_gain(best, above.sessions, ceiling) < TOLERANCE / 2:
        return None
    else:
        above_max, wanted = (
            int((1 - TOLERANCE) * above.sessions),
            round((best.sessions * above.sessions) ** 0.5),
        )
        if above.rate > top and limit_us < above.latency_us < NEVER:
            share = (limit_us - best.latency_us) / (above.latency_us - best.latency_us)
            wanted = best.sessions + ceil((above.sessions - best.sessions) * max(0.2, share))
    wanted = min(wanted, above_max)
    return wanted if wanted > (1 + TOLERANCE / 2) * best.sessions else None


class Throughput(Question):
    """A trial searches for the best number of outstanding requests, unless `concurrency` fixes it."""

    name, seeds, unit, needs_cpu = "throughput", 6, "ops/s", True
    parameters: ClassVar = {"latency": "1s", "concurrency": AUTO}
    error_percent = round(100 * TOLERANCE)

    def prepare(self, scenario: Scenario, given: Mapping[str, Any]) -> Setup:
        if not scenario.cpu.message_us:
            raise MeasureError("message_cost", translate("measure-error-free-messages"))
        regions, session = len(client_regions(scenario)), scenario.clients.session
        limit_us = parse_duration("latency", given["latency"], MS, 60 * SECOND)
        if given["concurrency"] == AUTO:
            sessions = max(1, min(SESSIONS_MAX, _first_concurrency(scenario, limit_us)) // regions)
            values = {"limit_us": limit_us}
        else:
            sessions = ceil(parse_count("concurrency", given["concurrency"], 1, SESSIONS_MAX) / regions)
            # However many were asked for, a request that waits for the leader is not sent again.
            retry_us = max(session.retry_us, election_us(scenario), 16 * write_us(scenario))
            timeout_us = max(session.timeout_us, 10 * retry_us)
            session = replace(session, retry_us=retry_us, busy_us=retry_us, timeout_us=timeout_us)
            values = {"concurrency": sessions * regions, "requests": timed_requests(sessions * regions)}
        values["reads"] = scenario.clients.get_pct
        return Setup(with_clients(scenario, 1, sessions=sessions, session=session, closed_loop=True), values)

    def ignored(self, setup: Setup) -> tuple[str, ...]:
        return ("latency",) if "concurrency" in setup.values else ()

    def run(self, trial: Trial, values: Mapping[str, Any]) -> Outcome:
        outcome: Outcome = collect_result(self.run_in_steps(trial, values), lambda share: None)
        return outcome

    def run_in_steps(self, trial: Trial, values: Mapping[str, Any]) -> Generator[float, None, Outcome]:
        if "limit_us" in values:
            best = yield from self._search(trial, values["limit_us"])
        else:
            best = yield from _probe(trial, patience_us(trial.scenario))
        if not best.rate:
            cause = (trial.shown or trial).cause() or ("too-slow" if "limit_us" in values else "")
            return Outcome(0, True, cause=cause)
        totals = {
            "busy_us": best.busy_us,
            "elapsed_us": best.span_us,
            "concurrency": best.sessions * len(trial.scenario.of_role("client")),
        }
        totals["unanswered" if best.latency_us == NEVER else "latency_us"] = best.latency_us
        return Outcome(round(best.rate * MILLION), False, totals)

    def _search(self, trial: Trial, limit_us: int) -> Generator[float, None, Probe]:
        """Return the probe with the highest rate within the limit, which has a rate of 0 if there is none."""
        scenario, one, best = trial.scenario, trial, Probe(0)
        most, probes = SESSIONS_MAX // len(scenario.of_role("client")), list[Probe]()
        for _ in range(PROBES_MAX):
            # The number of probes is unknown, so each takes half of the progress that is left.
            left = 0.5 ** len(probes)
            probe = yield from rescaled(_probe(one, 2 * limit_us, best.rate), 1 - left, left / 2)
            probes.append(probe)
            if probe.latency_us <= limit_us and probe.rate > best.rate:
                best, trial.shown = probe, one
            elif not best.rate:
                trial.shown = one
            if (sessions := next_sessions(probes, limit_us, rate_ceiling(scenario), most)) is None:
                break
            one = Trial(replace(scenario, clients=replace(scenario.clients, sessions=sessions)), trial.seed)
        return best

    def figures(self, setup: Setup, tally: Tally) -> dict[str, Any]:
        totals, count = tally.totals, tally.values.total() - tally.censored
        limit_us, elapsed_us = setup.values.get("limit_us"), totals["elapsed_us"]
        is_answered = count and not totals["unanswered"]
        return {
            "concurrency": round(totals["concurrency"] / count) if count else setup.values.get("concurrency"),
            "leader_utilization": round(totals["busy_us"] / elapsed_us, 4) if elapsed_us else None,
            "latency_limit": limit_us and limit_us / SECOND,
            "latency_p99": totals["latency_us"] // count / SECOND if is_answered else None,
        }

    def methods(self, row: Row) -> list[str]:
        return [self.name if "limit_us" in row.conditions else "concurrency"]

    def sum_up(self, rows: Sequence[Row]) -> str:
        limits = {row.conditions.get("limit_us") for row in rows}
        text, limit_us = super().sum_up(rows), limits.pop()
        return (
            text
            if limits or not limit_us
            else translate("measure-finding-within", text=text, limit_us=limit_us)
        )

    def cells(self, summary: Summary) -> dict[str, str]:
        figures = summary.figures
        busy, latency_s, concurrency = map(figures.get, ("leader_utilization", "latency_p99", "concurrency"))
        return {
            "median": value_text(summary.median, self.unit, summary.interval),
            "latency": value_text(latency_s and round(latency_s * SECOND)),
            "utilization": UNKNOWN if busy is None else f"{busy:.0%}",
            "concurrency": UNKNOWN if concurrency is None else f"{concurrency:,}",
        }
