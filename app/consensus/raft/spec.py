"""The Raft entry of `PROTOCOLS`."""

from __future__ import annotations

from operator import attrgetter

from app.consensus.commands import MEMBERSHIP_COMMANDS
from app.consensus.configuration import Reconfigure
from app.consensus.log_events import LeaderReady, LeaderSteppedDown
from app.consensus.membership import FORMATTED, Rejoin, seat_on
from app.consensus.protocol import ProtocolSpec
from app.consensus.raft import assembly, events, instance, messages
from app.consensus.raft.broken import CONTROLS, SWITCHES
from app.consensus.raft.claims import RaftClaims
from app.consensus.raft.compaction import number_on
from app.consensus.raft.forgeries import FORGERIES
from app.consensus.raft.initial import INITIAL_STATES
from app.consensus.raft.settings import Settings
from app.consensus.raft.view import view

SPEC = ProtocolSpec(
    name="raft",
    settings=Settings,
    build=assembly.build,
    view=view,
    messages=messages.MESSAGES,
    events=events.EVENTS,
    parts=assembly.parts_with,
    configurations=assembly.configurations,
    problem=assembly.problem,
    operations=(Reconfigure,),
    commands=MEMBERSHIP_COMMANDS,
    formatted=FORMATTED,
    terms=True,
    leadership=(LeaderReady, LeaderSteppedDown),
    forgeries=FORGERIES,
    pleas=(Rejoin,),
    seat_on=seat_on,
    number_on=number_on,
    sessions_max=attrgetter("sessions_max"),
    also_called={"ahead_max": "window", "entries_max": "catchup_slots", "keep_entries": "keep_slots"},
    instance=instance.small,
    switches=SWITCHES,
    controls=CONTROLS,
    initial_states=INITIAL_STATES,
    claims=RaftClaims,
)
