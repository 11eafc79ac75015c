"""Settings: environment variables `SYNOD_*`, read once. A bad value stops the start with one sentence."""

from __future__ import annotations

import difflib
import ipaddress
import re
import secrets
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Annotated, Any

import platformdirs
from pydantic import BeforeValidator, Field, ValidationError, field_validator
from pydantic_settings import BaseSettings, SettingsConfigDict

PREFIX = "SYNOD_"
CLIENT = ("SYNOD_SERVER", "SYNOD_TOKEN", "SYNOD_LANG")
"""Of the commands; see `app.cli.acts` and `app.words.language`."""
_ORIGIN = re.compile(r"https?://[a-z0-9-]+(\.[a-z0-9-]+)*(:[0-9]{1,5})?/?", re.IGNORECASE | re.ASCII)


class SettingsError(Exception):
    """A setting that cannot be used. The message is one sentence: variable, value, what is allowed."""


def _names(value: Any) -> Any:
    """Semicolons and spaces part names, too: neither can stand in one."""
    return tuple(filter(None, re.split(r"[,;\s]+", value))) if isinstance(value, str) else value


def _host(written: str) -> str:
    """The name of a host alone; "" for what is none."""
    name = re.fullmatch(
        r"(?:https?://)?([\w-]+(?:\.[\w-]+)*|\[?[0-9a-fA-F:.]+\]?)\.?(?::[0-9]{1,5})?/?", written
    )
    return name[1].strip("[]").lower() if name else ""


Names = Annotated[str | tuple[str, ...], BeforeValidator(_names)]


class Settings(BaseSettings):
    """What the environment says. Field `runs_max` is `SYNOD_RUNS_MAX`, and so on; docs/settings.md lists them.

    Units stand last in the names: `_s` seconds, `_bytes` bytes.
    """

    model_config = SettingsConfigDict(
        env_prefix=PREFIX, frozen=True, extra="ignore", str_strip_whitespace=True
    )

    host: str = Field("127.0.0.1", min_length=1, description="address to listen on")
    port: int = Field(5000, ge=0, le=65535, description="TCP port to listen on; 0 picks a free one")
    database_url: str = Field("", description="sqlite:///PATH or postgresql://USER:PASSWORD@HOST/NAME")
    key_file: str = Field("", description="file of the key that signs snapshots of runs; made when missing")
    runs_max: int = Field(4, ge=1, le=64, description="runs that may be live at once")
    retain_bytes: int = Field(
        2_000_000_000,
        ge=10_000_000,
        description="bytes of events and snapshots to keep; named runs are never deleted",
    )
    token_drive: str = Field("", max_length=200, description="token of those who may act")
    token_watch: str = Field("", max_length=200, description="token of those who may look")
    allowed_hosts: Names = Field((), description="further host names the page is reached by, with commas")
    embed_origins: Names = Field((), description="sites that may show /embed/RUN in a frame, with commas")
    proxies: Names = Field(
        "127.0.0.1,::1",
        validate_default=True,
        description="reverse proxies that are believed who asks: addresses or networks, with commas",
    )
    api_timeout_s: float = Field(30.0, gt=0, le=600, description="longest wait for an answer")
    unwatched_pause_s: float = Field(600.0, gt=0, description="a run nobody watches pauses after this long")
    pause_on_violation: bool = Field(True, description="a live run pauses when it breaks an invariant")
    scenario: str = Field("classroom", min_length=1, description="scenario of the first run")
    seed: int = Field(42, ge=0, le=2**53 - 1, description="seed of the first run")
    limit_per_minute: int = Field(1200, ge=1, description="REST requests a minute from one address")
    events_per_second: int = Field(50, ge=1, description="Socket.IO events a second from one viewer")
    search_workers: int = Field(0, ge=0, le=64, description="processes for searches; 0: processors but one")
    dask_scheduler: str = Field(
        "", max_length=200, description="Dask scheduler for searches, tcp://HOST:PORT"
    )
    plugins: Names = Field((), description="own scheduler plug-ins: .py files or entry points, with commas")
    lessons: str = Field("", description="folder of own lessons (.yaml), offered beside the shipped ones")
    scalability: bool = Field(True, description="measure the scalability curve in the background")

    @field_validator("token_drive", "token_watch")
    @classmethod
    def _plain_token(cls, token: str) -> str:
        if token and not (len(token) >= 8 and token.isascii() and token.isprintable() and " " not in token):
            raise ValueError("at least 8 printable ASCII characters without a space")
        return token

    @field_validator("allowed_hosts")
    @classmethod
    def _names_alone(cls, hosts: tuple[str, ...]) -> tuple[str, ...]:
        """`https://a.example:5000/` is a.example: a request's scheme and port are not looked at."""
        return tuple(_host(host) or host for host in hosts)

    @field_validator("embed_origins")
    @classmethod
    def _origins(cls, origins: tuple[str, ...]) -> tuple[str, ...]:
        """They become part of a header, so nothing else may stand there."""
        for origin in origins:
            if not _ORIGIN.fullmatch(origin):
                raise ValueError("origins such as https://lecture.example.org,http://localhost:8000")
        return tuple(origin.rstrip("/").lower() for origin in origins)

    @field_validator("proxies")
    @classmethod
    def _networks(cls, proxies: tuple[str, ...]) -> tuple[str, ...]:
        for proxy in proxies:
            try:
                ipaddress.ip_network(proxy, strict=False)
            except ValueError:
                raise ValueError("addresses or networks such as 10.0.0.1,172.16.0.0/12") from None
        return proxies

    @field_validator("database_url")
    @classmethod
    def _known_database(cls, url: str) -> str:
        if url.startswith("postgres://"):
            url = "postgresql://" + url.removeprefix("postgres://")
        if url and not url.startswith(("sqlite:///", "postgresql://", "postgresql+psycopg://")):
            raise ValueError("sqlite:///PATH or postgresql://USER:PASSWORD@HOST/NAME")
        return url

    @field_validator("dask_scheduler")
    @classmethod
    def _known_scheduler(cls, address: str) -> str:
        if address and not re.fullmatch(r"(tcp|tls|ws|wss|inproc)://[^\s/]+(/[^\s]*)?", address):
            raise ValueError("an address such as tcp://127.0.0.1:8786")
        return address

    @property
    def loopback(self) -> bool:
        """Whether only this machine can reach the server."""
        try:
            return ipaddress.ip_address(self.host.strip("[]")).is_loopback
        except ValueError:
            return self.host == "localhost"

    @property
    def database(self) -> str:
        """The database's URL for SQLAlchemy, psycopg 3 for PostgreSQL, the user's data folder by default."""
        url = self.database_url
        if not url:
            return f"sqlite:///{Path(platformdirs.user_data_dir('synod', appauthor=False)) / 'synod.sqlite'}"
        return url.replace("postgresql://", "postgresql+psycopg://", 1)

    @property
    def snapshot_key(self) -> Path:
        """Where the key lies: by default in a folder of its own, not with the database, which may be a stranger's."""
        own = Path(platformdirs.user_state_dir("synod-keys", appauthor=False)) / "snapshots.key"
        return Path(self.key_file) if self.key_file else own

    def with_tokens(self) -> Settings:
        """The same settings; where other machines can reach us, with random tokens in place of absent ones."""
        if self.loopback:
            return self
        drive = self.token_drive or secrets.token_urlsafe(18)
        watch = self.token_watch or secrets.token_urlsafe(18)
        return self.model_copy(update={"token_drive": drive, "token_watch": watch})


