"""Settings, read once from the `SYNOD_*` environment variables. An invalid value stops the server from starting."""

from __future__ import annotations

import difflib
import hmac
import ipaddress
import re
import secrets
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Annotated, Any
from urllib.parse import urlsplit

import platformdirs
from pydantic import BeforeValidator, Field, ValidationError, field_validator
from pydantic_settings import BaseSettings, SettingsConfigDict

from app.environment.manual import Topic, manual_url
from app.environment.port_file import DEFAULT_PORT
from app.environment.variables import CLIENT_VARIABLES, PREFIX
from app.i18n import translate

_ORIGIN = re.compile(r"https?://[a-z0-9-]+(\.[a-z0-9-]+)*(:[0-9]{1,5})?/?", re.IGNORECASE | re.ASCII)
_URL = re.compile(
    rf"(?P<origin>{_ORIGIN.pattern.removesuffix('/?')})(?P<path>(/[\w.~@%+-]+)*)/?", _ORIGIN.flags
)
_URL_PASSWORD = re.compile(r"(//[^:/]*:).*@")


class SettingsError(Exception):
    """A setting is invalid. The message names the variable, its value and what is expected."""


def _split_names(value: Any) -> Any:
    """Split a list at commas, semicolons and spaces."""
    return tuple(filter(None, re.split(r"[,;\s]+", value))) if isinstance(value, str) else value


def _parse_host(text: str) -> str:
    """Return the host name without scheme and port, or "" if it is invalid."""
    name = re.fullmatch(
        r"(?:https?://)?([\w-]+(?:\.[\w-]+)*|\[?[0-9a-fA-F:.]+\]?)\.?(?::[0-9]{1,5})?/?", text
    )
    return name[1].strip("[]").lower() if name else ""


def is_loopback(host: str) -> bool:
    """Return whether a host name or an IP address always means this machine."""
    try:
        address = ipaddress.ip_address(host.strip("[]"))
    except ValueError:
        return host == "localhost"
    return (getattr(address, "ipv4_mapped", None) or address).is_loopback


Names = Annotated[str | tuple[str, ...], BeforeValidator(_split_names)]


