"""Describe steps, and list the inputs in which two plans differ, in the current language."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import Any

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from app.experiments.repeat.interpret import names_of
from app.experiments.repeat.pairing import Pair, paired_actions, repeated_form, target_roles
from app.experiments.repeat.plan import Plain, Plan, Role, Step
from app.experiments.repeat.roles import targets
from app.experiments.repeat.workloads import holders_of, objects_of, template_of
from app.i18n import has_message, show, translate, translate_code
from app.i18n.values import exact_span_text, span_text, with_unit
from app.scenarios.design import short_values
from app.scenarios.library import load_profile, shipped_profiles
from app.scenarios.setting_values import shorten
from app.scenarios.settings import SETTINGS
from app.world.registry import decode_command
from app.world.report.inventory import WORKLOADS
from app.world.scenario import Scenario, to_plain
from app.world.services.protocol import RequestSettings

NAMED_MAX = 2
_SHORT_PATHS = {path for setting in SETTINGS.values() for path in setting.paths}
_UNLISTED = (
    "name",
    "about",
    "protocol",
    "instead",
    "search",
    "scheduler",
    "machines",
    "show_election_timers",
)
_PARTS = (
    re.compile(r"manifest\[(.*?)\]"),
    re.compile(
        r".*?\.(\w+Probe|tolerations|affinity|topologySpreadConstraints|nodeSelector|rollingUpdate)\b"
    ),
    re.compile(r".*?\.(podAntiAffinity\.(?:required|preferred))"),
)
_ORDER = ("protocol", "regions", "zones")


class Input(Struct, frozen=True):
    """An input that differs. names: each side, named by its value. is_implied: it follows from another input."""

    label: str
    values: list[str]
    names: list[str]
    is_implied: bool = False


def differing_inputs(one: Plan, other: Plan, by_number: bool) -> list[Input]:
    """by_number: the plans come from one run, so steps with the same number correspond."""
    found = [*_settings(one.scenario(), other.scenario()), *_action_inputs(one, other, by_number)]
    if one.seed != other.seed:
        found.append(_input("seed", str(one.seed), str(other.seed)))
    return list({(one.label, *one.values): one for one in found}.values())


def distinct_changes(inputs: Sequence[Input]) -> list[tuple[str, ...]]:
    """Return the two names of each input that does not follow from another, without repeats."""
    return list(dict.fromkeys(tuple(one.names) for one in inputs if not one.is_implied))


def side_names(changes: Sequence[tuple[str, ...]]) -> list[str]:
    """Name both sides after the first few of `distinct_changes`."""
    more = ["…"] * (len(changes) > NAMED_MAX)
    return [
        translate("episode-comma").join([*dict.fromkeys(side), *more])
        for side in zip(*changes[:NAMED_MAX], strict=True)
    ]


def recorded_text(step: Step) -> str:
    """Describe a step with its recorded names: "kill s5"."""
    return _text(step, {name: name for name in names_of(step)})


def meaning(step: Step) -> str:
    """Describe a step as it is repeated: "kill the leader"."""
    return _text(step, _targets(step))


def action_text(step: Step) -> str:
    """Name a step within a sentence, with its time."""
    return translate("repeat-action", action=meaning(step), time_us=step.at_us)


def _targets(step: Step) -> dict[str, str]:
    """Describe what each recorded name stands for."""
    if step.group and step.group.kind != "unknown":
        return {"": _role_text(step.group)}
    return {name: _role_text(step.roles[name]) if name in step.roles else name for name in names_of(step)}


def _role_text(role: Role) -> str:
    kind = "zone" if role.kind.endswith("-zone") else role.kind
    return translate_code(
        "repeat", f"role-{kind}", {"about": role.about.rpartition("/")[2], "step": role.step}
    )


def _text(step: Step, names: dict[str, str]) -> str:
    """Chinese messages put spaces around a node's name, which a role does not need."""
    return re.sub("(?<=[\u4e00-\u9fff]) (?=[\u4e00-\u9fff])", "", _spaced_text(step, names))


