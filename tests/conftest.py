"""Fixtures shared by all tests."""

from __future__ import annotations

import gc
import os
import socket
from collections import Counter
from collections.abc import Iterable, Iterator
from functools import cache
from pathlib import Path

import flask_openapi3.utils
import pytest
from flask import request_started
from hypothesis import HealthCheck, settings
from hypothesis.internal.conjecture import providers

from app.environment.port_file import record_port
from app.i18n.language import ENGLISH, use_locale
from app.orchestration.scheduler.plugins import PLUGINS
from app.scenarios.plugin_files import VARIABLE as PLUGINS_VARIABLE
from app.world.plugin_protocols import unregister_all
from tests.api_schema import VIOLATION, ResponseChecker
from tests.durations import long_modules, module_of

pytest.register_assert_rewrite("tests.support")

from tests.postgres.rig import postgres_server, postgres_url  # noqa: E402
from tests.support.required import NODE_PROGRAMS, missing, require_unix  # noqa: E402

__all__ = ["postgres_server", "postgres_url"]

ROOT = Path(__file__).parent.parent
SLOW_FIXTURES = {"shared_dir", "built_manual", "built_page", "go"}
UNIX_MODULES = {
    "tests/nodes/test_command.py": NODE_PROGRAMS,
    "tests/nodes/test_wasm.py": NODE_PROGRAMS,
    "tests/search/test_worker.py": "it sends signals",
    "tests/soak/test_soak.py": "it sends signals and sets resource limits",
}
"""The test modules that Windows cannot import, and why."""
CASES = pytest.StashKey[Counter[str]]()

# The user's own settings, such as a database or a token, must not reach the tests.
for setting in [name for name in os.environ if name.startswith(("SYNOD_", "FLASK_"))]:
    del os.environ[setting]

# Use the same examples on every run, because flaky tests teach people to ignore failures.
settings.register_profile(
    "synod", deadline=None, derandomize=True, suppress_health_check=[HealthCheck.too_slow]
)
settings.load_profile("synod")
# Hypothesis also draws constants from the imported modules, and which those are depends on the tests that ran before.
assert hasattr(providers, "_get_local_constants")
providers._get_local_constants = lambda: providers._local_constants


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--rewrite", action="store_true", help="regenerate golden outputs and generated tables")
    parser.addoption("--shots", action="store_true", help="save the screenshots of browser tests")


def pytest_configure(config: pytest.Config) -> None:
    """Without `-m`, select the quick tests, or all that CI runs of the folders and files that are named."""
    if config.option.markexpr or any("[" in argument for argument in config.args):
        return
    is_whole_suite = {Path(argument).resolve() for argument in config.args} <= {ROOT, ROOT / "tests"}
    config.option.markexpr = "not wide and not slow" if is_whole_suite else "not wide"


class UnixModule(pytest.Module):
    """A module that is skipped on Windows before it is imported."""

    def collect(self) -> Iterable[pytest.Item | pytest.Collector]:
        require_unix(UNIX_MODULES[self.nodeid])
        return super().collect()


def pytest_pycollect_makemodule(module_path: Path, parent: pytest.Collector) -> pytest.Module | None:
    needs_unix = any(module_path == ROOT / name for name in UNIX_MODULES)
    return UnixModule.from_parent(parent, path=module_path) if needs_unix else None


def pytest_itemcollected(item: pytest.Item) -> None:
    """Mark as slow the tests that need more than a plain clone has, and all cases of a `sweep` but the first."""
    fixtures = set(getattr(item, "fixturenames", ()))
    if item.nodeid.startswith("tests/browser/"):
        item.add_marker("browser")
    if "postgres_server" in fixtures:
        item.add_marker("postgres")
    markers = {marker.name for marker in item.iter_markers()}
    if markers & {"browser", "postgres"} or fixtures & SLOW_FIXTURES:
        item.add_marker("slow")
    cases = item.config.stash.setdefault(CASES, Counter())
    function = item.nodeid.partition("[")[0]
    if "sweep" in markers and cases[function]:
        item.add_marker("slow")
    cases[function] += 1


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Start the longest modules first. At the end, one of them would leave the other workers idle.

    Browser tests come after all others, because Playwright's event loop occupies its thread until the session ends.
    """
    seconds = long_modules()
    items.sort(
        key=lambda item: (item.nodeid.startswith("tests/browser/"), -seconds.get(module_of(item.nodeid), 0))
    )


def pytest_sessionstart() -> None:
    """Collect garbage less often, to speed up the run."""
    gc.set_threshold(50_000, 20, 50)


def pytest_collection_finish() -> None:
    """Exempt the collected tests from garbage collection."""
    gc.collect()
    gc.freeze()


@pytest.fixture(scope="session", autouse=True)
def state_folder(tmp_path_factory: pytest.TempPathFactory, closed_address: str) -> None:
    """Keep test servers' keys out of the user's state directory, and commands in English and off the user's server."""
    os.environ["SYNOD_LANG"] = "en"
    os.environ["XDG_STATE_HOME"] = str(tmp_path_factory.mktemp("state"))
    record_port(int(closed_address.partition(":")[2]))


