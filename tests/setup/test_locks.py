"""Setup installs exactly the locked versions, regardless of later releases."""

import base64
import hashlib
import os
import re
import runpy
import shutil
import subprocess
import sysconfig
import tomllib
import zipfile
from pathlib import Path

import pytest

from app.site.downloads import read_lock

ROOT = Path(__file__).parents[2]
LOCKS = sorted(
    folder + path.name for folder in ("", ".ci/") for path in (ROOT / folder).glob("requirements*.txt")
)


@pytest.fixture
def environment(tmp_path):
    """Create an empty virtual environment."""
    run(".ci/uv.sh", "venv", "--quiet", tmp_path / "venv")
    return tmp_path / "venv"


def run(*command, **variables):
    done = subprocess.run(
        list(map(str, command)), cwd=ROOT, env={**os.environ, **variables}, capture_output=True, text=True
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def installed(environment):
    return set(run(".ci/uv.sh", "pip", "freeze", "--quiet", "--python", environment / "bin/python").split())


@pytest.mark.parametrize("lock", LOCKS)
def test_every_locked_package_has_version_and_hashes(lock):
    text = (ROOT / lock).read_text()
    packages = re.findall(r"^\S.*", re.sub(r"^#.*$|\\\n", "", text, flags=re.M), re.M)
    assert packages
    for package in packages:
        assert re.match(r"[\w.-]+==[\w.]+ ", package), package
        assert "--hash=sha256:" in package, package


def test_uv_run_gets_the_versions_of_the_lock_files(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(ROOT)
    settings = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["tool"]["uv"]
    pins = runpy.run_path(".ci/lock.py")["project_pins"]()
    assert settings["constraint-dependencies"] == pins, "Run `make lock`."


def test_environment_has_the_synod_command(tmp_path: Path) -> None:
    command = shutil.which("synod", path=sysconfig.get_path("scripts"))
    assert command, "make and `uv run` must install it"
    assert subprocess.check_output([command, "--version"], cwd=tmp_path).startswith(b"synod ")


def test_browser_gets_the_same_versions_as_the_server():
    lock, project = read_lock(), tomllib.loads((ROOT / "pyproject.toml").read_text())
    for pins, file in ((lock.wheels, "requirements.txt"), (lock.node, ".ci/requirements-node.txt")):
        locked = set(re.findall(r"^([\w.-]+)==([\w.]+)", text := (ROOT / file).read_text(), re.M))
        assert {(pin.name, pin.version) for pin in pins} <= locked
        assert all(f"--hash={pin.checksum}" in text for pin in pins)
    assert set(project["dependency-groups"]["browser"]) <= {pin.name for pin in lock.wheels}
    assert lock.pyodide.version == project["tool"]["synod"]["pyodide"]["version"]


@pytest.mark.slow
@pytest.mark.parametrize("lock", LOCKS)
def test_lock_is_complete_and_nothing_else_is_installed(lock, environment):
    """install.sh ends by checking that no dependency is missing."""
    run(".ci/install.sh", environment, lock)
    named = set(re.findall(r"^([\w.-]+==[\w.]+)", (ROOT / lock).read_text(), re.M))
    assert installed(environment)
    assert installed(environment) <= named


@pytest.mark.slow
def test_newer_release_is_not_installed(tmp_path, environment):
    """`plugin` requires `covered[toml]`, and the index has a newer `covered` than the lock."""
    index = tmp_path / "index"
    lock = tmp_path / "lock.txt"
    wheels = [
        wheel(index, "plugin", "1.0", "covered[toml]>=1"),
        wheel(index, "covered", "1.0", 'tomlish>=1; extra == "toml"'),
        wheel(index, "tomlish", "1.0"),
    ]
    for name in ("plugin", "covered", "tomlish"):
        wheel(index, name, "2.0")
    lock.write_text(
        "".join(f"{path.parent.name}==1.0 --hash=sha256:{digest(path).hex()}\n" for path in wheels)
    )

    run(".ci/install.sh", environment, lock, UV_DEFAULT_INDEX=index.as_uri())

    assert installed(environment) == {"plugin==1.0", "covered==1.0", "tomlish==1.0"}


@pytest.mark.slow
def test_incomplete_lock_is_reported(tmp_path, environment):
    index = tmp_path / "index"
    path = wheel(index, "plugin", "1.0", "covered>=1")
    lock = tmp_path / "lock.txt"
    lock.write_text(f"plugin==1.0 --hash=sha256:{digest(path).hex()}\n")
    done = subprocess.run(
        [".ci/install.sh", environment, lock],
        cwd=ROOT,
        env={**os.environ, "UV_DEFAULT_INDEX": index.as_uri()},
        capture_output=True,
        text=True,
    )
    assert done.returncode == 1
    assert "does not list all dependencies of its packages" in done.stderr
    assert "covered" in done.stderr


def digest(path):
    return hashlib.sha256(path.read_bytes()).digest()


def wheel(index, name, version, *requirements):
    """Add an empty package to a directory-based index and return the wheel's path."""
    folder = index / name
    folder.mkdir(parents=True, exist_ok=True)
    path = folder / f"{name}-{version}-py3-none-any.whl"
    info = f"{name}-{version}.dist-info"
    needs = "".join(f"Requires-Dist: {requirement}\n" for requirement in requirements)
    files = {
        f"{name}.py": "",
        f"{info}/METADATA": f"Metadata-Version: 2.1\nName: {name}\nVersion: {version}\nProvides-Extra: toml\n{needs}",
        f"{info}/WHEEL": "Wheel-Version: 1.0\nGenerator: a test\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
    }
    record = "".join(
        f"{file},sha256={base64.urlsafe_b64encode(hashlib.sha256(text.encode()).digest()).decode().rstrip('=')},{len(text)}\n"
        for file, text in files.items()
    )
    with zipfile.ZipFile(path, "w") as archive:
        for file, text in {**files, f"{info}/RECORD": f"{record}{info}/RECORD,,\n"}.items():
            archive.writestr(file, text)
    links = "".join(f'<a href="{file.name}">{file.name}</a>' for file in sorted(folder.glob("*.whl")))
    (folder / "index.html").write_text(links)
    return path