class Settings(BaseSettings):
    """Server settings. The field `runs_max` is read from `SYNOD_RUNS_MAX`, and so on.

    Names end with their unit: `_s` for seconds, `_bytes` for bytes.
    """

    model_config = SettingsConfigDict(
        env_prefix=PREFIX, frozen=True, extra="ignore", str_strip_whitespace=True
    )

    host: str = Field("127.0.0.1", min_length=1, description="address to listen on")
    port: int = Field(
        DEFAULT_PORT,
        ge=0,
        le=65535,
        description="TCP port to listen on; 0 picks a free one. If unset and taken, the next free port is used",
    )
    database_url: str = Field("", description="sqlite:///PATH or postgresql://USER:PASSWORD@HOST/NAME")
    key_file: str = Field(
        "", description="key file for signing snapshots and for placeholders; created if missing"
    )
    runs_max: int = Field(100, ge=1, le=1000, description="maximum number of runs in memory")
    unload_after_s: float = Field(300.0, gt=0, description="seconds before an unused, paused run is unloaded")
    retain_bytes: int = Field(
        2_000_000_000,
        ge=10_000_000,
        description="bytes of events, snapshots and links to keep; named runs are never deleted",
    )
    token_drive: str = Field("", max_length=200, description="token with full access")
    token_watch: str = Field("", max_length=200, description="token with read-only access")
    class_mode: bool = Field(False, description="serve a class, whose students join with a link")
    url: str = Field(
        "",
        max_length=200,
        validate_default=True,
        description="the server's public URL behind a proxy, with any path prefix; used in links",
    )
    students_max: int = Field(500, ge=1, le=10_000, description="maximum number of students in a class")
    student_runs_max: int = Field(
        30, ge=2, le=500, description="maximum number of runs that one student keeps"
    )
    allowed_hosts: Names = Field((), description="additional host names of the server, comma-separated")
    embed_origins: Names = Field((), description="origins that may embed runs, comma-separated")
    proxies: Names = Field(
        "127.0.0.1,::1",
        validate_default=True,
        description="addresses or networks of trusted reverse proxies, comma-separated",
    )
    api_timeout_s: float = Field(30.0, gt=0, le=600, description="request timeout in seconds")
    unwatched_pause_s: float = Field(600.0, gt=0, description="seconds without viewers before a run pauses")
    pause_on_violation: bool = Field(True, description="pause a live run when it violates an invariant")
    scenario: str = Field("explore", min_length=1, description="scenario of the first run")
    seed: int = Field(42, ge=0, le=2**53 - 1, description="seed of the first run")
    limit_per_minute: int = Field(
        6000, ge=1, description="REST requests per minute per client address or student"
    )
    events_per_second: int = Field(50, ge=1, description="Socket.IO events per second per viewer")
    search_workers: int = Field(
        0, ge=0, le=64, description="search worker processes; 0 uses all CPUs but one"
    )
    dask_scheduler: str = Field(
        "", max_length=200, description="Dask scheduler for searches, tcp://HOST:PORT"
    )
    plugins: Names = Field(
        (), description="scheduler plugins and protocols: .py files or entry points, comma-separated"
    )
    debug_log: bool = Field(
        False, description="also log debug messages, such as each stall with its call chain"
    )
    lessons: str = Field("", description="directory of custom lessons (.yaml)")
    demos: str = Field("", description="directory of custom talks (.yaml)")
    scalability: bool = Field(
        True, description="measure the curve of GET /scalability when it is first requested"
    )

    _generated_roles: tuple[str, ...] = ()

    @field_validator("token_drive", "token_watch")
    @classmethod
    def _validate_token(cls, token: str) -> str:
        if token and not (len(token) >= 8 and token.isascii() and token.isprintable() and " " not in token):
            raise ValueError(translate("error-setting-token"))
        return token

    @field_validator("allowed_hosts")
    @classmethod
    def _normalize_hosts(cls, hosts: tuple[str, ...]) -> tuple[str, ...]:
        """Reduce each entry to its host name, because a request's scheme and port are not checked."""
        return tuple(_parse_host(host) or host for host in hosts)

    @field_validator("embed_origins")
    @classmethod
    def _validate_origins(cls, origins: tuple[str, ...]) -> tuple[str, ...]:
        """Validate origins strictly, because they are copied into a response header."""
        for origin in origins:
            if not _ORIGIN.fullmatch(origin):
                raise ValueError(translate("error-setting-origins"))
        return tuple(origin.rstrip("/").lower() for origin in origins)

    @field_validator("url")
    @classmethod
    def _validate_url(cls, url: str) -> str:
        parts = _URL.fullmatch(url)
        if url and not parts:
            raise ValueError(translate("error-setting-url"))
        return parts["origin"].lower() + parts["path"] if parts else ""

    @field_validator("proxies")
    @classmethod
    def _validate_proxies(cls, proxies: tuple[str, ...]) -> tuple[str, ...]:
        for proxy in proxies:
            try:
                ipaddress.ip_network(proxy, strict=False)
            except ValueError:
                raise ValueError(translate("error-setting-proxies")) from None
        return proxies

    @field_validator("database_url")
    @classmethod
    def _validate_database_url(cls, url: str) -> str:
        if url.startswith("postgres://"):
            url = "postgresql://" + url.removeprefix("postgres://")
        if url and not url.startswith(("sqlite:///", "postgresql://", "postgresql+psycopg://")):
            raise ValueError(translate("error-setting-database"))
        if url.startswith("postgresql"):
            from sqlalchemy import make_url
            from sqlalchemy.exc import ArgumentError

            try:
                make_url(url)
            except ArgumentError:
                raise ValueError(translate("error-setting-database")) from None
        return url

    @field_validator("dask_scheduler")
    @classmethod
    def _validate_dask_scheduler(cls, address: str) -> str:
        if address and not re.fullmatch(r"(tcp|tls|ws|wss|inproc)://[^\s/]+(/[^\s]*)?", address):
            raise ValueError(translate("error-setting-dask"))
        return address

    @property
    def loopback(self) -> bool:
        """Whether the server listens only on the loopback interface."""
        return is_loopback(self.host)

    @property
    def host_names(self) -> tuple[str, ...]:
        """The configured names by which clients may address the server."""
        return (self.host, *self.allowed_hosts, *filter(None, [urlsplit(self.url).hostname]))

    @property
    def database(self) -> str:
        """The SQLAlchemy URL. PostgreSQL uses psycopg 3; the default is SQLite in the user's data directory."""
        url = self.database_url
        if not url:
            return f"sqlite:///{Path(platformdirs.user_data_dir('synod', appauthor=False)) / 'synod.sqlite'}"
        return url.replace("postgresql://", "postgresql+psycopg://", 1)

    @property
    def snapshot_key(self) -> Path:
        """The path of the signing key. By default it is kept apart from the database, which may be untrusted."""
        default = Path(platformdirs.user_state_dir("synod-keys", appauthor=False)) / "snapshots.key"
        return Path(self.key_file) if self.key_file else default

    @property
    def requires_token(self) -> bool:
        """Whether callers need a token. Otherwise the server answers only direct requests from this machine."""
        return bool(self.token_drive or self.token_watch or self.class_mode)

    @property
    def generated_roles(self) -> tuple[str, ...]:
        """The roles whose tokens `with_tokens` has generated."""
        return self._generated_roles

    def with_tokens(self) -> Settings:
        """Return these settings, with the unset tokens generated if the server has another address than loopback,
        a host name or a URL. A class keeps its drive token in the database instead.
        """
        missing = tuple(role for role in ("drive", "watch") if not getattr(self, f"token_{role}"))
        if not missing or self.class_mode or (self.loopback and not self.allowed_hosts and not self.url):
            return self
        drive = self.token_drive or secrets.token_urlsafe(18)
        # The watch token signs embed tokens, which must stay valid for as long as the drive token does.
        watch = self.token_watch or hmac.new(drive.encode(), b"watch", "sha256").hexdigest()[:32]
        settings = self.model_copy(update={"token_drive": drive, "token_watch": watch})
        settings._generated_roles = missing
        return settings


