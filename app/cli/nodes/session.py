"""Carries out `synod test`: an optional search, and then one test here or in a server."""

from __future__ import annotations

import json
import os
from functools import partial
from pathlib import Path
from typing import Any, NoReturn

from msgspec.structs import replace

from app.checking.verdict import UNKNOWN
from app.cli.base import CliError
from app.cli.failures import is_machine_failure
from app.cli.nodes import results, seeds
from app.cli.nodes.options import command_line, read_options
from app.cli.nodes.output import LOG_FLAGS, describe_difference, log_entry, print_report
from app.cli.nodes.view import become_server
from app.cli.output import warn
from app.cli.simulate import read_commands
from app.experiments.node_search import NONDETERMINISTIC, SLOW_FAILURES
from app.experiments.search.finding import describe_steps_with_groups, describe_verdict, plain_steps
from app.history.run_file import RunNotSavedError
from app.i18n import format_rejection, translate
from app.nodes.harness.local import LocalRun
from app.nodes.harness.options import for_seed
from app.nodes.harness.report import ERROR, report
from app.nodes.harness.wasm.advice import with_advice
from app.nodes.harness.wasm.build import prepare
from app.world.runner import Timed

Plain = dict[str, Any]


class Session:
    """One invocation of the command. A search replaces the seed and the script by those of its failure.

    extra: what a search adds to the report.
    """

    def __init__(self, params: Plain) -> None:
        self._params = params
        self._variants = read_options(params)
        self._select(params["seed"])
        self.script: list[Timed] | None = None
        self._script_path: str | None = params["commands"]
        self._log_flags = [flag for flag in LOG_FLAGS if params[flag]]
        self._extra: Plain = {}
        self._folder: Path | None = None

    def _select(self, seed: int) -> None:
        self.seed, self.options = seed, for_seed(self._variants, seed)

    def run(self) -> int:
        """Print the report and return the exit status. Raises CliError and StartError."""
        if self._script_path is not None:
            self.script = read_commands(self._script_path)
        program = prepare(self.options.program, lambda: warn(translate("test-compiling")))
        self._variants = [replace(options, program=program) for options in self._variants]
        self._select(self.seed)
        if self._params["seeds"] and (passed := self._search()) is not None:
            return print_report(passed, self._params["as_json"])
        if self._params["open_page"]:
            self._serve()
        return print_report(self._test(), self._params["as_json"])

    def folder(self) -> Path:
        self._folder = self._folder or results.create_folder(
            self._params["output"], self.options.settings.workload
        )
        return self._folder

    def _search(self) -> Plain | None:
        """Return the report if all seeds are valid. Otherwise select the seed to show."""
        self._select(self._params["first_seed"])
        options = self.options
        if not seeds.starts_correctly(options, self.seed):
            return None
        campaign = seeds.search(self._variants, self.seed, self._params["seeds"], self._params["workers"])
        search = self._extra["search"] = seeds.summary(campaign)
        if not campaign.findings and not search["unknown_seeds"]:
            return self._passed(search)
        if not campaign.findings:
            self._select(search["unknown_seeds"][0])
            return None
        finding = campaign.findings[0]
        self._select(finding.seed)
        if finding.verdict.status == UNKNOWN:
            search["stuck_seed"] = finding.seed
            return None
        options, search["failure"] = self.options, describe_verdict(finding.verdict)
        if (shortest := seeds.shrink(options, finding)) is not None:
            self.options, self.script = (
                replace(options, time_limit_us=shortest.until_us),
                list(shortest.steps),
            )
            search["steps"], self._extra["steps"] = (
                len(finding.steps),
                describe_steps_with_groups(shortest.steps),
            )
            self._script_path = str(self.folder() / results.SCHEDULE_FILE)
            results.write_lines(Path(self._script_path), map(json.dumps, plain_steps(shortest.steps)))
        return None

    def _passed(self, search: Plain) -> Plain:
        """Report a valid search, with the rules of its first seed, or of the first with an unconfirmed commit."""
        reason = translate("test-seeds-valid", count=search["seeds"], number=f"{search['seeds']:,}")
        if unconfirmed := search["unconfirmed_seeds"]:
            self._select(unconfirmed[0])
            reason = translate(
                "test-seeds-unconfirmed", reason=reason, count=len(unconfirmed), seed=str(self.seed)
            )
        options = self.options
        run = LocalRun(options, self.seed).finish()
        shown = report(options, self.seed, run.driver, run.observer)
        passed = {"verdict": "valid", "code": "seeds-valid", "reason": with_advice(reason, "valid", options)}
        passed |= {name: shown[name] for name in ("raft", "warnings") if name in shown}
        return passed | {"workload": options.settings.workload, "deterministic": True, "search": search}

    def _reproduce(self) -> str:
        if self._script_path == self._params["commands"]:
            return command_line(seed=self.seed)
        limit_s = self.options.time_limit_us / 1_000_000
        return command_line(seed=self.seed, commands=self._script_path, time_limit=limit_s)

    def _test(self) -> Plain:
        run = LocalRun(self.options, self.seed, self.script)
        if self._log_flags:
            run.listeners.append(partial(log_entry, self._log_flags))
        if self._params["output"]:
            self.folder()  # Fail before the test, not after it.
        result = report(self.options, self.seed, run.finish().driver, run.observer) | self._extra
        if run.driver.deterministic:
            self._check_determinism(run, result)
        for step, refused in run.driver.rejected:
            result["warnings"].append(f"{step.where}: {format_rejection(refused.code, refused.fields)}")
        try:
            self._save(run, result)
        except (CliError, RunNotSavedError) as error:
            result["warnings"].append(str(error))
            if is_machine_failure(error):
                print_report(result, self._params["as_json"])
                raise
        return result

    def _check_determinism(self, run: LocalRun, result: Plain) -> None:
        """Run the test again. An anomaly is real even if the seed does not reproduce it, but a pass proves less."""
        difference = None if result["code"] in SLOW_FAILURES else run.first_difference()
        search = self._extra.get("search", {})
        if difference is not None:
            result |= {"difference": describe_difference(difference), "deterministic": False}
        elif result["verdict"] != "valid":
            result["reproduce"] = self._reproduce()
        if result["verdict"] in ("valid", "unknown") and (difference is not None or "failure" in search):
            reason = describe_verdict(NONDETERMINISTIC)
            if difference is None:
                reason = translate("test-not-repeated", seed=str(self.seed), failure=search["failure"])
            result |= {"verdict": ERROR, "code": NONDETERMINISTIC.code, "reason": reason}
        elif "stuck_seed" in search:
            result["reason"] = translate("test-seeds-stuck", reason=result["reason"], seed=str(self.seed))
        elif result["verdict"] == "unknown" and search:
            counts = {"count": len(search["unknown_seeds"]), "seeds": search["seeds"], "seed": str(self.seed)}
            result["reason"] = translate("test-seeds-unknown", reason=result["reason"], **counts)

    def _save(self, run: LocalRun, result: Plain) -> None:
        folder = self.folder()
        result["output"] = str(folder)
        results.write_results(folder, self.options.nodes, run.observer, run.driver.coverage, result)
        results.write_lines(folder / results.RUN_FILE, [results.run_file_text(run).rstrip()])
        result["run_file"] = str(folder / results.RUN_FILE)

    def _serve(self) -> NoReturn:
        """Run the test in a server."""
        if "steps" in self._extra:
            warn(f"{translate('test-reproduce')}\n  {self._reproduce()}")
        request = {
            "type": "test",
            "options": self.options,
            "seed": self.seed,
            "commands": self._script_path and os.path.abspath(self._script_path),
            "folder": str(self.folder().absolute()),
            "log_flags": self._log_flags,
            "as_json": self._params["as_json"],
            "extra": self._extra,
        }
        become_server(request)
