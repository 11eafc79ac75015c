"""The command `synod view`, which shows a saved test in the dashboard."""

from __future__ import annotations

import os
import sys
from typing import Any, NoReturn

import click
import msgspec

from app.cli.base import CliError, command
from app.environment.release import ROOT
from app.i18n import translate

SERVER_MODULE = __name__.partition(".cli.")[0] + ".entry.view"


@command("view")
@click.argument("result", required=False, metavar="[RESULT]")
def view(result: str | None) -> None:
    """Serve a saved run until Ctrl-C."""
    from app.cli.nodes.results import find_run_file

    if sys.platform == "win32":
        raise CliError(translate("error-program-windows"))
    become_server({"type": "view", "file": str(find_run_file(result).absolute())})


def become_server(request: dict[str, Any]) -> NoReturn:
    """Replace this process by a server, because gevent must patch the standard library before it is imported."""
    sys.stdout.flush()
    os.chdir(ROOT)
    os.execv(sys.executable, [sys.executable, "-m", SERVER_MODULE, msgspec.json.encode(request).decode()])
