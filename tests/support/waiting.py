"""Advance a scripted run until something has happened."""

STEP_S = 0.01


def advance_until(run, condition, step_s=STEP_S, limit_s=60):
    until_s = run.now_s + limit_s
    while not condition():
        assert run.now_s < until_s, f"still waiting after {limit_s} s"
        run.advance(step_s)


def advance_until_event(run, tag, nodes=1):
    """Advance until this many nodes have had such an event from now on."""
    earlier = len(run.entries_of(tag))
    advance_until(run, lambda: len({entry.event.node for entry in run.entries_of(tag)[earlier:]}) >= nodes)