def _spaced_text(step: Step, names: dict[str, str]) -> str:
    command, texts = step.commands[0], list(names.values())
    with suppress(msgspec.ValidationError):
        command = msgspec.to_builtins(decode_command(command))  # Messages need the default values too.
    counted = [
        text if texts.count(text) == 1 else f"{text} ×{texts.count(text)}" for text in dict.fromkeys(texts)
    ]
    if step.type == "partition":
        return translate("repeat-action-partition", nodes=counted)
    if step.type == "submit-manifest":
        objects = [path for path in _flat(command) if re.fullmatch(r"manifest\[.*\]\.apiVersion", path)]
        return translate(
            "repeat-action-manifest", objects=[path[9 : path.index("]")] for path in objects][:4]
        )
    if len(step.commands) > 1:
        return translate_code("command", step.type, {"node": counted})
    fields = {field: names[str(command[field])] for field in targets(command)}
    if step.type == "isolate-node" and command.get("way") == "both":
        return translate("repeat-action-partition", nodes=counted)
    if command.get("verb") == "patch" and (text := _rollout_text(step)):
        return text
    if has_message(f"repeat-action-{step.type}") and (step.roles or step.type == "forge-prepare"):
        return translate_code("repeat", f"action-{step.type}", command | fields)
    return translate_code("command", step.type, command | fields)


def _rollout_text(step: Step) -> str:
    """Describe a patch of a workload's pod template, or return ""."""
    for name, patch in objects_of(step).items():
        if name.startswith(WORKLOADS) and (template := template_of(patch)):
            images = [shorten(str(container["image"])) for container in holders_of(template, "image")]
            kind, *_, workload = name.split("/")
            return translate("repeat-action-rollout", kind=kind, name=workload, images=images[:NAMED_MAX])
    return ""


def _input(name: str, old: str, new: str, label: str = "", is_implied: bool = False) -> Input:
    code = re.sub("[_.]", "-", name)
    own = translate_code("repeat", f"input-{code}") if has_message(f"repeat-input-{code}") else name
    side = f"side-{code}" if has_message(f"repeat-side-{code}") else "side"
    values = [shorten(one) or translate("repeat-unset") for one in (old, new)]
    fields = [
        {"value": one, "count": int(one) if one.isdecimal() else 0, "has": one != translate("repeat-unset")}
        for one in values
    ]
    names = [translate_code("repeat", side, one | {"label": own}) for one in fields]
    values = [translate("repeat-switch", value=one) if one in ("yes", "no") else one for one in values]
    return Input(label or own, values, names, is_implied)


def _settings(one: Scenario, other: Scenario) -> Iterator[Input]:
    old, new = _values(one), _values(other)
    names = [name for name in dict.fromkeys((*_ORDER, *old, *new)) if old.get(name) != new.get(name)]
    if one.protocol != other.protocol:
        names = [name for name in names if name in old and name in new]
    if "election_timeout" in names and _starts_elected(one) != _starts_elected(other):
        names = [name for name in names if not name.startswith("initial.")]
        yield _input("initial", show(_starts_elected(one)), show(_starts_elected(other)), is_implied=True)
    is_moved = not {"replicas", "zones", "regions", "compute_nodes"}.isdisjoint(names)
    for name in names:
        is_implied = is_moved and name.startswith(
            ("placement", "round_trip", "network.pairs", "network.regions", "consensus.acceptors")
        )
        if name in ("consensus.pre_vote", "consensus.check_quorum"):
            sides = [
                getattr(side.consensus, name.partition(".")[2], None) is not False for side in (one, other)
            ]
            yield from [_input(name, show(sides[0]), show(sides[1]))] * (sides[0] != sides[1])
        elif not (is_implied and "." in name):
            is_implied |= name == "kube.lease_us" and "kube.grace_us" in names
            yield _input(name, old.get(name, ""), new.get(name, ""), is_implied=is_implied)
    if not is_moved and "placement" not in names:
        before, after = ({"machines": to_plain(side)["machines"]} for side in (one, other))
        yield from _field_inputs(before, after, "")


def _starts_elected(scenario: Scenario) -> bool:
    """Return whether the initial state has a leader and no entries."""
    replicas = scenario.initial.values()
    return any(replica.leader for replica in replicas) and not any(replica.log for replica in replicas)


def _values(scenario: Scenario) -> dict[str, str]:
    values = short_values(scenario)
    if has_message(f"ui-protocol-{scenario.protocol}"):
        values["protocol"] = translate_code("ui", f"protocol-{scenario.protocol}")
    for name in values.keys() & {"zones", "regions"}:
        values[name] = str(values[name].count("+") + 1)
    profiles = [name for name in shipped_profiles() if load_profile(name).document == scenario.scheduler]
    values["scheduler"] = next(iter(profiles), show(scenario.scheduler) or "default")
    plain = {name: value for name, value in msgspec.to_builtins(scenario).items() if name not in _UNLISTED}
    return values | {path: text for path, text in _flat(plain).items() if path not in _SHORT_PATHS}


