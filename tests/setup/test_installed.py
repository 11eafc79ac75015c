"""Synod works without a checkout when installed from a wheel built from the sdist, or with the README's command."""

import json
import os
import re
import shlex
import signal
import subprocess
import threading
import urllib.request
from pathlib import Path

import pytest
from filelock import FileLock

from app.environment.release import release
from app.runs.engine import core_version
from tests.nodes.rig import path_with_go
from tests.patience import PATIENCE_S, eventually
from tests.support.protocol_tutorial import write_tutorial_files
from tests.support.required import missing

ROOT = Path(__file__).parents[2]
UV = ROOT / ".ci" / "uv.sh"

pytestmark = pytest.mark.slow


def run(*command, **options):
    done = subprocess.run(
        list(map(str, command)),
        capture_output=True,
        text=True,
        **{"cwd": ROOT, "timeout": PATIENCE_S, **options},
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def write_pins(folder):
    """Pin the locked versions, so that a new release of a dependency cannot fail these tests."""
    pins = folder / "pins.txt"
    pins.write_text("\n".join(re.findall(r"^[\w.-]+==[^\\]+", (ROOT / "requirements.txt").read_text(), re.M)))
    return pins


def install_with_uv(environment, *arguments):
    run(UV, "venv", "--quiet", environment)
    run(UV, "pip", "install", "--quiet", "--python", environment / "bin/python", *arguments)


@pytest.fixture
def installed(common_directory):
    """Install the wheel into an empty virtual environment, once for all workers, and return its `bin` directory."""
    folder = common_directory / "installed"
    with FileLock(folder.with_suffix(".lock")):
        if not folder.exists():
            folder.mkdir()
            # This builds the sdist, and the wheel from the sdist, as installing the sdist would.
            run(UV, "build", "--quiet", "--out-dir", folder)
            install_with_uv(folder / "venv", "--constraints", write_pins(folder), *folder.glob("*.whl"))
    return folder / "venv/bin"


@pytest.fixture
def home(tmp_path):
    """Create an empty directory that serves as both the working directory and HOME."""
    folder = tmp_path / "home"
    folder.mkdir()
    return folder


def environment(home):
    inherited = {
        name: value for name, value in os.environ.items() if not name.startswith(("SYNOD_", "PYTHON", "XDG_"))
    }
    settings = {"PYTHONUNBUFFERED": "1"}
    return {**inherited, **settings, "HOME": str(home), "PATH": "/usr/bin:/bin"}


class Server:
    """The installed `synod` server on a free port."""

    def __init__(self, commands, home):
        self.process = subprocess.Popen(
            [commands / "synod", "--port", "0"],
            cwd=home,
            env=environment(home),
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        self.watchdog = threading.Timer(PATIENCE_S, self.process.kill)
        self.watchdog.start()
        first = self.process.stdout.readline()
        assert first.startswith("Synod: http://"), first + self.process.stdout.read()
        self.url = first.removeprefix("Synod: ").strip()

    def get(self, path):
        with urllib.request.urlopen(self.url + path, timeout=PATIENCE_S) as response:
            return response.read().decode()

    def entries(self, tag):
        return json.loads(self.get(f"/api/v1/runs/{self.run}/entries?type={tag}"))["entries"]

    @property
    def run(self):
        return json.loads(self.get("/api/v1/runs"))["default"]

    def stop(self):
        self.process.send_signal(signal.SIGINT)
        output = self.process.stdout.read()
        self.process.stdout.close()
        self.watchdog.cancel()
        assert self.process.wait() == 0
        return output


def test_installed_server_runs_a_job(installed, home):
    server = Server(installed, home)
    try:
        page = server.get("/")
        scripts = re.findall(r'<script[^>]* src="([^"]+)"', page)
        assert scripts
        assert all(server.get(script.removeprefix(".")) for script in scripts)
        assert "Getting started" in server.get("/manual/")
        assert "kubectl" in server.get("/manual/search.json")
        commands = {"cwd": home, "env": environment(home)}
        run(installed / "synod", "pace", "--speed", "20", "--server", server.url, **commands)
        eventually(lambda: server.entries("leader-elected"), "a leader is elected")
        run(installed / "synod", "submit", "2", "--server", server.url, **commands)
        eventually(lambda: '"Complete"' in json.dumps(server.entries("object-stored")), "the job is complete")
    finally:
        output = server.stop()
    assert "All runs are saved" in output
    (recorded,) = json.loads(run(installed / "synod", "runs", "--json", **commands))
    assert recorded["scenario"] == "explore"
    assert list(home.rglob("synod.sqlite"))


def test_readme_command_installs_with_the_latest_pipx_and_its_advice_leads_to_a_go_program(tmp_path, home):
    if (path := path_with_go()) is None:
        missing("needs Go 1.21 or newer")
    (command,) = re.findall(r"^pipx install .*", (ROOT / "README.md").read_text("utf-8"), re.M)
    assert command in (ROOT / "README.zh.md").read_text("utf-8")
    install_with_uv(tmp_path / "pipx", "pipx")
    # HOME stays, for the user's package index and caches.
    settings = {
        **environment(Path.home()),
        "PATH": os.pathsep.join([str(tmp_path / "pipx/bin"), str(tmp_path / "bin"), path]),
        "PIPX_HOME": str(tmp_path / "apps"),
        "PIPX_BIN_DIR": str(tmp_path / "bin"),
        "PIPX_MAN_DIR": str(tmp_path / "man"),
        "PIPX_DEFAULT_BACKEND": "pip",
        "PIP_CACHE_DIR": str(tmp_path / "cache"),
        "PIP_CONSTRAINT": str(write_pins(tmp_path)),
    }
    options = {"cwd": home, "env": settings}
    # pipx installs twice, first to learn the name. Given a commit, pip reuses the wheel instead of building it again.
    clone = f"{ROOT}@{run('git', 'rev-parse', 'HEAD').strip()}"
    run(*shlex.split(command.replace("/PATH/TO/CLONE", clone)), **options, timeout=3 * PATIENCE_S)
    server = Server(tmp_path / "bin", home)
    try:
        assert "<script" in server.get("/")
        assert "Getting started" in server.get("/manual/")
    finally:
        server.stop()
    test = shlex.split(run("synod", "init", "--language", "go", **options).splitlines()[-1])
    advice = subprocess.run(test, capture_output=True, text=True, **options).stderr
    run(*shlex.split(advice.partition("Add it with: ")[2]), **options)
    assert "Valid" in run(*test, "--program-timeout", PATIENCE_S, **options)


def test_package_contents(installed, home):
    """The package has one typed top-level module and the same simulation version as the checkout."""
    options = {"cwd": home, "env": environment(home)}
    packages = next((installed.parent / "lib").glob("python*/site-packages"))
    record = next(packages.glob("synod-*.dist-info/RECORD")).read_text()
    assert set(re.findall(r"^([^/,]+)", record, re.M)) == {"..", "synod", f"synod-{release()[0]}.dist-info"}
    assert (packages / "synod" / "py.typed").exists()
    assert (packages / "synod/static/manual/index.html").as_uri() in run(
        installed / "synod", "--help", **options
    )
    version = run(installed / "synod", "--version", **options)
    assert re.fullmatch(rf"synod {release()[0]} \([0-9a-f]{{10}}(-dirty)?\)\n", version)
    core = "from synod.app.runs.engine import core_version; print(core_version())"
    assert run(installed / "python", "-c", core, **options).strip() == core_version()


def test_user_app_module_is_not_shadowed(installed, home):
    """A script must be able to import its own `app.py`, which most Flask projects have."""
    (home / "app.py").write_text("name = 'mine'")
    (home / "script.py").write_text(
        "import app, synod\nrun = synod.Run('classroom', seed=1)\nrun.advance('1s')\nprint(app.name, run.now_s)"
    )
    assert run(installed / "python", "script.py", cwd=home, env=environment(home)) == "mine 1.0\n"


def test_protocol_plugin_runs(installed, home):
    write_tutorial_files(home)
    arguments = (
        "simulate two-phase.yaml --plugin two_phase.py --commands two-phase.jsonl --until-event outcome-saved"
    )
    run(installed / "synod", *arguments.split(), cwd=home, env=environment(home))


def test_starter_node_passes_a_search(installed, home):
    options = {"cwd": home, "env": environment(home)}
    run(installed / "synod", "init", "--language", "javascript", **options)
    assert "  synod test -w echo --bin ./node.py" in run(installed / "synod", "init", **options)
    search = ["-w", "echo", "--node-count", "1", "--time-limit", "2", "--seeds", "2", "--workers", "1"]
    output = run(installed / "synod", "test", *search, "--bin", installed / "python", "node.py", **options)
    assert "No anomalies in 2 seeds" in output


def test_package_has_current_recordings_and_writes_the_site(installed, home):
    options = {"cwd": home, "env": environment(home)}
    check = (
        "from synod.app.teaching.lessons.library import builtin_lessons\n"
        "from synod.app.teaching.recordings.lessons import prerecorded\n"
        "assert all(map(prerecorded, builtin_lessons()))"
    )
    run(installed / "python", "-c", check, **options)
    # The user's own registries and cache, in which the compiled modules equal those of the checkout.
    options["env"] |= {name: os.environ[name] for name in ("HOME", "XDG_CACHE_HOME") if name in os.environ}
    assert run(installed / "synod", "site", "public", **options).startswith("Wrote the simulator")
    assert (home / "public/synod-service-worker.js").is_file()
    assert (home / "public/manual/search.json").is_file()
    assets = re.findall(r"synod-assets/[\w.]+", (home / "public/index.html").read_text("utf-8"))
    assert assets
    assert all((home / "public" / asset).is_file() for asset in assets)
