"""Quorum arithmetic: whether the surviving replicas can commit, and the smallest failure that stops them.

Sets of replicas are bit masks. The search is exhaustive, since a scenario has at most 15 replicas.
`q1` votes elect a leader, and `q2` votes commit a value. A hub is a replica that is connected to enough voters, which
need not be connected to each other. In a clique, all of them are.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from itertools import combinations

from msgspec import Struct


class Topology(Struct, frozen=True):
    """The replicas of the current configuration, any separate proposers, and their links.

    candidates: the machines that can collect a quorum: the voters, or the proposers of a protocol without leaders.
    voters: the replicas that run and can persist a vote.
    reliable: the voters and candidates that no fault degrades.
    stuck: the replicas that answer heartbeats but cannot persist a vote.
    links, reliable_links: for each replica, the replicas it is connected to, including itself.
    leader: the current leader, or 0. It needs only `q2` votes, and need not vote itself.
    needs_clique: a candidate can be refused for an outdated log, as in Raft.
    leader_lingers: a leader that has lost its quorum may stay, and prevent an election with its heartbeats.
    """

    candidates: int
    voters: int
    reliable: int
    stuck: int
    links: tuple[int, ...]
    reliable_links: tuple[int, ...]
    q1: int
    q2: int
    leader: int
    needs_clique: bool
    leader_lingers: bool = False

    def may_commit(self, failed: int) -> bool:
        """Return whether commits are possible, at best, after these replicas fail."""
        voters = self.voters & ~failed
        if _has_hub(self.leader & ~failed, voters, self.links, self.q2):
            return True
        return _has_hub(self.candidates & ~failed, voters, self.links, max(self.q1, self.q2))

    def will_commit(self, failed: int) -> bool:
        """Return whether commits are certain to continue after these replicas fail."""
        reliable = self.reliable & self.voters & ~failed
        if _has_hub(self.leader & (reliable | self.stuck & ~failed), reliable, self.reliable_links, self.q2):
            return True
        if self.leader_lingers and not self.leader & failed:
            return False
        if self.candidates == self.voters and self._allows_useless_leader(failed):
            return False
        needed = max(self.q1, self.q2)
        if self.needs_clique:
            # The only replica that reaches a quorum may have an outdated log and never be elected (Ng, Haridi and Carbone,
            # "Omni-Paxos", 2023, section 2). In a fully connected quorum, the most up-to-date member always can be.
            return _has_clique(reliable, self.reliable_links, needed)
        return _has_hub(self.candidates & self.reliable & ~failed, reliable, self.reliable_links, needed)

    def _allows_useless_leader(self, failed: int) -> bool:
        """Return whether a replica that cannot commit can lead, which keeps a better one from being elected.

        It can if `q1` is smaller than `q2`, or if stuck replicas keep it in office by answering its heartbeats.
        """
        voters, responders = self.voters & ~failed, (self.voters | self.stuck) & ~failed
        for node in _members(responders):
            votes = (self.links[node] & voters).bit_count()
            if votes < self.q2 and (
                votes >= self.q1 or (self.links[node] & responders).bit_count() >= self.q2
            ):
                return True
        return False


def smallest_fatal_set(replicas: int, commits: Callable[[int], bool]) -> int:
    """Return the first smallest subset of `replicas` whose failure makes `commits` false."""
    bits = [1 << node for node in _members(replicas)]
    for size in range(len(bits)):
        for failed in map(sum, combinations(bits, size)):
            if not commits(failed):
                return failed
    return replicas


def _members(mask: int) -> Iterator[int]:
    return (node for node in range(mask.bit_length()) if mask >> node & 1)


def _has_hub(hubs: int, voters: int, links: tuple[int, ...], needed: int) -> bool:
    return any((links[node] & voters).bit_count() >= needed for node in _members(hubs))


def _has_clique(candidates: int, links: tuple[int, ...], size: int) -> bool:
    if size == 0:
        return True
    while candidates.bit_count() >= size:
        node = candidates.bit_length() - 1
        candidates ^= 1 << node
        if _has_clique(candidates & links[node], links, size - 1):
            return True
    return False
