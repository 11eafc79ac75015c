"""The Multi-Paxos entry of `PROTOCOLS`."""

from __future__ import annotations

from operator import attrgetter

from app.consensus.commands import MEMBERSHIP_COMMANDS
from app.consensus.configuration import Reconfigure
from app.consensus.log_events import LeaderReady, LeaderSteppedDown
from app.consensus.membership import FORMATTED, Rejoin, seat_on
from app.consensus.multipaxos import assembly, events, messages
from app.consensus.multipaxos.broken import CONTROLS, SWITCHES
from app.consensus.multipaxos.claims import PaxosClaims
from app.consensus.multipaxos.forgeries import FORGERIES
from app.consensus.multipaxos.initial import INITIAL_STATES
from app.consensus.multipaxos.instance import small
from app.consensus.multipaxos.maintenance import number_on
from app.consensus.multipaxos.settings import Settings
from app.consensus.multipaxos.view import view
from app.consensus.protocol import ProtocolSpec

SPEC = ProtocolSpec(
    name="multipaxos",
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
    leadership=(LeaderReady, LeaderSteppedDown),
    forgeries=FORGERIES,
    pleas=(Rejoin,),
    seat_on=seat_on,
    number_on=number_on,
    sessions_max=attrgetter("sessions_max"),
    switches=SWITCHES,
    controls=CONTROLS,
    instance=small,
    initial_states=INITIAL_STATES,
    claims=PaxosClaims,
)
