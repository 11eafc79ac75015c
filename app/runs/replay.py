"""The first execution of a run whose commands come from elsewhere: a file, another simulation version or a search.

A command's `seq` (the position of its log entry) is known only once it has been executed. The plan holds the original
run's digests (log hashes) and write outcomes, to compare with.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

import msgspec
from msgspec.structs import asdict, replace

from app.runs.outcomes import FAILED, OK, OUTCOME_TAGS, UNKNOWN, Outcome, Result, WriteLog, is_write
from app.runs.ports import Engine, Journal, StoredCommand
from app.runs.preconditions import is_meant_to_fail
from app.runs.rebuild import Rebuild
from app.runs.report import NotReapplied, ReplayPlan, ReplayReport, describe
from app.runs.responses import CommandAccepted, ResponseCache
from app.runs.run_state import RunState
from app.vocabulary.base import Entry, Refused


class Progress:
    """What a replay has found so far. It is part of the run's snapshots until the replay ends.

    seqs: the entry of each accepted command, by command number.
    digests: of this log, at the entries for which the plan has one.
    """

    def __init__(self, run: str, seqs: dict[int, int]) -> None:
        self.run = run
        self.seqs = seqs
        self.rejected: list[NotReapplied] = []
        self.digests: dict[int, str | None] = {}
        self.writes = WriteLog()


class Replay(Rebuild):
    """A rebuild that assigns the seqs of its commands, skips rejected ones and reports what differs from the original.

    commands: all commands of the run, including those that `progress` covers.
    """

    progress: Progress

    def __init__(
        self,
        run_state: RunState,
        engine: Engine,
        commands: Sequence[StoredCommand],
        digests: Mapping[int, str],
        reached_us: int,
        plan: ReplayPlan,
        progress: Progress,
    ) -> None:
        self.progress = progress
        self._all, self._plan = commands, plan
        pending = commands[len(progress.seqs) + len(progress.rejected) :]
        super().__init__(
            run_state, engine, pending, digests, reached_us, plan.digests.keys() - progress.digests
        )

    @property
    def accepted(self) -> int:
        return len(self.progress.seqs)

    def slice(self, max_entries: int) -> bool:
        done = super().slice(max_entries)
        if self._run_state.world.failure is None:
            return done
        while self._commands:
            self._apply_command(self._commands.popleft())
        return True

    def finish(self, journal: Journal) -> ResponseCache:
        """Store the seqs of the accepted commands, and the report."""
        report = self._report()
        journal.replayed(
            self.progress.seqs,
            msgspec.json.encode(report).decode(),
            report.warnings,
            self._run_state.lane.rest,
        )
        responses, seqs = ResponseCache(()), self.progress.seqs
        for item in self._all:
            if item.n in seqs:
                responses.add_accepted(item.id, CommandAccepted(seqs[item.n], item.at_us))
        return responses

    def _apply_command(self, stored: StoredCommand) -> None:
        try:
            taken = self._run_state.world.take(self._decode(stored.command))
        except msgspec.ValidationError as error:
            taken = Refused("command-malformed", {"problem": str(error)})
        if isinstance(taken, Refused):
            self.progress.rejected.append(rejected(stored, taken))
        else:
            self.progress.seqs[stored.n] = taken[0].seq
            self._append(taken)

    def _append(self, entries: Sequence[Entry]) -> None:
        super()._append(entries)
        if self._plan.outcomes is not None:
            for entry in entries:
                if (tag := entry.event.__struct_config__.tag) in OUTCOME_TAGS:
                    self.progress.writes.add(str(tag), entry.seq, asdict(entry.event))

    def _check(self, seq: int) -> None:
        super()._check(seq)
        if seq in self._plan.digests:
            self.progress.digests[seq] = self._run_state.digest_at(seq)

    def _report(self) -> ReplayReport:
        plan = self._plan
        report = replace(plan.report, identical=True if plan.digests and not plan.partial else None)
        for seq, digest in sorted(plan.digests.items()):
            if self.progress.digests.get(seq) != digest:
                report = replace(report, identical=False, differs_by=seq)
                break
            report = replace(report, entries=seq + 1)
        found = [*report.not_reapplied, *self.progress.rejected]
        if plan.outcomes is not None and not report.identical:
            found += self._changed_writes(plan.outcomes)
        return replace(report, not_reapplied=tuple(sorted(found, key=lambda item: item.number)))

    def _changed_writes(self, outcomes: Mapping[int, Outcome]) -> Iterator[NotReapplied]:
        """Yield the writes that ended differently this time. Those that are still in flight have no result yet."""
        seqs, writes = self.progress.seqs, self.progress.writes
        results = writes.results(list(seqs.values()))
        for stored in self._all:
            if stored.n not in seqs or not is_write(stored.command):
                continue
            seq = seqs[stored.n]
            lost = stored.command["type"] in (
                "api-request",
                "submit-manifest",
            ) and writes.api_restarted_after(seq)
            original = (
                Outcome(FAILED) if is_meant_to_fail(stored.command) else outcomes.get(stored.n, Outcome())
            )
            for result in dict.fromkeys(results.get(seq, [Result(UNKNOWN)] if lost else [])):
                if code := _change(original, result):
                    what = f"{describe(stored.command)} {result.object}".strip()
                    yield NotReapplied(stored.n, stored.at_us, what, code, {"message": result.message})


def rejected(stored: StoredCommand, refused: Refused) -> NotReapplied:
    """Describe a command that the simulation does not accept."""
    what = describe(stored.command)
    return NotReapplied(stored.n, stored.at_us, what, "rejected", dict(refused.fields), refused.code)


def _change(original: Outcome, current: Result) -> str:
    """Return the code for how a write's result differs from the original one, or "" if it does not."""
    before = FAILED if current.number in original.failed_objects else original.status
    if current.status == FAILED:
        return {OK: "failed", UNKNOWN: "failed-unrecorded"}.get(before, "")
    return {(OK, UNKNOWN): "unconfirmed", (FAILED, OK): "succeeded"}.get((before, current.status), "")
