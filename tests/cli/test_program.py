"""The `synod` executable: dispatch, lazy imports and shell completion."""

import json
import os
import re
import subprocess
import sys

import pytest

from app import ROOT, create_app
from app.cli.tree import COMPLETION_VARIABLE
from app.entry.program import FLASK_COMMANDS, main
from app.environment.release import release
from tests.cli.serving import serving
from tests.support.required import missing, needs_unix
from tests.web.conftest import settings

HEAVY = {"flask", "sqlalchemy", "numpy", "pydantic", "msgspec", "fluent", "app.world", "app.orchestration"}
LIST_MODULES = """
import atexit, sys, synod
atexit.register(lambda: print(*sys.modules, file=sys.stderr))
sys.exit(synod.main())
"""


def run(capsys, *arguments):
    """Return the exit status, stdout and stderr."""
    try:
        status = main(arguments)
    except SystemExit as exit:
        status = exit.code
    output = capsys.readouterr()
    return status, output.out, output.err


def run_process(*arguments, cwd=ROOT):
    """Run `synod` in a new interpreter. Return its stdout and the modules that it imported."""
    environment = {**os.environ, "PYTHONPATH": str(ROOT)}
    command = [sys.executable, "-c", LIST_MODULES, *arguments]
    done = subprocess.run(command, cwd=cwd, env=environment, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    return done.stdout, set(done.stderr.splitlines()[-1].split())


@pytest.fixture
def url(tmp_path):
    with serving(create_app(settings(tmp_path))) as served:
        yield served


@pytest.mark.slow
@needs_unix("Windows passes arguments and terminal output as Unicode")
def test_arguments_file_names_and_the_terminal_follow_the_locale(tmp_path):
    if not os.path.exists("/usr/share/i18n/locales/zh_CN"):
        missing("needs the sources of glibc's locales")
    subprocess.run(["localedef", "-i", "zh_CN", "-f", "GBK", tmp_path / "zh_CN.GBK"], check=True)
    inherited = {
        name: value for name, value in os.environ.items() if not name.startswith(("LC_", "LANG", "PYTHON"))
    }

    def shown(encoding, **variables):
        """Type the name of a file in a terminal, and return the error, which quotes the name and the content."""
        name = bytes(tmp_path) + "/南京.yaml".encode(encoding)
        with open(name, "w", encoding="utf-8") as file:
            file.write("extends: 北京😀")
        screen, terminal = os.openpty()
        environment = inherited | {"LOCPATH": str(tmp_path), "LANG": "zh_CN.GBK", **variables}
        command = [sys.executable, "-m", "synod", "scenario", "show", name]
        assert subprocess.call(command, cwd=ROOT, env=environment, stderr=terminal) == 2
        with open(screen, "rb", buffering=0) as output, open(terminal, "wb"):
            return output.read(4096).decode(encoding)

    assert re.search(r"南京.*北京\\U0001f600", shown("gbk"))
    for variables in ({"PYTHONUTF8": "1"}, {"LC_ALL": "C"}):
        assert re.search("南京.*北京😀", shown("utf-8", **variables))


def test_version(capsys):
    version, commit = release()
    assert run(capsys, "--version") == (
        0,
        f"synod {version} ({commit})\n" if commit else f"synod {version}\n",
        "",
    )


@pytest.mark.parametrize("option", ["--help", "-h"])
def test_help_lists_server_options_and_commands(capsys, option):
    status, output, _ = run(capsys, option)
    assert status == 0
    for name in ("--port", "--database", "--open", "--version", "simulate", "node kill", "runs"):
        assert name in output


def test_runs_a_command(capsys):
    status, output, _ = run(capsys, "simulate", "single-decree", "--until", "1s")
    assert status == 0
    assert "digest" in output


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["--prot", "8000"], "synod: No such option '--prot'. Did you mean"),
        (["--port"], "synod: Option '--port' requires a value. See 'synod --help'.\n"),
        (["--port", "8000", "simulate"], "synod: --port is a server option"),
        (["simulate", "nowhere"], "'nowhere'"),
        (["simulat"], "No such command 'simulat'. Did you mean 'simulate'?"),
        (["kil", "s1"], "No such command 'kil'. Did you mean 'node kill'?"),
        (["netwrok-conditions"], "Did you mean 'fault network-conditions'?"),
        (["node", "drian"], "synod node: No such command 'drian'. Did you mean 'drain'?"),
        (["zzzzzz"], "synod: No such command 'zzzzzz'. See 'synod --help'.\n"),
    ],
)
def test_invalid_command_line_prints_one_line(capsys, arguments, message):
    status, _, errors = run(capsys, *arguments)
    assert (status, errors.count("\n")) == (2, 1)
    assert message in errors


