"""Settings: an invalid value produces a one-line error with the variable, the value and the allowed values."""

from __future__ import annotations

import pytest

from app.environment.config import SettingsError, read_settings, setting_warnings
from app.environment.manual import Topic, manual_url


@pytest.mark.parametrize(
    ("name", "value", "allowed"),
    [
        ("SYNOD_PORT", "70000", "at most 65535"),
        ("SYNOD_PORT", "-1", "at least 0"),
        ("SYNOD_PORT", "http", "an integer"),
        ("SYNOD_HOST", "", "non-empty"),
        ("SYNOD_RUNS_MAX", "0", "at least 1"),
        ("SYNOD_RUNS_MAX", "2.5", "an integer"),
        ("SYNOD_DATABASE_URL", "mysql://localhost/x", "sqlite:///PATH"),
        ("SYNOD_RETAIN_BYTES", "1", "at least 10000000"),
        ("SYNOD_API_TIMEOUT_S", "0", "above 0"),
        ("SYNOD_API_TIMEOUT_S", "soon", "a number"),
        ("SYNOD_SEED", "-4", "at least 0"),
        ("SYNOD_SCALABILITY", "maybe", "1 or 0"),
        ("SYNOD_EMBED_ORIGINS", "*", "https://lecture.example.org"),
        ("SYNOD_EMBED_ORIGINS", "lecture.example.org", "https://lecture.example.org"),
        ("SYNOD_EMBED_ORIGINS", "https://a.example/course", "https://lecture.example.org"),
        ("SYNOD_EMBED_ORIGINS", "'self'", "https://lecture.example.org"),
    ],
)
def test_invalid_value_gives_a_one_line_error(
    monkeypatch: pytest.MonkeyPatch, name: str, value: str, allowed: str
) -> None:
    monkeypatch.setenv(name, value)
    with pytest.raises(SettingsError) as raised:
        read_settings()
    message = str(raised.value)
    assert message.startswith(f"{name}={value!r}")
    assert allowed in message
    assert "\n" not in message


@pytest.mark.parametrize(
    ("value", "hosts"),
    [
        ("a.example, B.example", ("a.example", "b.example")),
        ("a.example;b.example", ("a.example", "b.example")),
        ("https://a.example/", ("a.example",)),
        ("a.example:5000", ("a.example",)),
        ("[::1]:5000", ("::1",)),
        ("", ()),
    ],
)
def test_allowed_hosts_are_normalised(
    monkeypatch: pytest.MonkeyPatch, value: str, hosts: tuple[str, ...]
) -> None:
    monkeypatch.setenv("SYNOD_ALLOWED_HOSTS", value)
    assert read_settings().allowed_hosts == hosts


def test_invalid_allowed_host_gives_a_warning() -> None:
    assert setting_warnings({"SYNOD_ALLOWED_HOSTS": "a.example,*.example"}) == [
        "SYNOD_ALLOWED_HOSTS: '*.example' is ignored because it is not a host name such as synod.example.org."
    ]


def test_env_file_with_crlf_line_endings(monkeypatch: pytest.MonkeyPatch) -> None:
    """With CRLF line endings, each value ends in a carriage return."""
    for name, value in {
        "HOST": "::1",
        "SCENARIO": "datacenter",
        "PORT": "5001",
        "ALLOWED_HOSTS": "a.example",
    }.items():
        monkeypatch.setenv(f"SYNOD_{name}", f"{value}\r")
    settings = read_settings()
    assert (settings.host, settings.scenario, settings.port) == ("::1", "datacenter", 5001)
    assert settings.allowed_hosts == ("a.example",)


@pytest.mark.parametrize("name", ["SYNOD_TOKEN_DRIVE", "SYNOD_TOKEN_WATCH"])
def test_a_bad_token_is_not_printed(monkeypatch: pytest.MonkeyPatch, name: str) -> None:
    monkeypatch.setenv(name, "sécret")
    with pytest.raises(SettingsError, match="at least 8") as raised:
        read_settings()
    assert name in str(raised.value)
    assert "sécret" not in str(raised.value)


