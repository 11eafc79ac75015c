"""Invalid input causes one line on stderr that names it, exit status 2, no output on stdout and no traceback."""

from __future__ import annotations

import os
import shlex
import socket
import threading
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest
from click.testing import Result

from app import create_app
from tests.web.conftest import settings

CLOSED_ADDRESS = "http://nobody"
"""A placeholder for a local address that has no listener."""
BAD_PATHS = ("missing", "folder", "binary", "a-file/inside", "circle", "secret", "", "nul\0name", "☃")


@pytest.fixture(scope="module")
def cli(tmp_path_factory: pytest.TempPathFactory, closed_address: str) -> Iterator[Any]:
    """Yield a function that runs a command: `cli("simulate", "classroom")`."""
    app = create_app(settings(tmp_path_factory.mktemp("cli")))
    yield lambda *arguments: app.test_cli_runner().invoke(
        args=[
            f"http://{closed_address}" if argument == CLOSED_ADDRESS else argument for argument in arguments
        ]
    )
    app.extensions["synod"].stop()


@pytest.fixture
def bad_files(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    (tmp_path / "folder").mkdir()
    (tmp_path / "binary").write_bytes(b"\x89PNG\x00\xff")
    (tmp_path / "a-file").write_text("{}")
    (tmp_path / "circle").symlink_to("circle")
    (tmp_path / "secret").touch(mode=0o000)
    for name, text in {"list": "[]", "number": '{"a": {"linearizable": 1}}', "deep": "[" * 100_000}.items():
        (tmp_path / f"suite-{name}").mkdir()
        (tmp_path / f"suite-{name}" / "verdicts.json").write_text(text)
    monkeypatch.chdir(tmp_path)
    return tmp_path


def assert_one_line_error(result: Result, message: str, status: int = 2) -> None:
    assert result.exception is None or isinstance(result.exception, SystemExit), result.exception
    assert (result.exit_code, result.stdout) == (status, "")
    assert len(result.stderr.strip().splitlines()) == 1, result.stderr
    assert message in result.stderr
    assert result.stderr.rstrip().endswith(".")


@pytest.mark.parametrize(
    "line", ["kv put w1 city {} --run a", "runs show --run {}", "runs log --run a --search {}"]
)
def test_undecodable_argument_is_not_blamed_on_the_server(cli: Any, line: str) -> None:
    arguments = line.format("南京".encode("gbk").decode("ascii", "surrogateescape")).split()
    assert_one_line_error(cli(*arguments, "--server", CLOSED_ADDRESS), "An argument is not valid")


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("simulate", "SCENARIO"),
        ("simulate nope", "classroom, datacenter"),
        ("simulate no.yaml", "no.yaml"),
        ("simulate classroom --seed x", "'x'"),
        ("simulate classroom --until soon", "soon"),
        ("simulate classroom --until 100000h", "30 days"),
        ("simulate classroom --frobnicate", "--frobnicate"),
        ("simulate classroom twice", "twice"),
        ("runs verify", "RUN"),
        ("node kill", "NODE"),
        ("pod explain", "Missing argument"),
        ("pod explain p --scenario none", "Scenario 'none' not found."),
        ("kv rate fast", "fast"),
        ("fault partition", "GROUPS"),
        (f"runs playback --speed 1000 --server {CLOSED_ADDRESS}", "1000"),
    ],
)
def test_invalid_or_missing_argument(cli: Any, line: str, message: str) -> None:
    assert_one_line_error(cli(*line.split()), message)


PATH_COMMANDS = (
    "simulate {}",
    "simulate classroom --commands {}",
    "simulate classroom --trace {0} {0}",
    "check {} --model register",
    "check-suite {}",
    "search --scenario {} --seed 1",
    "search --resume --scenario {}",
    "search-all --scenario {} --bug never-steps-down --dry-run",
    f"apply {{}} --server {CLOSED_ADDRESS}",
    f"runs replay-trace {{0}} {{0}} --server {CLOSED_ADDRESS}",
    f"runs new {{}}.yaml --server {CLOSED_ADDRESS}",
    "runs verify {}",
    "runs diff {0} {0}",
    "conformance {}",
    "pod explain p --scenario {}",
    "pod explain p --scenario classroom --commands {}",
    "pod explain p --scenario classroom --profile {}",
    "compare --profile default --profile {}",
    "compare --profile default --profile binpack --scenario {}",
    "compare --profile default --profile binpack --workload {}",
)


@pytest.mark.sweep
@pytest.mark.parametrize("path", BAD_PATHS, ids=repr)
@pytest.mark.parametrize("command", PATH_COMMANDS)
def test_unreadable_path(cli: Any, bad_files: Path, command: str, path: str) -> None:
    if path == "secret" and os.access(bad_files / "secret", os.R_OK):
        path = "missing"  # Root can read every file.
    result = cli(*[part.replace("\1", path) for part in shlex.split(command.format("\1"))])
    assert_one_line_error(result, "" if "\0" in path else path)


NUMBER_COMMANDS = (
    "simulate classroom --seed {}",
    "simulate classroom --until {}",
    "simulate classroom --limit {}",
    "simulate classroom --gap-max {}",
    "simulate classroom --compress {}",
    "check a-file --budget {}",
    "check-suite folder --budget {}",
    "search --seeds {}",
    "search --first-seed {}",
    "search --seed {}",
    "search --workers {}",
    "search-all --workers {}",
    "search-all --seeds {}",
    f"runs new classroom --seed {{}} --server {CLOSED_ADDRESS}",
    f"runs replay-trace a-file a-file --limit {{}} --server {CLOSED_ADDRESS}",
    f"runs playback --speed {{}} --server {CLOSED_ADDRESS}",
    f"runs log --limit {{}} --server {CLOSED_ADDRESS}",
    f"runs log --from-seq {{}} --server {CLOSED_ADDRESS}",
    f"pod explain p --seq {{}} --server {CLOSED_ADDRESS}",
    "pod explain p --attempt {}",
    "pod explain p --until {} --scenario classroom",
    "pod explain p --seed {} --scenario classroom",
    "compare --until {} --profile default --profile binpack",
    "compare --seed {} --profile default --profile binpack",
)