@pytest.fixture(scope="session", autouse=True)
def other_hash_seed() -> None:
    """Give servers and workers another hash seed than the stage's, so that a result that depends on it differs."""
    if os.environ.get("PYTHONHASHSEED", "").isdecimal():
        os.environ["PYTHONHASHSEED"] = str(int(os.environ["PYTHONHASHSEED"]) + 1)


@pytest.fixture(scope="session", autouse=True)
def strict_messages() -> None:
    """Make Synod's own warnings errors in servers and commands too, as `filterwarnings` does in this process."""
    os.environ["PYTHONWARNINGS"] = "error:Missing message argument,error:The report has stopped"


@pytest.fixture(scope="session", autouse=True)
def cached_openapi_schemas() -> None:
    """Generate each model's JSON Schema once. It is half of the cost of `create_app`, which hundreds of tests call."""
    flask_openapi3.utils.get_model_schema = cache(flask_openapi3.utils.get_model_schema)


@pytest.fixture(scope="session", autouse=True)
def schema_violations() -> Iterator[set[str]]:
    """Observe the Kubernetes API of every server in this process, including the requests that fixtures send."""
    found: set[str] = set()
    with request_started.connected_to(ResponseChecker(found.add)):
        yield found


@pytest.fixture(autouse=True)
def responses_match_kubernetes_schema(schema_violations: set[str]) -> Iterator[None]:
    """Fail a test during which the Kubernetes API returned an object that contradicts the schema."""
    yield
    found = sorted(schema_violations)
    schema_violations.clear()
    if found:
        pytest.fail("\n".join([VIOLATION, *found]))


@pytest.fixture(autouse=True)
def restore_locale() -> Iterator[None]:
    """Restore the locale after each test, because a test client's request changes it."""
    with use_locale(ENGLISH):
        yield


@pytest.fixture(autouse=True)
def restore_plugins() -> Iterator[None]:
    """Unregister the plugins that a test loaded. `--plugin` changes the registry and the environment."""
    plugins, variable = dict(PLUGINS), os.environ.get(PLUGINS_VARIABLE)
    yield
    unregister_all()
    PLUGINS.clear()
    PLUGINS.update(plugins)
    if variable is None:
        os.environ.pop(PLUGINS_VARIABLE, None)
    else:
        os.environ[PLUGINS_VARIABLE] = variable


@pytest.fixture(scope="session")
def common_directory(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a temporary directory that all xdist workers share. Each has its own directory below it."""
    base = tmp_path_factory.getbasetemp()
    return base.parent if "PYTEST_XDIST_WORKER" in os.environ else base


@pytest.fixture(scope="session")
def closed_address() -> Iterator[str]:
    """Yield a local HOST:PORT with no listener. The port stays bound so that no other process can take it."""
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        yield f"127.0.0.1:{reserved.getsockname()[1]}"


@pytest.fixture(scope="session")
def built_page() -> None:
    """Require the front end, which `make test-slow` builds first."""
    if not (ROOT / "static/dist/alone/page.js").exists():
        missing("needs `make build`")


@pytest.fixture(scope="session")
def shared_dir() -> Path:
    """Return the `shared` directory next to the checkout, which holds conformance cases and the production trace.

    If it is missing, the test is skipped locally and fails in CI.
    """
    folder = ROOT.parent / "shared"
    if not folder.is_dir():
        missing("needs the folder `shared` next to the checkout")
    return folder
