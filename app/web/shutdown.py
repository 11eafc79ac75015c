"""Stop a server process: on a signal, within a deadline, and at once on a second Ctrl-C."""

from __future__ import annotations

import _thread
import os
import signal
import threading
import traceback
from collections.abc import Callable
from contextlib import suppress
from contextvars import copy_context
from types import FrameType
from typing import TYPE_CHECKING

from gevent.monkey import get_original

from app.i18n import translate

if TYPE_CHECKING:
    from app.server.service import Synod

DEADLINE_S = 20.0
"""gunicorn kills a worker after 30 s, and systemd a service after 90 s."""
GRACE_S = 0.3
"""The time for open requests once the runs are saved, so that Ctrl-C takes less than two seconds."""
REPEAT_S = 0.3
"""A stop always gets this long, because launchers such as `timeout` can deliver one Ctrl-C twice."""
MESSAGE_S = 0.1
"""How long the last message may take. Writing blocks if nobody reads the output."""
INTERRUPTED_STATUS = 130
"""The conventional exit status after Ctrl-C."""
UNSAVED_STATUS = 1

# The deadline uses an OS thread, so that it also holds if the gevent loop is blocked.
_start_os_thread = get_original("_thread", "start_new_thread")
_os_lock = get_original("_thread", "allocate_lock")
_os_sleep = get_original("time", "sleep")


class Shutdown:
    """Stops the services of this process. Its worker processes exit with it, because their pipes close."""

    def __init__(self, synod: Synod) -> None:
        self._synod, self._is_stopping = synod, False
        self._stopped_early = f"{translate('error-stopped-early')}\n".encode()
        self._begun, self._interrupted = _os_lock(), _os_lock()
        self._begun.acquire()
        self._interrupted.acquire()
        _start_os_thread(self._enforce_deadline, ())

    def on_signals(self, finish: Callable[[int], int], *numbers: int) -> None:
        """Stop and exit on SIGINT, SIGTERM and these other signals.

        finish: called with the exit status once the services have stopped. It returns the status to exit with.
        """
        context = copy_context()  # It holds the terminal's language.

        def handle(number: int, _frame: FrameType | None) -> None:
            if self._begin():
                _thread.start_new_thread(context.run, (self._stop_and_exit, finish))
            elif number == signal.SIGINT and self._interrupted.locked():
                self._interrupted.release()

        for number in (signal.SIGINT, signal.SIGTERM, *numbers):
            signal.signal(number, handle)

    def on_exit(self) -> None:
        """Stop the services when the interpreter exits for another reason, such as a reload."""
        if self._begin():
            self._stop()
        else:
            threading.Event().wait()  # The stop that a signal began ends the process.

    def _stop(self) -> int:
        """Stop the services, tell the user whether the runs are saved, and return the exit status."""
        if unrecorded := self._synod.stop():
            print_line(translate("error-stopped-unsaved", problem=unrecorded))
            return UNSAVED_STATUS
        print_line(translate("error-stopped"))
        return 0

    def _begin(self) -> bool:
        """Start the deadline. Return False if it has already started."""
        if self._is_stopping:
            return False
        self._is_stopping = True
        self._begun.release()
        return True

    def _stop_and_exit(self, finish: Callable[[int], int]) -> None:
        status = UNSAVED_STATUS
        try:
            print_line(translate("error-stopping-now"))
            status = finish(self._stop())
        except Exception:
            traceback.print_exc()
        finally:
            # Engine.IO's background tasks and open sockets may linger.
            os._exit(status)

    def _enforce_deadline(self) -> None:
        self._begun.acquire()
        _os_sleep(REPEAT_S)
        is_interrupted = self._interrupted.acquire(timeout=DEADLINE_S - REPEAT_S)
        _start_os_thread(os.write, (2, self._stopped_early))
        _os_sleep(MESSAGE_S)
        os._exit(INTERRUPTED_STATUS if is_interrupted else UNSAVED_STATUS)


def print_line(line: str) -> None:
    """Print a line, ignoring errors: the terminal may be closed, and shutdown must still finish."""
    with suppress(OSError):
        print(line, flush=True)