def _flat(value: Any, path: str = "") -> dict[str, str]:
    """Return the text of each value by its path. The items of a list are named as Kubernetes merges them."""
    if path in ("manifest", "object") and isinstance(value, str):
        with suppress(msgspec.DecodeError):
            value = msgspec.json.decode(value)
    if isinstance(value, dict):
        items = {f"{path}.{key}".lstrip("."): one for key, one in value.items() if "last-applied" not in key}
    elif isinstance(value, list | tuple) and value and all(isinstance(one, dict) for one in value):
        items = {f"{path}[{_item_name(one) or index}]": one for index, one in enumerate(value)}
    elif path.endswith("_us") and type(value) is int:
        return {path: exact_span_text(value)}
    else:
        return {path: show(with_unit(path, value))}
    return {key: text for name, item in items.items() for key, text in _flat(item, name).items()}


def _item_name(item: Plain) -> str:
    if isinstance(metadata := item.get("metadata"), dict):
        return f"{item.get('kind', '')} {metadata.get('name', '')}".strip()
    return str(item.get("name") or item.get("node") or "")


class _ActionNames:
    """Describes the actions of two plans, with as much detail as it takes to tell them apart."""

    def __init__(self, *plans: Plan) -> None:
        self._alike = defaultdict[tuple[str, str], list[tuple[int, Step]]](list)
        self._fields: dict[int, Plain] = {}
        for side, plan in enumerate(plans):
            for step in plan.actions:
                self._alike[step.type, span_text(step.at_us)].append((side, step))

    def text(self, step: Step, quoted: bool = True) -> str:
        if id(step) not in self._fields:
            self._describe(self._alike[step.type, span_text(step.at_us)])
        return translate("repeat-compared-action", quoted=quoted, **self._fields[id(step)])

    def _describe(self, alike: list[tuple[int, Step]]) -> None:
        """Add the exact time to actions that have the same text, and the number if one side has them twice."""
        sides, steps = zip(*alike, strict=True)
        moments = list(zip(_distinct_texts(steps), (step.at_us for step in steps), strict=True))
        times = Counter(text for text, _ in set(moments))
        counts = Counter(zip(sides, moments, strict=True))
        for step, (text, at_us) in zip(steps, moments, strict=True):
            self._fields[id(step)] = {
                "action": text,
                "time": span_text(at_us) if times[text] == 1 else exact_span_text(at_us),
                "number": step.number if max(counts[side, (text, at_us)] for side in (0, 1)) > 1 else 0,
            }


def _distinct_texts(steps: Sequence[Step]) -> Iterator[str]:
    """Describe steps by their roles. Use names if a role is ambiguous or refers to a step, whose number may differ."""
    texts = [(meaning(step), recorded_text(step)) for step in steps]
    names_per_role, roles_per_name = (Counter(pair[index] for pair in set(texts)) for index in (0, 1))
    for step, (by_role, by_name) in zip(steps, texts, strict=True):
        if _refers_to_step(step):
            yield by_name
        elif names_per_role[by_role] == 1:
            yield by_role
        elif roles_per_name[by_name] == 1:
            yield by_name
        else:
            yield translate("repeat-action-with-roles", action=by_name, roles=list(_targets(step).values()))


def _refers_to_step(step: Step) -> bool:
    return any(role.step for role in step.roles.values())


def _action_inputs(one: Plan, other: Plan, by_number: bool) -> Iterator[Input]:
    pairs, names = paired_actions(one, other, by_number), _ActionNames(one, other)
    numbers = {old.number: new.number for old, new in pairs if old and new}
    for old, new in pairs:
        if old and new:
            yield from _changed_action(old, new, numbers, names) if old != new else ()
        elif step := old or new:
            action, has = names.text(step), [bool(old), bool(new)]
            sides = [translate("repeat-side-action", action=action, has=side) for side in has]
            if step.type == "transfer-leadership":
                sides = [translate("repeat-side-transfer", time_us=step.at_us, has=side) for side in has]
            yield Input(action, [translate("repeat-taken", has=side) for side in has], sides)
    yield from _reordered(pairs, names)


