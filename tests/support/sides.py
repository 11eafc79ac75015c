"""Record the sides of a comparison from its plans, as the server does from its stored runs."""

from itertools import pairwise

from app.experiments.repeat.trial import Trial, simulate
from app.teaching.drafts.sides import Opening, record_sides
from app.vocabulary.cursor import StateCursor
from app.world.registry import decode_command
from app.world.runner import Runner, Timed
from app.world.wire import encode_entry
from app.world.world import World


def log_of(plan, outcome):
    wires = []
    runner = Runner(
        World(plan.scenario(), plan.seed), lambda entries: wires.extend(map(encode_entry, entries))
    )
    runner.start()
    runner.add(Timed(one["at_us"], decode_command(one["command"])) for one in outcome.commands)
    runner.run(plan.until_us)
    return lambda at_us: StateCursor(None, wires).advance(at_us=at_us)


def sides_of(judgement, figure, at_us, has_pods):
    logs = [log_of(plan, simulate(Trial(plan))) for plan in judgement.plans]
    return record_sides(logs, figure, 0, judgement.plans[0].until_us, Opening((at_us, at_us), has_pods))


def hatched_us(leaders, until_us):
    """Return the total length of the outages on a side's bar."""
    periods = pairwise([*leaders, (until_us, "", 0)])
    return sum(to_us - from_us for (from_us, leader, _), (to_us, _, _) in periods if not leader)
