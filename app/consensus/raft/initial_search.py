"""Searches for a history of the paper's Raft that ends in a given state.

A server's term only rises, so any execution can be reordered to finish one term before the next. In a term, a leader is
elected, appends entries, and sends each server some prefix of its log. The search chooses the leader and the majorities.
Given those, the servers are independent, so it keeps the set of states that each can be in.

A term may have had a leader that left no entry, and a leader may have appended entries that were all overwritten. One
such entry per term is enough: more would only make it harder to win votes.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from itertools import combinations, product
from typing import NamedTuple

from app.consensus.configuration import Configuration
from app.consensus.given import Given, GivenReplica
from app.consensus.initial import State
from app.consensus.reachability import Budget, HistoryStep, Reachability, depth_first
from app.vocabulary.ids import NodeId

STEPS_MAX = 200_000
GAP_MAX = 3
"""How many consecutive terms that the state does not mention are searched."""
TERMS_MAX = 100

Log = tuple[int, ...]


class _Server(NamedTuple):
    log: Log = ()
    commit: int = 0


Options = dict[_Server, tuple[_Server, ...]]
"""Each state that a server can be in -> its states before each leader so far."""
Cluster = dict[NodeId, Options]


class _Leadership(NamedTuple):
    """A term's leader, with its state when it was elected and at the end of the term."""

    term: int
    node: NodeId
    before: _Server
    after: _Server
    voters: tuple[NodeId, ...] = ()


class _Position(NamedTuple):
    terms_done: int
    cluster: Cluster
    leaders: tuple[_Leadership, ...] = ()


def reachability(settings: object, configuration: Configuration, given: Given, state: State) -> Reachability:
    """Search for a history of a state that breaks no rule. Simple histories are tried first."""
    target = _Target(given, state)
    if len(target.terms) > TERMS_MAX:
        return Reachability("unknown", "limit")
    if not target.has_candidate():
        return Reachability("impossible") if target.is_exact else Reachability("unknown", "limit")
    for hidden_leaders, hidden_entries in ((False, False), (True, False), (True, True)):
        search = _Search(target, hidden_leaders, hidden_entries)
        if found := search.run():
            return Reachability("possible", history=tuple(_history(target, found)))
    if search.budget.is_spent or search.needs_more_terms or not target.is_exact:
        return Reachability("unknown", "limit")
    return Reachability("impossible")


def _end(log: Log) -> tuple[Log, int]:
    return log[-1:], len(log)


def _after_append(log: Log, sent: Log) -> Log:
    return log if log[: len(sent)] == sent else sent


class _Target:
    """The state to reach.

    last_terms: node -> the last term in which it can take part.
    written: each term with entries or a given leader -> as much of its leader's log as the state shows.
    terms: the terms to search.
    is_exact: no term up to `highest` is left out, and no server's term was guessed.
    """

    def __init__(self, given: Given, state: State) -> None:
        self.given = {node: given.get(node, GivenReplica()) for node in state.replicas}
        self.logs = {
            node: tuple(entry.ballot.round for entry in one.log.values())
            for node, one in state.replicas.items()
        }
        fixed = {
            node: state.replicas[node].promised.round
            for node, one in self.given.items()
            if one.term is not None or one.vote is not None or one.leader
        }
        self.leaders = {fixed[node]: node for node, one in self.given.items() if one.leader}
        prefixes = [log[: index + 1] for log in self.logs.values() for index in range(len(log))]
        self.written = {log[-1]: log for log in sorted(prefixes, key=len)}
        self.written |= {term: self.logs[node] for term, node in self.leaders.items()}
        mentioned = [0, *self.written, *fixed.values()]
        self.highest = max(mentioned)
        self.last_terms = {node: fixed.get(node, self.highest + GAP_MAX) for node in self.given}
        near = {term + step for term in mentioned for step in range(GAP_MAX + 1)}
        self.terms = [term for term in sorted(near) if 0 < term <= max(self.last_terms.values())]
        self.is_exact = near.issuperset(range(self.highest)) and all(
            self.given[node].term is not None for node in fixed
        )

    def votes(self, term: int) -> dict[NodeId, NodeId]:
        """Return the given votes of a term."""
        return {
            node: one.vote
            for node, one in self.given.items()
            if one.vote is not None and self.last_terms[node] == term
        }

    def has_candidate(self) -> bool:
        """Return whether some server can have started the highest term."""
        return not self.highest or any(
            one.vote != "" and self.last_terms[node] >= self.highest for node, one in self.given.items()
        )

    def match(self, node: NodeId, options: Options) -> _Server | None:
        """Return an option that is the server's given state."""
        log, commit = self.logs[node], self.given[node].commit
        return next((one for one in options if one.log == log and one.commit >= commit), None)