@pytest.mark.sweep
@pytest.mark.parametrize(
    "value", ["-1", "nan", "-inf", "", "0x10", "many", "9" * 400, "☃"], ids=lambda text: text[:8]
)
@pytest.mark.parametrize("command", NUMBER_COMMANDS)
def test_invalid_number(cli: Any, bad_files: Path, command: str, value: str) -> None:
    words = [part.replace("\1", value) for part in shlex.split(command.format("\1"))]
    result = cli(*words)
    assert_one_line_error(
        result, next(word for word in words if word.startswith("--")).removesuffix(f"={value}")
    )


@pytest.mark.parametrize(
    "url",
    [
        "",
        "nonsense",
        "ftp://x",
        "http://",
        "http://[",
        "http://127.0.0.1:x",
        "http://127.0.0.1:99999",
        "http://a b",
        "http://a\n",
    ],
    ids=repr,
)
def test_invalid_server_url(cli: Any, url: str) -> None:
    assert_one_line_error(cli("node", "kill", "s1", "--server", url), "is not a valid URL")


@pytest.mark.parametrize("token", ["☃", "a\nb", "\x7f"], ids=repr)
def test_invalid_token(cli: Any, token: str) -> None:
    assert_one_line_error(cli("node", "kill", "s1", "--server", CLOSED_ADDRESS, "--token", token), "--token")


@pytest.fixture
def other_server() -> Iterator[Any]:
    """Yield a function that sets the raw response of a mock server and returns its URL."""
    listener = socket.create_server(("127.0.0.1", 0))
    responses: list[bytes] = []

    def serve() -> None:
        while True:
            try:
                connection, _ = listener.accept()
            except OSError:
                return
            with connection:
                connection.recv(65_536)
                connection.sendall(responses[0])

    thread = threading.Thread(target=serve, daemon=True)
    thread.start()

    def respond_with(response: bytes) -> str:
        responses.append(response)
        return f"http://127.0.0.1:{listener.getsockname()[1]}"

    yield respond_with
    with suppress(OSError):  # Only Linux needs this to end `accept`, and other systems reject it.
        listener.shutdown(socket.SHUT_RDWR)
    listener.close()
    thread.join(10)


def http(status: str, body: bytes) -> bytes:
    return b"HTTP/1.1 %s\r\nContent-Length: %d\r\nConnection: close\r\n\r\n%s" % (
        status.encode(),
        len(body),
        body,
    )


@pytest.mark.parametrize(
    ("response", "message"),
    [
        pytest.param(b"", "Cannot reach a Synod server at", id="nothing"),
        pytest.param(b"SSH-2.0-OpenSSH_9.9\r\n", "Cannot reach a Synod server at", id="another protocol"),
        pytest.param(http("200 OK", b"<html>"), "Cannot reach a Synod server at", id="a page"),
        pytest.param(http("200 OK", b"\xff\xfe"), "Cannot reach a Synod server at", id="binary"),
        pytest.param(http("200 OK", b"[]"), "is not a Synod server", id="a list"),
        pytest.param(http("200 OK", b"{}"), "is not a Synod server", id="an unrelated object"),
        pytest.param(http("500 Oh", b"<html>"), "responded with 500 Oh", id="an error page"),
        pytest.param(http("404 No", b"[1]"), "responded with 404 No", id="an error list"),
        pytest.param(http("404 No", b'{"error": "x"}'), "responded with 404 No", id="an unrelated error"),
        pytest.param(http("200 OK", b"{}")[:-1] + b"", "Cannot reach a Synod server at", id="cut off"),
    ],
)
def test_response_from_another_kind_of_server(
    cli: Any, other_server: Any, response: bytes, message: str
) -> None:
    status = 4 if "Cannot reach" in message or "500" in message else 2
    assert_one_line_error(cli("runs", "show", "--server", other_server(response)), message, status)


def test_redirect_is_followed(cli: Any, other_server: Any, closed_address: str) -> None:
    url = other_server(http(f"307 Moved\r\nLocation: http://{closed_address}/", b""))
    assert_one_line_error(cli("runs", "show", "--server", url), "(connection refused)", 4)


def test_proxy_variables_are_honoured(cli: Any, other_server: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("http_proxy", other_server(http("502 From the proxy", b"")))
    monkeypatch.setenv("no_proxy", "")
    assert_one_line_error(cli("runs", "show", "--server", CLOSED_ADDRESS), "502 From the proxy", 4)
    monkeypatch.setenv("no_proxy", "127.0.0.1")
    assert_one_line_error(cli("runs", "show", "--server", CLOSED_ADDRESS), "(connection refused)", 4)


@pytest.mark.parametrize(
    ("suite", "message"),
    [("list", "must contain one JSON object"), ("number", "must set linearizable"), ("deep", "is not JSON")],
)
def test_invalid_verdicts_file(cli: Any, bad_files: Path, suite: str, message: str) -> None:
    assert_one_line_error(cli("check-suite", f"suite-{suite}"), message)
