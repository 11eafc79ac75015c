"""Server-side apply: each manager says what it wants of an object, and only that.

What a manager said before and says no more goes, unless another wants it too. Two that want different things of one field
conflict, until one of them forces it.

Source: kubernetes.io, "Server-Side Apply".
"""

from __future__ import annotations

from typing import Any

from app.kubeapi.patches import key_of
from app.orchestration.status import ApiError

Path = tuple[Any, ...]
Wanted = dict[str, dict[str, Any]]
"""Manager -> what it applied last, whole."""
_NOT_OWNED = (("apiVersion",), ("kind",), ("metadata", "name"), ("metadata", "namespace"))


def applied(
    current: dict[str, Any], wanted: Wanted, manager: str, new: dict[str, Any], force: bool
) -> dict[str, Any]:
    """The object with what a manager wants now. Raises: ApiError with all conflicts."""
    before, after = leaves(wanted.get(manager, {})), leaves(new)
    others = {name: leaves(said) for name, said in wanted.items() if name != manager}
    conflicts = [
        (name, path)
        for path, value in after.items()
        for name, said in others.items()
        if path in said and said[path] != value
    ]
    if conflicts and not force:
        raise _conflict(conflicts)
    gone = [
        path for path in before if path not in after and not any(path in said for said in others.values())
    ]
    result: dict[str, Any] = laid_over(current, new)
    for path in gone:
        _remove(result, path)
    return result


def given_up(wanted: Wanted, manager: str, new: dict[str, Any]) -> Wanted:
    """What each manager wants after `manager` forced its own: the others no more want otherwise."""
    after = leaves(new)
    left: Wanted = {}
    for name, said in wanted.items():
        kept = laid_over({}, said)
        for path, value in leaves(said).items():
            if path in after and after[path] != value:
                _remove(kept, path)
        left[name] = kept
    return {**left, manager: new}


def leaves(thing: Any, path: Path = (), name: str = "") -> dict[Path, Any]:
    """Every field that is said, by its path; items of lists with keys by their key."""
    if isinstance(thing, dict) and thing:
        found: dict[Path, Any] = {}
        for field, value in thing.items():
            found |= leaves(value, (*path, field), field)
        return {one: value for one, value in found.items() if one not in _NOT_OWNED}
    key = key_of(name, thing) if isinstance(thing, list) else ""
    if key:
        found = {}
        for item in thing:
            found |= leaves(item, (*path, (key, item[key])))
        return found
    return {path: thing} if path else {}


def laid_over(target: Any, new: Any, name: str = "") -> Any:
    """`new` over `target`; nothing goes but what is said otherwise."""
    if isinstance(new, dict):
        found = dict(target) if isinstance(target, dict) else {}
        for field, value in new.items():
            found[field] = laid_over(found.get(field), value, field)
        return found
    if isinstance(new, list) and isinstance(target, list):
        key = key_of(name, [*target, *new])
        if key:
            found_list = list(target)
            for item in new:
                at = next((at for at, one in enumerate(found_list) if one[key] == item[key]), None)
                if at is None:
                    found_list.append(item)
                else:
                    found_list[at] = laid_over(found_list[at], item)
            return found_list
    return list(new) if isinstance(new, list) else new


def _remove(thing: Any, path: Path) -> None:
    *above, last = path
    for step in above:
        if isinstance(step, tuple):
            thing = next((one for one in thing or () if one.get(step[0]) == step[1]), None)
        else:
            thing = thing.get(step) if isinstance(thing, dict) else None
    if isinstance(thing, dict):
        thing.pop(last, None)
        return
    if isinstance(thing, list) and isinstance(last, tuple):
        thing[:] = [one for one in thing if one.get(last[0]) != last[1]]


def _conflict(conflicts: list[tuple[str, Path]]) -> ApiError:
    causes = [
        {"reason": "FieldManagerConflict", "message": f'conflict with "{name}"', "field": shown(path)}
        for name, path in conflicts
    ]
    said = ", ".join(f'"{name}": {shown(path)}' for name, path in conflicts[:5])
    plural = "s" if len(conflicts) > 1 else ""
    return ApiError(
        "Conflict",
        f"Apply failed with {len(conflicts)} conflict{plural}: conflict{plural} with {said}",
        {"causes": causes},
    )


def shown(path: Path) -> str:
    """`.spec.containers[name="c"].image`."""
    return "".join(f'[{step[0]}="{step[1]}"]' if isinstance(step, tuple) else f".{step}" for step in path)
