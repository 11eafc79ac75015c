"""The protocol-independent part of a replica: client requests, reads and membership changes.

Handlers do no I/O. They return effects (`Send`, `SetTimer`, `Emit` ...) for the simulation to perform. `at` holds the
local time and the log entry that caused the call.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from typing import Any, TypeVar

from app.consensus.candidacy import TIMER as ELECTION
from app.consensus.candidacy import Candidacy
from app.consensus.chosen import Chosen
from app.consensus.commands import AddLearner, AddReplica, RemoveReplica, TimeOutNode, TransferLeadership
from app.consensus.configuration import Configuration, node_of
from app.consensus.keys import GetAsIs
from app.consensus.leadership import HeartbeatAnswer, Leadership, Transfer
from app.consensus.leases import Grants
from app.consensus.log_events import (
    CampaignFailed,
    ConfigurationProposed,
    LeaderSteppedDown,
    ReadAsIs,
    ReplicaBlank,
    ReplicaInvited,
    TransferAbandoned,
)
from app.consensus.membership import Invitation, Joiner, Membership, MembershipNotice, Rejoin
from app.consensus.reads import LOG, Reads
from app.consensus.tuning import LogSettings
from app.vocabulary.base import Command, Message, Moment, Refused
from app.vocabulary.effects import CancelTimer, Effect, Emit, Quorum, Send, SetTimer
from app.vocabulary.ids import Ballot, NodeId
from app.vocabulary.replicated import ClientReply, ClientRequest, Outcome, Request, Value
from app.vocabulary.rules import rule

HEARTBEAT = "heartbeat"
CAMPAIGN = "campaign"
QUORUM = "quorum"
BATCH = "batch"


L = TypeVar("L", bound=Leadership)


class Member[L: Leadership](ABC):
    """Base class for replicas. Subclasses implement leader election and replication.

    ballot: its own ballot during and after a campaign, or the leader's while it follows one.
    leading: it may propose, schedule and serve clients, because it has applied everything that earlier leaders may
    have chosen and its own first entry.
    news: the slots applied since the list was last cleared, in order, with each request's outcome.
    invitation: the addition that the last leader was working on.
    grants: the leases it has granted.
    reads: the reads that bypass the log while it leads.
    leader: its own campaign or leadership, or None while it is a follower.
    learner: the chosen values and the state machine. `learner.chosen_to` is the commit index.
    """

    __slots__ = (
        "ballot",
        "election",
        "grants",
        "invitation",
        "leader",
        "leading",
        "learner",
        "membership",
        "news",
        "node",
        "reads",
        "settings",
    )

    ballot: Ballot
    news: list[tuple[int, Value, tuple[Outcome, ...]]]
    node: NodeId
    settings: LogSettings
    learner: Chosen
    election: Candidacy
    membership: Membership
    grants: Grants
    reads: Reads
    invitation: Invitation | None
    leader: L | None
    leading: bool

    @abstractmethod
    def on_timer(self, at: Moment, name: str) -> list[Effect]:
        """Handle an expired timer."""

    @abstractmethod
    def transfer_message(self, leader: L) -> Message:
        """Return the message that makes another replica campaign immediately, for a leadership transfer."""

    @abstractmethod
    def is_caught_up(self, leader: L) -> bool:
        """Return whether everything that an earlier leader may have acknowledged is applied here."""

    @abstractmethod
    def follow_configurations(self, at: Moment) -> list[Effect]:
        """React to a configuration being chosen or taking effect, which may complete a rejoin."""

    # Roles

    @property
    def applied(self) -> int:
        """The last applied slot."""
        return self.learner.applied

    @property
    def role(self) -> str:
        """One of "follower", "candidate", "leader" or "blank" (the disk has no identity)."""
        if self.leader is None:
            return "blank" if self.membership.blank else "follower"
        return "leader" if self.leader.elected else "candidate"

    @rule("step-down", 1, "Raft, 5.1; Paxos Made Simple, 2.2", seen="ballot", own="leader.ballot")
    def is_outbid(self, leader: L, ballot: Ballot) -> bool:
        """Return whether a ballot supersedes the one in which this replica leads or campaigns."""
        return ballot > leader.ballot

    @rule(
        "check-quorum",
        1,
        "Ongaro's dissertation, 6.2",
        silent_us="at.now_us - leader.replied_us()",
        limit_us="leader.check_us - leader.checked_us",
    )
    def has_lost_quorum(self, at: Moment, leader: L) -> bool:
        """Return whether no quorum has replied since the last check."""
        return leader.replied_us() <= leader.checked_us

    def yield_to(self, at: Moment, ballot: Ballot) -> list[Effect]:
        """Step down or stop campaigning if `ballot` is higher than this replica's."""
        leader = self.leader
        if leader is None or not self.is_outbid(leader, ballot):
            return []
        if leader.elected:
            return self.step_down(at, "outbid")
        return self.give_up(at, "outbid")

    def give_up(self, at: Moment, reason: str) -> list[Effect]:
        """End a failed campaign. The random election timeout is the back-off before the next one."""
        leader = self.leader
        assert leader is not None, "there is no campaign to give up"
        self.leader = None
        return [
            Emit(CampaignFailed(self.node, leader.ballot, reason)),
            CancelTimer(CAMPAIGN),
            self.election.wait(at),
        ]

    def step_down(self, at: Moment, reason: str, because: int | None = None) -> list[Effect]:
        """End the leadership and redirect waiting clients. See `LeaderSteppedDown` for the reasons."""
        leader = self.leader
        assert leader is not None, "there is no leadership to step down from"
        self.leader = None
        self.leading = False
        self.invitation = leader.invitation
        self.election.forget_leader()
        event = LeaderSteppedDown(self.node, leader.ballot, reason)
        timers = [CancelTimer(HEARTBEAT), CancelTimer(QUORUM), CancelTimer(BATCH), self.election.wait(at)]
        return [
            Emit(event, tuple(leader.redirect_waiting()), because),
            *timers,
            *self.reads.redirect_waiting(),
        ]

    # Proposing

    def on_command(self, at: Moment, command: Command) -> list[Effect]:
        """Handle a membership or leadership command that has passed validation."""
        if type(command) is TimeOutNode:
            return self._time_out(at, command.timer or ELECTION)
        if type(command) is TransferLeadership:
            return self.begin_transfer(at, command.node)
        if type(command) is AddLearner:
            return self.reconfigure(at, "learn", command.node)
        assert isinstance(command, AddReplica | RemoveReplica), f"{command!r} is not for replicas"
        if type(command) is AddReplica:
            return self.invite(at, command.node, command.quorum1, command.quorum2)
        return self.reconfigure(at, "remove", command.node, 0, command.quorum1, command.quorum2)

    def _time_out(self, at: Moment, name: str) -> list[Effect]:
        """Handle the election, heartbeat or quorum timer as if its time had come."""
        if name == QUORUM:
            return self.step_down(at, "no-quorum")
        if name == ELECTION:
            self.election.expire()
        elif self.leader is not None:
            self.leader.expire(at.now_us)
        return self.on_timer(at, name)

    def begin_transfer(self, at: Moment, target: NodeId) -> list[Effect]:
        """Find out with a heartbeat whether `target` can take over. Repeating a transfer does not prolong it."""
        leader = self.leader
        assert leader is not None, "there is no leadership to transfer"
        if leader.transfer is None or leader.transfer.target != target:
            leader.transfer = Transfer(target, at.now_us, at.cause)
        return self.beat(at, leader)

    def continue_transfer(self, at: Moment, leader: L) -> list[Effect]:
        """Hand over once the target has answered and caught up, or keep leading after an election timeout."""
        transfer = leader.transfer
        if transfer is None or self.leader is not leader:
            return []
        target = transfer.target
        if at.now_us - transfer.began_us >= self.settings.election_us_min:
            leader.transfer = None
            return [Emit(TransferAbandoned(self.node, target), (), transfer.cause), *self.flush(at, leader)]
        if target in leader.heard_since(transfer.began_us) and leader.can_take_over(target):
            return self.hand_over(at, target, "transferred", transfer.cause)
        return []

    def hand_over(
        self, at: Moment, successor: NodeId, reason: str, because: int | None = None
    ) -> list[Effect]:
        """Step down and tell `successor` to campaign without waiting for a timeout. (Ongaro's dissertation, 3.10)"""
        leader = self.leader
        assert leader is not None, "there is no leadership to hand over"
        effects = self.step_down(at, reason, because)
        return [*effects, Send(successor, self.transfer_message(leader), because)] if successor else effects

    def transfer_refused(self, at: Moment, node: NodeId) -> Refused | None:
        """Return why leadership cannot be transferred to `node` now, or None."""
        latest, leader = self.membership.configurations.latest, self.leader
        if latest.member_of(node) is None:
            return Refused("not-a-member", {"node": node, "allowed": ", ".join(latest.nodes)})
        if node == self.node:
            return Refused("leads-already", {"node": node})
        since_us = at.now_us - self.settings.election_us_min
        if leader is None or node not in leader.heard_since(since_us):
            return Refused("does-not-answer", {"node": node})
        return None

    def timeout_refused(self, at: Moment) -> Refused | None:
        """Return why this replica's election timer cannot expire now, or None."""
        if self.role == "leader":
            return Refused("leads-already", {"node": self.node})
        if self.membership.blank:
            return Refused("not-rejoined", {"node": self.node})
        if not self.election.eligible():
            voters = ", ".join(self.membership.configurations.latest.nodes)
            return Refused("not-a-member", {"node": self.node, "allowed": voters})
        if at.now_us < self.grants.until_us:
            # A candidate votes for itself. Real timers outlast the lease, and lease reads depend on that.
            return Refused("lease-granted", {"node": self.node, "rest_us": self.grants.until_us - at.now_us})
        return None

    def may_propose(self, leader: L) -> bool:
        """Return whether the leader may propose its own operations, including membership changes.

        It must first commit an entry of its own term. (Ongaro, "bug in single-server membership changes", raft-dev, 2015)
        The leader of an initial state need not, because such a state has no earlier change.
        """
        return leader.ready

    def propose(self, at: Moment, op: Any) -> list[Effect]:
        """Propose one of the leader's own operations. Do nothing unless `leading`.

        Whether the operation takes effect is known only when it is applied.
        """
        leader = self.leader
        if leader is None or not self.may_propose(leader):
            return []
        leader.queue.append((Request("", 0, op), at.cause))
        return self.flush(at, leader)

    def flush(self, at: Moment, leader: L) -> list[Effect]:
        """Propose queued requests, either now or after the batching delay and the messages that wait for the CPU."""
        if leader.has_required_proposal():
            return leader.flush(at.now_us, self.learner.chosen_to, at.cause)
        if not leader.queue:
            return []
        if (self.settings.batch_us or at.backlog_us) and len(leader.queue) < self.settings.batch_max:
            if leader.batch_armed:
                return []
            leader.batch_armed = True
            # Rare, large batches would make the replies come in bursts, too far apart for check-quorum.
            backlog_us = min(at.backlog_us, self.settings.heartbeat_us)
            return [SetTimer(BATCH, max(self.settings.batch_us, backlog_us))]
        return leader.flush(at.now_us, self.learner.chosen_to, at.cause)

    def _on_batch_timer(self, at: Moment) -> list[Effect]:
        leader = self.leader
        if leader is None:
            return []
        leader.batch_armed = False
        return leader.flush(at.now_us, self.learner.chosen_to, at.cause)

    def watch_quorum(self, at: Moment, leader: L) -> list[Effect]:
        """Give the voters a whole period to reply, after an election or a change of the configuration."""
        leader.confirmed_us = leader.checked_us = at.now_us
        leader.check_us = self.election.last_tick_us(at) + self.settings.election_us_min
        return self._set_quorum_timer(at, leader)

    def _set_quorum_timer(self, at: Moment, leader: L) -> list[Effect]:
        """Set a timer for the next check, attributed to the peers that have not replied."""
        needed = leader.configurations.current.q2 - leader.is_voter()
        if self.settings.check_quorum is False or not needed:
            return []
        return [SetTimer(QUORUM, leader.check_us - at.now_us, Quorum(leader.voters(), needed))]

    def _on_quorum_timer(self, at: Moment) -> list[Effect]:
        leader = self.leader
        if leader is None or not leader.elected:
            return []
        if leader.check_us <= at.now_us:
            if self.has_lost_quorum(at, leader):
                return self.step_down(at, "no-quorum")
            leader.checked_us, leader.check_us = at.now_us, at.now_us + self.settings.election_us_min
        return self._set_quorum_timer(at, leader)

    # Clients

    def _on_client_request(self, at: Moment, sender: NodeId, message: ClientRequest) -> list[Effect]:
        request = message.request
        if type(request.op) is GetAsIs:
            return self.read_as_is(at, sender, request)
        leader = self.leader
        if leader is None or not leader.ready:
            return [self.redirect(sender, request.client, request.number)]
        if self.may_bypass(leader, request):
            return self.read(at, leader, sender, request)
        key = (request.client, request.number)
        if key in leader.pending:
            # A retry of a request in progress. One reply is enough.
            leader.pending[key] = sender
            return []
        if len(leader.queue) >= self.settings.queue_max:
            return [Send(sender, ClientReply(request.client, request.number, "busy", None, self.node))]
        leader.pending[key] = sender
        leader.queue.append((request, at.cause))
        return self.flush(at, leader)

    def redirect(self, to: NodeId, client: str = "", number: int = 0) -> Send:
        """Return the reply of a replica that does not serve clients. A request outside a session has no `client`."""
        believed = self.election.leader
        status = "busy" if believed == self.node else "redirect"
        return Send(to, ClientReply(client, number, status, None, believed))

    def beat(self, at: Moment, leader: L) -> list[Effect]:
        """Send a heartbeat to every peer, and grant the lease on the local acceptor too."""
        if leader.ready:
            self.grants.grant(at.now_us, leader.ballot)
        return leader.beat(at.now_us, self.learner.chosen_to, self.learner.applied)

    def may_bypass(self, leader: L, request: Request) -> bool:
        """Return whether a request may bypass the log: it is a read, the setting allows it and the state is current."""
        return self.reads.bypasses(request) and self.is_caught_up(leader)

    def read(self, at: Moment, leader: L, sender: NodeId, request: Request) -> list[Effect]:
        """Serve a read now, or once a quorum has confirmed this replica's leadership."""
        reads = self.reads
        if len(reads.waiting) >= self.settings.queue_max:
            return [Send(sender, ClientReply(request.client, request.number, "busy", None, self.node))]
        reads.wait(request, sender, at.cause, leader.beats)
        return self.serve_reads(at, leader)

    def handle_heartbeat_reply(
        self, at: Moment, leader: L, sender: NodeId, message: HeartbeatAnswer
    ) -> list[Effect]:
        """Handle a heartbeat reply, which may allow waiting reads to be served."""
        if self.settings.reads == LOG or message.ballot != leader.ballot or not leader.elected:
            return []
        self.reads.on_heartbeat_reply(sender, message)
        return self.serve_reads(at, leader) if self.reads.waiting else []

    def read_as_is(self, at: Moment, sender: NodeId, request: Request) -> list[Effect]:
        """Serve a stale read from local state. Reply "busy" if the client has already seen a newer state."""
        client, number, learner = request.client, request.number, self.learner
        if learner.applied < request.op.after:
            return [Send(sender, ClientReply(client, number, "busy", None, self.node))]
        silent_us = self.silent_us(at)
        outcome = learner.machine.read(request)
        result = {"value": outcome.result, "slot": learner.applied, "silent_us": silent_us}
        event = ReadAsIs(self.node, client, number, request.op.key, learner.applied, silent_us)
        return [Emit(event, (Send(sender, ClientReply(client, number, outcome.status, result)),))]

    def silent_us(self, at: Moment) -> int | None:
        """Return the time since this replica last heard from a leader or, as leader, was last confirmed."""
        leader, heard_us = self.leader, self.election.led_us
        if leader is not None and leader.ready:
            heard_us = leader.answered_us()
        return None if heard_us is None else max(0, at.now_us - heard_us)

    def serve_reads(self, at: Moment, leader: L) -> list[Effect]:
        """Serve the confirmed reads. Send one heartbeat for all the others, unless one is already outstanding."""
        reads = self.reads
        if not self.is_caught_up(leader):
            return self._log_reads(at, leader)
        due, how = reads.due(at.now_us)
        machine, index = self.learner.machine, self.learner.applied
        effects: list[Effect] = [
            reads.served(read, machine.read(read.request), how, index, leader.ballot) for read in due
        ]
        return effects + (self.beat(at, leader) if reads.needs_heartbeat(leader.beats) else [])

    def _log_reads(self, at: Moment, leader: L) -> list[Effect]:
        """Send waiting reads through the log, because this leader is not yet elected in a pending configuration."""
        waiting, self.reads.waiting = self.reads.waiting, {}
        for key, read in waiting.items():
            leader.pending[key] = read.sender
            leader.queue.append((read.request, read.because))
        return self.flush(at, leader)

    # Membership

    def start_blank(self, at: Moment) -> list[Effect]:
        """Start with a blank disk. A crash may have interrupted the rejoin after the replica was readmitted."""
        blank = Emit(ReplicaBlank(self.node), tuple(self.membership.remember_token()))
        return [blank, *self.follow_configurations(at)]

    def ignores_candidate(self, at: Moment, node: NodeId) -> bool:
        """Return whether a candidate is not a member, and this replica has a working leader. (Dissertation, 4.2.3)

        Without a leader it must vote, because it may have missed the candidate's addition.
        """
        if self.election.configurations.is_member(node):
            return False
        leader = self.leader
        led_us = leader.replied_us() if leader is not None and leader.elected else self.election.led_us
        return led_us is not None and at.now_us - led_us < self.settings.election_us_min

    def outbid_joiner(self, at: Moment, sender: NodeId, promised: Ballot) -> list[Effect]:
        """Campaign again at once if a returning replica rejects this leader only for a campaign of its own.

        That campaign was ignored, so no other replica is about to lead. Return nothing for any other rejection.
        """
        if not self.leading or node_of(promised) != sender or not self.ignores_candidate(at, sender):
            return []
        self.election.observe_ballot(promised)
        return self.hand_over(at, self.node, "outbid")

    def notify_candidate(self, node: NodeId, term: int = 0) -> list[Effect]:
        """Tell a candidate about the configuration, if it or this replica is not a voter there."""
        configurations = self.membership.configurations
        is_voter = configurations.is_member(node)
        if configurations.current.number == 0 or (is_voter and configurations.is_member(self.node)):
            return []
        notice = MembershipNotice(configurations.current.number, is_voter, self.learner.chosen_to, term)
        return [Send(node, notice)]

    def apply_notice(self, at: Moment, notice: MembershipNotice) -> list[Effect]:
        """Stop campaigning in an outdated configuration. A removed replica waits until it is added again."""
        if not notice.is_voter:
            self.election.removed_in = max(self.election.removed_in, notice.number)
        self.election.cancel_prevote()
        return self.give_up(at, "behind") if self.role == "candidate" else []

    def _on_rejoin(self, at: Moment, sender: NodeId, message: Rejoin) -> list[Effect]:
        leader = self.leader
        membership = self.membership
        if not membership.is_current(message):
            return []
        if leader is not None and leader.joiner is not None and leader.joiner.node == sender:
            leader.joiner.token = message.token
        if not membership.needs_rejoin(sender, message.token):
            return []
        return self.reconfigure(at, "rejoin", sender, message.token)

    def reconfigure(
        self, at: Moment, change: str, node: NodeId, token: int = 0, quorum1: int = 0, quorum2: int = 0
    ) -> list[Effect]:
        """Propose a membership change for `node`. Do nothing unless the leader is ready and the change is allowed."""
        leader, membership = self.leader, self.membership
        if (
            leader is None
            or not self.may_propose(leader)
            or self.change_refused(at, change, node, quorum1, quorum2)
        ):
            return []
        op = membership.next(change, node, token, quorum1, quorum2)
        leader.joiner = None
        leader.changing = op.number
        proposed = Configuration(op.number, op.members, op.quorum1, op.quorum2)
        incarnations = tuple([member.incarnation for member in proposed.members])
        event = ConfigurationProposed(
            self.node, op.number, change, node, proposed.nodes, incarnations, proposed.q1, proposed.q2
        )
        return [Emit(event, tuple(self.propose(at, op)))]

    def invite(self, at: Moment, node: NodeId, quorum1: int = 0, quorum2: int = 0) -> list[Effect]:
        """Start catching up a node before adding it. It receives heartbeats like any follower."""
        leader = self.leader
        if (
            leader is None
            or not self.may_propose(leader)
            or self.change_refused(at, "add", node, quorum1, quorum2)
        ):
            return []
        leader.joiner = Joiner(node, quorum1, quorum2)
        leader.invitation = Invitation(node, self.membership.configurations.latest.number, quorum1, quorum2)
        return [Emit(ReplicaInvited(self.node, node), tuple(self.beat(at, leader)))]

    def continue_invitation(self, at: Moment, leader: L) -> list[Effect]:
        """Take over the addition that an earlier leader began, or forget it once the configuration has changed."""
        invitation = leader.invitation
        if invitation is None or invitation.number != self.membership.configurations.latest.number:
            leader.invitation = None
            return []
        return (
            [] if leader.joiner else self.invite(at, invitation.node, invitation.quorum1, invitation.quorum2)
        )

    def admit(self, at: Moment, leader: L, sender: NodeId, reply: HeartbeatAnswer) -> list[Effect]:
        """Add the joining node once it has nearly caught up and its incarnation is known."""
        joiner = leader.joiner
        if joiner is None or sender != joiner.node or reply.ballot != leader.ballot:
            return []
        behind = reply.applied + self.settings.window < self.learner.chosen_to
        if behind or (reply.incarnation < 0 and not joiner.token):
            return []
        token = joiner.token if reply.incarnation < 0 else 0
        return self.reconfigure(at, "add", sender, token, joiner.quorum1, joiner.quorum2)

    def change_refused(
        self, at: Moment, change: str, node: NodeId, quorum1: int = 0, quorum2: int = 0
    ) -> Refused | None:
        """Return why this leader cannot propose the change now, or None. Only one change runs at a time."""
        membership, leader = self.membership, self.leader
        if leader is not None and leader.changing > membership.configurations.latest.number:
            return Refused("reconfiguring", {"number": leader.changing})
        if leader is not None and leader.transfer is not None:
            return Refused("transferring", {"node": leader.transfer.target})
        refused = membership.refusal(change, node, quorum1, quorum2)
        if refused is not None or leader is None or change == "rejoin":
            return refused
        op = membership.next(change, node, 0, quorum1, quorum2)
        proposed = Configuration(op.number, op.members, op.quorum1, op.quorum2)
        alive = (*leader.heard_since(at.now_us - self.settings.election_us_min), self.node, node)
        answering, needed = proposed.count_members(alive), max(proposed.q1, proposed.q2)
        if answering >= needed:
            return None
        return Refused(
            "too-few-answer", {"answering": answering, "needed": needed, "members": len(op.members)}
        )
