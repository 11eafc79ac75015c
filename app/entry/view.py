"""The server process of `synod test --open` and `synod view`. Its only argument is a request as JSON."""

# ruff: noqa: I001
from app.entry import serve  # First, because it applies gevent's monkey patches.

import os
import sys
import threading
import time
from contextlib import suppress
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import msgspec

from app.cli.base import CliError, read_text
from app.cli.failures import FAILURE_STATUS, describe_failure, is_machine_failure
from app.cli.nodes import results
from app.cli.nodes.output import log_entry, print_report
from app.cli.simulate import read_commands
from app.environment.config import SettingsError, read_settings
from app.world.runner import SimulationFailedError
from app.nodes.harness.options import TestOptions
from app.nodes.harness.report import report
from app.history.database import DatabaseError
from app.history.run_file import FILE_BYTES_MAX
from app.i18n import translate
from app.i18n.language import language_from_environment, set_locale, use_locale
from app.server.common.offload import call_in_thread
from app.server.runs.program_test import LiveTest, replace_default_run
from app.server.files.run_file import open_file, save
from app.server.service import Synod
from app.vocabulary.errors import SynodError

DATABASE_FILE = "synod.db"
VIEWER_WAIT_S = 5.0


class ViewRequest(msgspec.Struct, tag="view"):
    file: str


class Request(msgspec.Struct, tag="test"):
    options: TestOptions
    seed: int
    commands: str | None
    folder: str
    log_flags: list[str]
    as_json: bool
    extra: dict[str, Any]


class ServedTest:
    """Prints the report when the test ends. The server then keeps running, so that the user can inspect the run."""

    def __init__(self, request: Request, language: str) -> None:
        self._request, self._language = request, language
        self.folder = request.folder
        self._finished = threading.Event()
        self._status = FAILURE_STATUS

    def start(self, synod: Synod) -> None:
        request = self._request
        script = None if request.commands is None else read_commands(request.commands)
        listeners = [partial(log_entry, request.log_flags)] if request.log_flags else []
        test = LiveTest(synod.runs, request.options, request.seed, script, listeners, self._finished.set)
        self._reporter = threading.Thread(target=self._report, args=(synod, test), daemon=True)
        self._reporter.start()

    def exit_status(self) -> int:
        self._reporter.join()
        return self._status

    def _play_when_watched(self, synod: Synod, run: str) -> None:
        """Start the test once the browser shows it, or else after a while, unless the user has changed its playback."""
        until_s = time.monotonic() + VIEWER_WAIT_S
        while not (synod.runs.hub.watched(run) or time.monotonic() > until_s or self._finished.wait(0.05)):
            pass
        with suppress(SynodError):
            if not self._finished.is_set() and synod.runs.meta(run)["pace_changes"] == 1:
                synod.runs.set_pace(run, True, None, None)

    def _report(self, synod: Synod, test: LiveTest) -> None:
        self._play_when_watched(synod, test.run)
        self._finished.wait()
        with use_locale(self._language):
            try:
                self._status = self._print_report(synod, test)
            except Exception as error:
                print(describe_failure(error), file=sys.stderr, flush=True)
            if synod.ready:
                print(translate("test-still-serving"), file=sys.stderr, flush=True)

    def _print_report(self, synod: Synod, test: LiveTest) -> int:
        """Save and print the report, and return the exit status. Raises SimulationFailedError."""
        request, folder = self._request, Path(self._request.folder)
        if (live := synod.runs.registry.live.get(test.run)) is not None and live.error:
            raise SimulationFailedError(live.error)
        result = call_in_thread(partial(report, request.options, request.seed, test.driver, test.observer))
        result |= request.extra
        failed = False
        try:
            call_in_thread(
                partial(
                    results.write_results,
                    folder,
                    request.options.nodes,
                    test.observer,
                    test.driver.coverage,
                    result,
                )
            )
            text = save(synod.runs.archive, synod.runs.stored(test.run))
            results.write_lines(folder / results.RUN_FILE, [text.rstrip()])
            result["output"] = str(folder)
        except (CliError, SynodError, OSError) as error:
            result["warnings"].append(str(error))
            failed = is_machine_failure(error)
        status = print_report(result, request.as_json)
        return FAILURE_STATUS if failed else status


class SavedTest:
    """Shows a run file. Its database is temporary."""

    def __init__(self, file: str) -> None:
        self._file, self._temporary = file, TemporaryDirectory(ignore_cleanup_errors=True)
        self.folder = self._temporary.name

    def start(self, synod: Synod) -> None:
        print(translate("test-opening", file=self._file), file=sys.stderr, flush=True)
        try:
            opened = open_file(synod.runs, synod.replays, read_text(self._file, FILE_BYTES_MAX))
        except BaseException:
            synod.stop()  # Before its database is deleted.
            raise
        synod.runs.call_in_loop(lambda: replace_default_run(synod.runs, opened["run"]))
        if not (opened["identical"] or opened["recorded"]):
            print(opened["sentence"], file=sys.stderr, flush=True)

    def exit_status(self) -> int:
        self._temporary.cleanup()
        return 0


def main(argument: str) -> int:
    """Serve until Ctrl-C. Return only if the server or the programs cannot start."""
    request, language = msgspec.json.decode(argument, type=Request | ViewRequest), "en"
    with suppress(ValueError):
        set_locale(language := language_from_environment(os.environ))
    guest = SavedTest(request.file) if isinstance(request, ViewRequest) else ServedTest(request, language)
    database = Path(guest.folder, DATABASE_FILE)
    os.environ |= {
        "SYNOD_DATABASE_URL": f"sqlite:///{database}",
        "SYNOD_SCALABILITY": "0",
        "SYNOD_CLASS_MODE": "0",
    }
    try:
        serve.serve(read_settings(), True, guest)
    except (SettingsError, serve.StartError, DatabaseError, SynodError, CliError) as error:
        print(error, file=sys.stderr)
        return FAILURE_STATUS if is_machine_failure(error) else CliError.exit_code
    except Exception as error:
        print(describe_failure(error), file=sys.stderr)
    return FAILURE_STATUS


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