def _changed_action(old: Step, new: Step, numbers: dict[int, int], names: _ActionNames) -> Iterator[Input]:
    """Name a change by the action's two sentences, unless they do not show it or the field has its own name."""
    defaults = msgspec.to_builtins(RequestSettings()) if old.type == "set-requests" else {}
    before, after = (defaults | (step.portable or step.commands[0]) for step in (old, new))
    is_replaced = (old.type, old.at_us) != (new.type, new.at_us)
    # A target that only one side has, such as the replica to read from, is a field with its own name.
    if targets(before).keys() == targets(after).keys() or len(old.commands) + len(new.commands) > 2:
        is_replaced |= not _has_same_targets(old, new, numbers)
    elif any(before[field] != after[field] for field in targets(before).keys() & targets(after).keys()):
        is_replaced = True
    skipped = {"type", *(targets(before).keys() & targets(after).keys())}
    if old.type == "partition" and (is_replaced or old.roles or old.group):
        skipped |= {"label", "groups"} if len(before["groups"]) == len(after["groups"]) else {"label"}
    for field in (before | after).keys() - skipped:
        if before.get(field) != after.get(field) and _is_in_sentence(old, new, field):
            is_replaced = True
            skipped.add(field)
    if is_replaced:
        yield Input(
            translate("repeat-input-action"),
            [names.text(step) for step in (old, new)],
            [names.text(step, quoted=False) for step in (old, new)],
        )
    rest = [{field: side[field] for field in side if field not in skipped} for side in (before, after)]
    if rest[0] != rest[1]:
        yield from _field_inputs(rest[0], rest[1], names.text(old))


def _has_same_targets(old: Step, new: Step, numbers: dict[int, int]) -> bool:
    """The same role is the same input. numbers: the counterpart of each step that a role may refer to."""
    if names_of(old) == names_of(new) and (_refers_to_step(old) or _refers_to_step(new)):
        return True
    referred = [[role.step for role in step.roles.values() if role.step] for step in (old, new)]
    return target_roles(old) == target_roles(new) and list(map(numbers.get, referred[0])) == referred[1]


def _is_in_sentence(old: Step, new: Step, field: str) -> bool:
    if field in ("manifest", "object", "replicas") or has_message(f"repeat-side-{field.replace('_', '-')}"):
        return False
    command = {name: value for name, value in old.commands[0].items() if name != field}
    command |= {field: new.commands[0][field]} if field in new.commands[0] else {}
    return recorded_text(replace(old, commands=[command])) != recorded_text(old)


def _reordered(pairs: Sequence[Pair], names: _ActionNames) -> Iterator[Input]:
    """Yield the pauses in which both sides take the same actions in another order."""
    pauses = defaultdict[int, list[tuple[Step, Step]]](list)
    for old, new in pairs:
        if old and new and old.at_us == new.at_us:
            pauses[old.at_us].append((old, new))
    for at_us, shared in pauses.items():
        orders = [sorted(shared, key=lambda pair: pair[side].number) for side in (0, 1)]
        moved = [(first[0], second[1]) for first, second in zip(*orders, strict=True) if first != second]
        if any(repeated_form(old) != repeated_form(new) for old, new in moved):
            texts = [
                translate("summary-then").join(map(names.text, side)) for side in zip(*moved, strict=True)
            ]
            yield Input(translate("repeat-input-order", time_us=at_us), texts, texts)


def _parts(path: str) -> Iterator[re.Match[str]]:
    """Match the object and the section that contain a field. Adding one of them is a single change."""
    return filter(None, (pattern.match(path) for pattern in _PARTS))


def _field_inputs(one: Plain, other: Plain, action: str) -> Iterator[Input]:
    old, new = _flat(one), _flat(other)
    parts = [{match[0] for path in side for match in _parts(path)} for side in (old, new)]
    for path in old | new:
        if added := next((one for one in _parts(path) if (one[0] in parts[0]) != (one[0] in parts[1])), None):
            is_implied = added[1] == "rollingUpdate" and "Recreate" in (*old.values(), *new.values())
            has = [added[0] in side for side in parts]
            names = [translate("repeat-side-action", action=added[1], has=one) for one in has]
            yield Input(added[1], [translate("repeat-switch", value=one) for one in has], names, is_implied)
        elif old.get(path, "") != new.get(path, ""):
            name = re.sub(r"^.*(\]|\bspec)\.", "", path)
            name = "pre_stop" if name == "lifecycle.preStop.sleep.seconds" else name
            name = "replicas_of_workload" if name == "replicas" else name
            label = re.sub(r"^manifest\[(.*?)\]\.", r"\1 ", path).replace("spec.template.spec.", "")
            if action and not path.startswith("manifest["):
                label = f"{action}{translate('list-colon')}{label}"
            yield _input(name, old.get(path, ""), new.get(path, ""), label)
