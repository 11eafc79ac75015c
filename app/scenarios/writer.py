"""Write scenario files."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import msgspec
import yaml
from msgspec.inspect import StrType

from app.scenarios.fields import FREE_FORM, field_types, is_duration
from app.scenarios.setting_values import duration_text, parse_text
from app.scenarios.settings import without_credentials
from app.scenarios.yaml_loader import ScenarioLoader
from app.world.scenario import Scenario, to_plain


def short_yaml(name: str, settings: Mapping[str, object], scenario: Scenario) -> str:
    """Return a scenario file for a design. `scenario` is the result of applying the settings."""
    types = field_types(type(scenario))
    parsed = {
        key: value if isinstance(types.get(tuple(key.split("."))), StrType) else parse_text(key, value)
        for key, value in without_credentials(settings).items()
    }
    return _dump({"extends": name, **parsed})


def full_yaml(scenario: Scenario) -> str:
    """Return a scenario file that lists every field, with readable durations."""
    plain = msgspec.json.decode(msgspec.json.encode(to_plain(scenario)))
    plain["machines"] = [{key: value for key, value in node.items() if value} for node in plain["machines"]]
    return _dump(_readable(plain, ""))


def _readable(value: Any, name: str) -> Any:
    if isinstance(value, dict) and name not in FREE_FORM:
        return {key: _readable(item, key) for key, item in value.items()}
    if isinstance(value, list):
        return [_readable(item, name) for item in value]
    return duration_text(value) if type(value) is int and value > 0 and is_duration(name) else value


class _Dumper(yaml.SafeDumper):
    """Writes sections as blocks, and each list item and each list of scalars on one line."""

    def ignore_aliases(self, data: Any) -> bool:
        return True

    def represent_sequence(
        self, tag: str, sequence: Any, flow_style: bool | None = None
    ) -> yaml.SequenceNode:
        node = super().represent_sequence(tag, sequence, all(not isinstance(item, dict) for item in sequence))
        for item in node.value:
            item.flow_style = True
        return node


# Quote every string that Synod's loader would read as a number, such as 1e3.
_Dumper.yaml_implicit_resolvers = ScenarioLoader.yaml_implicit_resolvers


def _dump(document: dict[str, Any]) -> str:
    return yaml.dump(document, Dumper=_Dumper, sort_keys=False, allow_unicode=True, width=1 << 16)