def test_equal_tokens_are_rejected(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SYNOD_TOKEN_DRIVE", "same-token")
    monkeypatch.setenv("SYNOD_TOKEN_WATCH", "same-token")
    with pytest.raises(SettingsError, match="must differ"):
        read_settings()


@pytest.mark.parametrize(
    ("url", "engine"),
    [
        ("sqlite:////tmp/x.sqlite", "sqlite:////tmp/x.sqlite"),
        ("postgresql://a@b/c", "postgresql+psycopg://a@b/c"),
        ("postgres://a@b/c", "postgresql+psycopg://a@b/c"),
    ],
)
def test_database(monkeypatch: pytest.MonkeyPatch, url: str, engine: str) -> None:
    monkeypatch.setenv("SYNOD_DATABASE_URL", url)
    assert read_settings().database == engine


def test_the_default_database_is_in_the_users_folder() -> None:
    assert read_settings().database.startswith("sqlite:///")
    assert read_settings().database.replace("\\", "/").endswith("/synod/synod.sqlite")


@pytest.mark.parametrize("host", ["127.0.0.1", "localhost", "::1", "127.8.8.8"])
def test_loopback_host_needs_no_token(host: str) -> None:
    settings = read_settings(host=host).with_tokens()
    assert settings.token_drive == settings.token_watch == ""


@pytest.mark.parametrize(
    "given",
    [
        *({"host": host} for host in ("0.0.0.0", "::", "192.168.1.2", "synod.example")),
        {"allowed_hosts": "synod.example"},
        {"url": "https://hub.example/user/ana/proxy/5000"},
    ],
)
def test_another_address_a_host_name_or_a_url_gets_two_tokens(given: dict[str, str]) -> None:
    first, second = (read_settings(**given).with_tokens() for _ in range(2))
    tokens = {first.token_drive, first.token_watch, second.token_drive, second.token_watch}
    assert (len(tokens), min(map(len, tokens)) >= 20) == (4, True)
    assert first.with_tokens().generated_roles == ("drive", "watch")


@pytest.mark.parametrize("url", ["mysql://ana:s3cret@db/x", "postgresql://ana:s3cret@db:port/x"])
def test_error_hides_the_password_of_a_url(url: str) -> None:
    with pytest.raises(SettingsError, match=r"//ana:\*\*\*@db") as error:
        read_settings(database_url=url)
    assert "s3cret" not in str(error.value)


def test_generated_watch_token_lasts_as_long_as_the_drive_token() -> None:
    first, second = (read_settings(host="::", token_drive="my-own-token").with_tokens() for _ in range(2))
    assert (first.token_drive, first.generated_roles) == ("my-own-token", ("watch",))
    assert first.token_watch == second.token_watch != ""


def test_proxies_are_addresses(monkeypatch: pytest.MonkeyPatch) -> None:
    assert read_settings().proxies == ("127.0.0.1", "::1")
    monkeypatch.setenv("SYNOD_PROXIES", "nginx")
    with pytest.raises(SettingsError, match=r"SYNOD_PROXIES='nginx'.*172\.16\.0\.0/12"):
        read_settings()


@pytest.mark.parametrize(
    ("variable", "expected"),
    [
        ("SYNOD_POTR", "Unknown setting SYNOD_POTR is ignored. Did you mean SYNOD_PORT?"),
        ("SYNOD_TOKENS", "Unknown setting SYNOD_TOKENS is ignored. Did you mean SYNOD_TOKEN?"),
        (
            "SYNOD_XYZ",
            f"Unknown setting SYNOD_XYZ is ignored. The settings are listed at {manual_url(Topic.SETTINGS)}",
        ),
    ],
)
def test_unknown_variable_gives_a_warning(variable: str, expected: str) -> None:
    assert setting_warnings(["PATH", "SYNOD_PORT", "SYNOD_SERVER", variable]) == [expected]