def read_settings(**overrides: Any) -> Settings:
    """The settings of this process.

    Raises: SettingsError, with a sentence that names the variable, its value and what is allowed.
    """
    try:
        settings = Settings(**overrides)
    except ValidationError as error:
        raise SettingsError(_sentence(error.errors()[0])) from None
    if settings.token_drive and settings.token_drive == settings.token_watch:
        raise SettingsError(
            "SYNOD_TOKEN_DRIVE and SYNOD_TOKEN_WATCH are equal; they must differ, or watchers could drive."
        )
    return settings


def strange_variables(environment: Iterable[str]) -> list[str]:
    """A sentence for each variable that looks like one of ours and is none, with the nearest that there is. And for each
    host that no request can name, where the values are there, too."""
    known = {name.upper(): PREFIX + name.upper() for name in Settings.model_fields}
    known |= {name.removeprefix(PREFIX): name for name in CLIENT}
    sentences = []
    for variable in sorted(environment):
        name = variable.upper().removeprefix(PREFIX)
        if variable.upper().startswith(PREFIX) and name not in known:
            near = difflib.get_close_matches(name, known, 1)
            hint = (
                f"; did you mean {known[near[0]]}?"
                if near
                else "; docs/settings.md lists those that there are."
            )
            sentences.append(f"{variable} is no setting and has no effect{hint}")
    hosts = environment.get("SYNOD_ALLOWED_HOSTS", "") if isinstance(environment, Mapping) else ""
    sentences += [
        f"SYNOD_ALLOWED_HOSTS: {host!r} is no host name and has no effect; a name is such as synod.example.org."
        for host in _names(hosts)
        if not _host(host)
    ]
    return sentences


def _sentence(error: Mapping[str, Any]) -> str:
    name = str(error["loc"][0])
    field = Settings.model_fields.get(name)
    what = f" ({field.description})" if field is not None and field.description else ""
    shown = "..." if name.startswith("token_") else repr(error["input"])
    return f"{PREFIX}{name.upper()}={shown} cannot be used{what}: allowed is {_allowed(error)}."


def _allowed(error: Mapping[str, Any]) -> str:
    """What pydantic's error allows, in words."""
    context = error.get("ctx", {})
    limits = {
        "greater_than_equal": f"a number of at least {context.get('ge')}",
        "less_than_equal": f"a number of at most {context.get('le')}",
        "greater_than": f"a number above {context.get('gt')}",
        "int_parsing": "a whole number",
        "int_type": "a whole number",
        "int_from_float": "a whole number",
        "float_parsing": "a number",
        "bool_parsing": "1 or 0",
        "string_too_short": "a text that is not empty",
        "string_too_long": f"a text of at most {context.get('max_length')} characters",
        "value_error": str(context.get("error", "")),
    }
    return limits.get(str(error["type"]), str(error["msg"]))