def read_settings(**overrides: Any) -> Settings:
    """Read the settings of this process. Raises: SettingsError."""
    try:
        settings = Settings(**overrides)
    except ValidationError as error:
        raise SettingsError(_error_message(error.errors()[0])) from None
    if settings.token_drive and settings.token_drive == settings.token_watch:
        raise SettingsError(translate("error-tokens-equal"))
    return settings


def setting_warnings(environment: Iterable[str]) -> list[str]:
    """Return warnings for unknown `SYNOD_*` variables, with suggestions, and for invalid allowed hosts."""
    known = {name.upper(): PREFIX + name.upper() for name in Settings.model_fields}
    known |= {name.removeprefix(PREFIX): name for name in CLIENT_VARIABLES}
    warnings = []
    for variable in sorted(environment):
        name = variable.upper().removeprefix(PREFIX)
        if variable.upper().startswith(PREFIX) and name not in known:
            matches = difflib.get_close_matches(name, known, 1)
            hint = (
                translate("error-did-you-mean", name=known[matches[0]])
                if matches
                else translate("error-see-settings", url=manual_url(Topic.SETTINGS))
            )
            warnings.append(translate("error-unknown-setting", variable=variable, hint=hint))
    hosts = environment.get("SYNOD_ALLOWED_HOSTS", "") if isinstance(environment, Mapping) else ""
    warnings += [
        translate("error-invalid-host", host=repr(host))
        for host in _split_names(hosts)
        if not _parse_host(host)
    ]
    return warnings


def _error_message(error: Mapping[str, Any]) -> str:
    name = str(error["loc"][0])
    field = Settings.model_fields.get(name)
    what = f" ({field.description})" if field is not None and field.description else ""
    shown = "..." if name.startswith("token_") else _URL_PASSWORD.sub(r"\1***@", repr(error["input"]))
    return translate(
        "error-invalid-setting",
        value=shown,
        part=what,
        expected=_expected(error),
        variable=PREFIX + name.upper(),
    )


def _expected(error: Mapping[str, Any]) -> str:
    """Describe the values that a failed Pydantic check accepts."""
    context = error.get("ctx", {})
    limits = {
        "greater_than_equal": translate("error-number-at-least", low=str(context.get("ge"))),
        "less_than_equal": translate("error-number-at-most", high=str(context.get("le"))),
        "greater_than": translate("error-number-above", low=str(context.get("gt"))),
        "int_parsing": translate("error-type-integer"),
        "int_type": translate("error-type-integer"),
        "int_from_float": translate("error-type-integer"),
        "float_parsing": translate("error-type-number"),
        "bool_parsing": "1 or 0",
        "string_too_short": translate("error-text-not-empty"),
        "string_too_long": translate("error-text-at-most", limit=context.get("max_length")),
        "value_error": str(context.get("error", "")),
    }
    return limits.get(str(error["type"]), str(error["msg"]))
