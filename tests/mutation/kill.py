"""Search one mutant in a child process."""

from __future__ import annotations

import multiprocessing
import signal
import time

from app.experiments.search.trial import trial
from app.scenarios import load_scenario

HANG_S = 5
"""A seed that takes this much CPU time is in an endless loop."""


def _interrupt(signal_number, frame):
    raise TimeoutError("endless loop")


def _search(mutant, seconds, results):
    scenario = load_scenario(f"search:{mutant.protocol}")
    mutant.apply()
    signal.signal(signal.SIGVTALRM, _interrupt)
    until_s, tried, code = time.process_time() + seconds, 0, ""
    while not code and time.process_time() < until_s:
        signal.setitimer(signal.ITIMER_VIRTUAL, HANG_S, HANG_S)
        try:
            verdict = trial(scenario, tried).violation
            code = verdict.code if verdict else ""
        except TimeoutError:
            code = "endless-loop"
        tried += 1
    results.send((code, tried))


def search(mutant, seconds):
    """Return the code of the first violation, or "", and the number of seeds tried. `seconds` is CPU time."""
    context = multiprocessing.get_context("fork")
    receiver, sender = context.Pipe(duplex=False)
    child = context.Process(target=_search, args=(mutant, seconds, sender))
    child.start()
    sender.close()
    child.join()
    with receiver:
        return receiver.recv()