class _Search:
    """One search, with or without the leaders and the entries that the state does not show.

    needs_more_terms: a history came so far that further terms might complete it.
    """

    def __init__(self, target: _Target, hidden_leaders: bool, hidden_entries: bool) -> None:
        self.budget, self.needs_more_terms = Budget(STEPS_MAX), False
        self._target, self._hidden_leaders, self._hidden_entries = target, hidden_leaders, hidden_entries
        self._majority = len(target.logs) // 2 + 1
        self._commits = sorted({0, *(one.commit for one in target.given.values())}, reverse=True)
        self._seen: set[object] = set()
        self._viable: dict[tuple[NodeId, int, Log], bool] = {}

    def run(self) -> _Position | None:
        start = _Position(0, {node: {_Server(): ()} for node in self._target.logs})
        return depth_first(start, self._successors, self._is_goal)

    def _is_goal(self, position: _Position) -> bool:
        return position.terms_done == len(self._target.terms) and all(
            self._target.match(node, options) for node, options in position.cluster.items()
        )

    def _successors(self, position: _Position) -> Iterator[_Position]:
        target, done = self._target, position.terms_done
        if done == len(target.terms):
            return
        term = target.terms[done]
        self.needs_more_terms |= term > target.highest and len(self._active(term)) >= self._majority
        for cluster, leaders in self._play_term(done, position.cluster):
            key = (done, *map(frozenset, cluster.values()))
            if key not in self._seen and self._can_continue(term, cluster):
                self._seen.add(key)
                yield _Position(done + 1, cluster, (*position.leaders, *leaders))

    def _active(self, term: int) -> list[NodeId]:
        return [node for node, last in self._target.last_terms.items() if last >= term]

    def _can_continue(self, term: int, cluster: Cluster) -> bool:
        """Return whether the servers that stop in this term are right, and every entry so far still has a copy."""
        target = self._target
        logs = [one.log for options in cluster.values() for one in options]
        self.budget.spend(len(logs))
        return all(
            options if target.last_terms[node] > term else target.match(node, options)
            for node, options in cluster.items()
        ) and all(
            any(log[: len(written)] == written for log in logs)
            for earlier, written in target.written.items()
            if earlier <= term
        )

    def _is_viable(self, node: NodeId, done: int, log: Log) -> bool:
        """Return whether the leaders of the remaining terms might turn a log into the server's given one."""
        target, key = self._target, (node, done, log)
        if log == target.logs[node]:
            return True
        if done == len(target.terms) or (term := target.terms[done]) > target.last_terms[node]:
            return False
        if term not in target.written:
            return self._hidden_leaders or self._is_viable(node, done + 1, log)
        if key not in self._viable:
            sent = target.written[term] + (term,) * self._hidden_entries
            self.budget.spend(len(sent))
            self._viable[key] = any(
                self._is_viable(node, done + 1, _after_append(log, sent[:size]))
                for size in range(len(sent) + 1)
            )
        return self._viable[key]

    def _play_term(self, done: int, start: Cluster) -> Iterator[tuple[Cluster, tuple[_Leadership, ...]]]:
        """Yield the outcomes of one term, each with its leader if it has one."""
        term = self._target.terms[done]
        votes = self._target.votes(term)
        candidates = [node for node in start if node in votes.values()]
        for states in product(*(start[node] for node in candidates)):
            asked = dict(zip(candidates, states, strict=True))
            cluster = start | {node: {one: start[node][one]} for node, one in asked.items()}
            if term not in self._target.written:
                yield self._with_votes(cluster, votes, asked, ()), ()
            for leader in self._leaders(done, cluster):
                voted = self._with_votes(cluster, votes, asked, leader.after.log)
                own_votes = votes | {node: node for node in candidates}
                for outcome, elected in self._lead(done, voted, leader, own_votes):
                    yield outcome, (elected,)

    def _with_votes(
        self, cluster: Cluster, votes: dict[NodeId, NodeId], asked: dict[NodeId, _Server], sent: Log
    ) -> Cluster:
        """Keep the states that allow the given votes. A server may vote after the leader has sent it a part of `sent`."""
        cluster = dict(cluster)
        for node, candidate in votes.items():
            if candidate:
                final, limit = self._target.logs[node], _end(asked[candidate].log)
                parts = [sent[:size] for size in range(len(sent) + 1) if sent[:size] == final[:size]]
                self.budget.spend(len(parts) * len(cluster[node]))
                cluster[node] = {
                    one: path
                    for one, path in cluster[node].items()
                    if any(_end(_after_append(one.log, part)) <= limit for part in parts)
                }
        return cluster

    def _leaders(self, done: int, cluster: Cluster) -> Iterator[_Leadership]:
        """Yield who may lead a term, and what it may append and commit."""
        target = self._target
        term = target.terms[done]
        written = target.written.get(term)
        if written is None and not self._hidden_leaders:
            return
        elected_with = None if written is None else tuple(one for one in written if one < term)
        nodes = [target.leaders[term]] if term in target.leaders else self._active(term)
        for node in sorted(nodes, key=lambda one: -target.logs[one].count(term)):
            for before, extra in product(
                sorted(cluster[node], reverse=True), range(1 + self._hidden_entries)
            ):
                log = (written or before.log) + (term,) * extra
                if elected_with not in (None, before.log) or not self._is_viable(node, done + 1, log):
                    continue
                for commit in self._commits:
                    if commit == before.commit or (before.commit < commit <= len(log) and log != before.log):
                        yield _Leadership(term, node, before, _Server(log, commit))

    def _lead(
        self, done: int, cluster: Cluster, leader: _Leadership, votes: dict[NodeId, NodeId]
    ) -> Iterator[tuple[Cluster, _Leadership]]:
        """Yield the outcomes of a leader's term, for each majority that elects it and each that lets it commit."""
        node, before, after = leader.node, leader.before, leader.after
        if votes.get(node, node) != node:
            return
        followers = [one for one in self._active(leader.term) if one != node]
        outcome = {
            one: self._follow(one, done, options, after if one in followers else _Server())
            for one, options in cluster.items()
        }
        outcome[node] = {after: (*cluster[node][before], before)}
        as_voters = {
            one: self._follow(
                one, done, _only(cluster[one], lambda log: _end(log) <= _end(before.log)), after
            )
            for one in followers
            if votes.get(one, node) == node
        }
        # A leader counts copies only of an entry of its own term.
        counted = after.log[: max(after.commit, len(before.log) + 1)] if after.commit > before.commit else ()
        for voters, elected in self._majorities(outcome, as_voters):
            holders = {
                one: _only(elected[one], lambda log: log[: len(counted)] == counted) for one in followers
            }
            for _, committed in self._majorities(elected, holders):
                yield committed, leader._replace(voters=(node, *voters))

    def _follow(self, node: NodeId, done: int, options: Options, leader: _Server) -> Options:
        """Return a server's options after it has received any prefix of the leader's log."""
        self.budget.spend(len(options) * (len(leader.log) + 1))
        result: Options = {}
        for size in range(len(leader.log) + 1):
            sent = leader.log[:size]
            commit = next(index for index in self._commits if index <= min(size, leader.commit))
            for one, path in options.items():
                after = _Server(_after_append(one.log, sent), max(one.commit, commit))
                if after not in result and self._is_viable(node, done + 1, after.log):
                    result[after] = (*path, one)
        return result

    def _majorities(self, cluster: Cluster, as_members: Cluster) -> Iterator[tuple[list[NodeId], Cluster]]:
        """Yield the followers that complete the leader's majority. Those that lose no option by it always join."""
        able = [node for node, options in as_members.items() if options]
        free = [node for node in able if len(as_members[node]) == len(cluster[node])]
        others = [node for node in able if node not in free]
        for chosen in combinations(others, max(0, self._majority - 1 - len(free))):
            self.budget.spend(len(cluster))
            members = [*free, *chosen][: self._majority - 1]
            yield members, cluster | {node: as_members[node] for node in members}


def _only(options: Options, test: Callable[[Log], bool]) -> Options:
    return {one: path for one, path in options.items() if test(one.log)}


def _history(target: _Target, found: _Position) -> Iterator[HistoryStep]:
    paths = {}
    for node, options in found.cluster.items():
        final = target.match(node, options)
        assert final is not None
        paths[node] = [one.log for one in (*options[final], final)]
    for number, (term, leader, before, after, voters) in enumerate(found.leaders):
        changed = [
            f"{node} {list(logs[number + 1])}"
            for node, logs in paths.items()
            if logs[number + 1] != logs[number]
        ]
        fields = {"term": term, "node": leader, "voters": sorted(voters), "logs": "; ".join(changed)}
        fields["commit"] = str(after.commit) if after.commit > before.commit else ""
        yield HistoryStep("term", fields)