def test_usage_errors_are_translated(capsys, monkeypatch):
    monkeypatch.setenv("SYNOD_LANG", "zh")
    assert run(capsys, "search", "--seeds", "{x}")[2] == (
        "synod search：'--seeds' 的值无效：'{x}' 不是有效的数字。请参阅 'synod search --help'。\n"
    )


@pytest.mark.parametrize(("name", "value"), [("SYNOD_RUNS_MAX", "many"), ("SYNOD_PLUGINS", "missing.py")])
def test_local_commands_read_the_settings(capsys, monkeypatch, name, value):
    monkeypatch.setenv(name, value)
    status, _, errors = run(capsys, "simulate", "classroom")
    assert (status, errors.startswith(name)) == (2, True)


@pytest.mark.slow
@pytest.mark.parametrize("name", FLASK_COMMANDS)
def test_flask_commands_still_work(name):
    output, _ = run_process(name, "--help")
    assert output.startswith(f"Usage: synod {name} ")
    assert ("development server" in output) == (name == "run")


@pytest.mark.parametrize("language", ["en", "zh"])
def test_help_imports_nothing_heavy(monkeypatch, language):
    monkeypatch.setenv("SYNOD_LANG", language)
    assert run_process("--help")[1] & (HEAVY | {"urllib3"}) == set()


@pytest.mark.slow
def test_kill_imports_nothing_heavy(url):
    output, modules = run_process("node", "kill", "s1", "--server", url)
    assert list(json.loads(output)) == ["at_us", "seq"]
    assert modules & HEAVY == set()


@pytest.mark.slow
def test_commands_read_dotenv(url, tmp_path):
    (tmp_path / ".env").write_text(f"SYNOD_SERVER={url}\n")
    assert json.loads(run_process("runs", "show", cwd=tmp_path)[0])["scenario"] == "classroom"


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("synod k", ["kv", "kubeconfig"]),
        ("synod node un", ["uncordon", "untaint"]),
        ("synod --po", ["--port"]),
        ("synod search --li", ["--list-bugs"]),
        ("synod fault isolate s1 --direction ", ["inbound", "outbound", "both"]),
    ],
)
def test_completion_offers_current_names_only(capsys, monkeypatch, line, expected):
    monkeypatch.setenv(COMPLETION_VARIABLE, "bash_complete")
    monkeypatch.setenv("COMP_WORDS", line)
    monkeypatch.setenv("COMP_CWORD", str(line.count(" ")))
    status, output, _ = run(capsys)
    assert (status, output.split()) == (0, [f"plain,{word}" for word in expected])


@pytest.mark.parametrize("shell", ["bash", "zsh", "fish"])
def test_completion_script(capsys, shell):
    status, output, _ = run(capsys, "completion", shell)
    assert (status, f"{COMPLETION_VARIABLE}={shell}_complete" in output) == (0, True)


@pytest.mark.slow
def test_listing_runs_does_not_import_the_simulation(tmp_path):
    stored = settings(tmp_path)
    with serving(create_app(stored)):
        pass
    output, modules = run_process("runs", "list", "--database", stored.database)
    assert "entries" in output
    assert not modules & {"app.world", "app.orchestration", "flask"}
