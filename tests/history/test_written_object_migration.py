"""Migration 0012 gives each stored document to the command that wrote it."""

import json

import pytest
import sqlalchemy as sa
from alembic import command
from alembic.config import Config

from app.history.upgrade import MIGRATIONS

REDACTED = {
    "apiVersion": "v1",
    "kind": "Secret",
    "metadata": {"name": "s", "namespace": "default"},
    "data": {"a": ""},
}


def migrate(requests, version="", managers=None):
    """Upgrade a database with these (verb, resource_version) requests. Return the command rows."""
    document = {
        **REDACTED,
        "metadata": {**REDACTED["metadata"], "resourceVersion": version},
        "data": {"a": "Yg=="},
    }
    with sa.create_engine("sqlite://", poolclass=sa.NullPool).connect() as connection:
        config = Config(attributes={"connection": connection})
        config.set_main_option("script_location", str(MIGRATIONS))
        command.upgrade(config, "0009")
        for n, (verb, precondition) in enumerate(requests):
            request = {
                "type": "api-request",
                "verb": verb,
                "kind": "Secret",
                "name": "s",
                "namespace": "default",
            }
            request |= {"object": json.dumps(REDACTED), "resource_version": precondition, "uid": ""}
            connection.exec_driver_sql(
                "INSERT INTO command VALUES ('r', ?, ?, 0, 0, ?)", (n, n, json.dumps(request))
            )
        data = json.dumps({"object": document, "managers": managers or {}})
        connection.exec_driver_sql(
            "INSERT INTO written_object VALUES ('r', 'Secret', 'default/s', 'u', ?)", (data,)
        )
        command.upgrade(config, "head")
        assert not sa.inspect(connection).has_table("written_object")
        return connection.exec_driver_sql("SELECT command, secrets FROM command ORDER BY n").all()


CREATE, DELETE = ("create", ""), ("delete", "")


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("requests", "version", "writer"),
    [
        pytest.param([CREATE, CREATE], "", 0, id="the second create failed"),
        pytest.param([CREATE, DELETE, CREATE], "", 2, id="recreated"),
        pytest.param([CREATE, ("update", "5"), ("update", "9")], "1009", 2, id="last update"),
        pytest.param([CREATE, ("update", "5"), ("update", "5")], "1005", 1, id="a conflict"),
        pytest.param([CREATE, ("update", "9"), ("update", "5")], "1009", 1, id="a stale update"),
        pytest.param([CREATE, ("update", "5"), ("update", "")], "", 2, id="unconditional"),
        pytest.param([CREATE, ("update", "5")], "1012", 1, id="server-side apply stored its response"),
    ],
)
def test_the_last_successful_write_gets_the_values(requests, version, writer):
    rows = migrate(requests, version)
    assert [json.loads(secrets) for _, secrets in rows] == [
        {"1": "Yg=="} if n == writer else {} for n in range(len(rows))
    ]
    assert not any("Yg==" in text for text, _ in rows)


def test_field_managers_are_kept():
    ((text, _),) = migrate([CREATE], managers={"helm": {**REDACTED, "data": {"a": "Yg=="}}})
    (entry,) = json.loads(json.loads(text)["object"])["metadata"]["managedFields"]
    assert (entry["manager"], entry["fieldsV1"]) == ("helm", {"f:data": {"f:a": {}}})
