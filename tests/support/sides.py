"""Record the sides of a comparison from its plans, as the server does from its stored runs."""

from app.experiments.repeat.subject import opening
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


def sides_of(judgement, figure):
    plans, until_us, chosen = judgement.plans, judgement.plans[0].until_us, None
    outcomes = [simulate(Trial(plan)) for plan in plans]
    if figure.startswith("episode_"):
        at_us, has_pods = opening(judgement.subject, [one.episodes for one in outcomes], until_us)
        chosen = Opening((at_us, at_us), has_pods)
    return record_sides(list(map(log_of, plans, outcomes)), figure, 0, until_us, chosen)
