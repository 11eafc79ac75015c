"""Apply a change to a plan."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from app.experiments.repeat.interpret import names_of
from app.experiments.repeat.plan import Plain, Plan, RepeatError, Role, Step
from app.experiments.repeat.roles import targets
from app.i18n import format_rejection
from app.i18n.validation import validation_message
from app.orchestration.api.secrets import Sealed, SecretValues
from app.orchestration.objects.node import NO_EXECUTE, OUT_OF_SERVICE
from app.scenarios.document import parse_document
from app.scenarios.library import load_profile, shipped_profiles, with_profile
from app.scenarios.pasted import with_manifests
from app.scenarios.redaction import redact_command
from app.scenarios.redaction.placeholders import Placeholders
from app.scenarios.settings import with_settings, without_credentials
from app.scenarios.topology import voters
from app.scenarios.yaml_text import ManifestTextError
from app.vocabulary.base import Refused
from app.vocabulary.ids import SECOND
from app.world.registry import decode_command
from app.world.scenario import Scenario, to_plain
from app.world.services.protocol import SetRequests

RESTART_US = 15 * SECOND
TRANSFER_DELAY_US_MAX = 60 * SECOND
"""How long after the end of the run an added transfer may come."""
_RESTART = {"type": "restart-node"}
_OUT_OF_SERVICE = {"type": "taint-node", "key": OUT_OF_SERVICE, "effect": NO_EXECUTE}
_HEALTHY_FOLLOWER = Role("follower", traits=("cut off False", "faulty False"))


class Transfer(Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """An added transfer of the leadership. node: by default, a follower without a fault."""

    at_us: int
    node: str = ""


class Change(Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """What differs in a repetition. Actions are given by their numbers.

    settings: as for `--set`. `scheduler` may also name a built-in profile.
    edit: new values for fields of an action's command. None removes a field.
    pin: the actions that keep their recorded names on both sides.
    restart: the kills whose nodes are restarted `RESTART_US` later.
    out_of_service: the kills whose compute nodes get the out-of-service taint `RESTART_US` later.
    transfer: a transfer of the leadership to add.
    """

    settings: dict[str, Any] = {}
    remove: list[int] = []
    edit: dict[int, Plain] = {}
    pin: list[int] = []
    restart: list[int] = []
    out_of_service: list[int] = []
    transfer: Transfer | None = None


def both_sides(plan: Plan, change: Change) -> tuple[Plan, Plan]:
    """Return a plan without and with a change that `validated` has returned. Raises SettingError."""
    steps = [replace(one, roles={}, group=None) if one.number in change.pin else one for one in plan.steps]
    plan = replace(plan, steps=steps)
    steps = [
        _edited(one, change.edit.get(one.number, {})) for one in steps if one.number not in change.remove
    ]
    if repairs := list(_repairs(plan, change)):
        steps = sorted(steps + repairs, key=lambda step: step.at_us)
        plan = replace(plan, until_us=max(plan.until_us, steps[-1].at_us))
    changed = replace(plan, steps=steps)
    if plan.slowed_us is not None and changed.slowed_us != plan.slowed_us:
        changed = replace(changed, removed_slowdown_us=plan.slowed_us)
    if (
        change.settings
        and (scenario := changed_scenario(plan.scenario(), change.settings)) != plan.scenario()
    ):
        changed = replace(changed, scenario_text=msgspec.json.encode(to_plain(scenario)).decode())
    return plan, replace(changed, is_exact=plan.is_exact and changed == plan)


def _repairs(plan: Plan, change: Change) -> Iterator[Step]:
    """Yield the steps that restart or taint whatever nodes the chosen kills hit, and any added transfer."""
    number = max((step.number + len(step.commands) for step in plan.steps), default=1)
    for step in plan.steps:
        for kills, command in ((change.restart, _RESTART), (change.out_of_service, _OUT_OF_SERVICE)):
            if step.number in kills:
                roles = dict.fromkeys(names_of(step), Role("earlier", step=step.number))
                commands = [{**command, "node": node} for node in roles]
                yield Step(number, step.at_us + RESTART_US, commands, roles)
                number += len(commands)
    if transfer := change.transfer:
        node = transfer.node or voters(plan.scenario())[0]
        roles = {} if transfer.node else {node: _HEALTHY_FOLLOWER}
        yield Step(number, transfer.at_us, [{"type": "transfer-leadership", "node": node}], roles)


def changed_scenario(scenario: Scenario, settings: Mapping[str, Any]) -> Scenario:
    """Raises SettingError."""
    if isinstance(settings, Mapping) and settings.get("scheduler") in shipped_profiles():
        scenario = with_profile(scenario, load_profile(settings["scheduler"]))
        settings = {name: value for name, value in settings.items() if name != "scheduler"}
    return replace(with_settings(scenario, settings), about=scenario.about)


def validated(plan: Plan, change: Change, placeholders: Placeholders | None = None) -> Change:
    """Return a change with its manifests as JSON, and without Secret values. Raises RepeatError or SettingError.

    placeholders: for a user's change, which may have the credentials of a real cluster.
    """
    steps = {step.number: step for step in plan.steps}
    kills = (*change.restart, *change.out_of_service)
    for number in (*change.remove, *change.edit, *change.pin, *kills):
        if number not in steps:
            raise RepeatError("action", number=number, numbers=[one for one in steps if steps[one].is_listed])
        if number in kills and steps[number].type != "kill-node":
            raise RepeatError("not-a-kill", number=number)
    if change.transfer and change.transfer.at_us > plan.until_us + TRANSFER_DELAY_US_MAX:
        raise RepeatError("late-transfer", most_us=TRANSFER_DELAY_US_MAX)
    secrets = SecretValues(Sealed(step.commands[0], {}) for step in plan.steps if change.edit)
    edit = {
        number: _validated_fields(steps[number], fields, secrets, placeholders)
        for number, fields in change.edit.items()
    }
    settings = without_credentials(change.settings, placeholders)
    return replace(change, edit=edit, settings=dict(settings))


def _validated_fields(
    step: Step, fields: Plain, secrets: SecretValues, placeholders: Placeholders | None
) -> Plain:
    types = (step.type, "add-learner") if step.type == "add-replica" else (step.type,)
    if len(step.commands) > 1 or fields.get("type", step.type) not in types or "accepted" in fields:
        raise RepeatError("not-editable", number=step.number)
    try:
        merged = _merged(step.commands[0], fields)
        if isinstance(fields.get("object"), str):
            merged["object"] = msgspec.json.encode(parse_document(fields["object"], "object")).decode()
        merged = with_manifests(merged) if "manifest" in fields else merged
        command, sealed = secrets.seal_command(
            decode_command(redact_command(merged, placeholders) if placeholders else merged)
        )
    except ManifestTextError as error:
        command = error.refused
    except (msgspec.ValidationError, RecursionError) as error:
        command = Refused("command-malformed", {"problem": validation_message(error)})
    if isinstance(refused := command.refusal() if type(command) is SetRequests else command, Refused):
        raise RepeatError("edit", number=step.number, problem=format_rejection(refused.code, refused.fields))
    secrets.remember(sealed)
    return msgspec.json.decode(
        msgspec.json.encode({name: sealed.command.get(name) for name in fields}), type=Plain
    )


def _merged(command: Plain, fields: Plain) -> Plain:
    return {
        name: value for name, value in (command | fields).items() if value is not None or name not in fields
    }


def _edited(step: Step, fields: Plain) -> Step:
    old, new = step.commands[0], _merged(step.commands[0], fields)
    if new == old:
        return step
    if new.get("groups") != old.get("groups"):
        return Step(step.number, step.at_us, [new])
    renamed = {str(old[one]): str(new[one]) for one in targets(new) if old.get(one) not in (None, new[one])}
    step = replace(
        step, commands=[new], portable=step.portable and _merged(step.portable, fields), renamed=renamed
    )
    kept = set(names_of(step)) - set(renamed.values())
    return replace(step, roles={name: role for name, role in step.roles.items() if name in kept})
