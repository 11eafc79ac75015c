"""Reads a whole state as people write it: an `initial` section, or text with one replica on each line."""

from __future__ import annotations

import re
from typing import Any

from app.consensus.given import CHOSEN_MARK, ENTRIES_MAX, Cell
from app.consensus.notation import HOLE, NotationError, read_acceptor, read_log, simplified

Fields = dict[str, Any]

_NAME = r"(?:server|node|replica|acceptor|follower|peer|log|服务器|节点|副本|接受者|[snr]|a(?! |[0-9]+,? [a-r]2\b))"
_LABEL = re.compile(
    rf"(?:{_NAME} ?(?P<number>[0-9]{{1,2}})\b|(?P<leader>leader|领导者)"
    rf"|(?:{_NAME} )?(?:\(?[a-z]\)|[a-z](?=[:.\t]| [0-9]+ [0-9]))|follower|跟随者)"
    r"(?: ?\((?P<notes>(?:[, ]*(?:leader|follower|crashed|down|term[ =][0-9]{1,3}))+)\))?"
    r"(?: ?[:=.] ?[|\t]?| ?[|\t,]| (?!- )|$)",
    re.IGNORECASE,
)
_HEADING = re.compile(
    r"(?:(?:log )?index|slot|索引|槽位)(?P<numbers>[\s:|,0-9]*)|[-:| ]*---[-:| ]*", re.IGNORECASE
)
_NEXT_REPLICA = re.compile(r" / |[;,]? (?=[SsAa][0-9]:)")
_THREE_NUMBERS = re.compile(r"(?<![\w.=])[0-9]{1,3} +[0-9]{1,3} +[0-9]{1,3}(?![\w.])")


def read_lines(text: str, protocol: str, first: int, limit: int) -> dict[str, Fields]:
    """Read one replica from each line that is not blank. Raises NotationError.

    first: the number of the first line's replica, unless that line names it.
    limit: the highest number.
    """
    lines = [
        simplified(part, protocol).lstrip("| ")
        for line in text.splitlines()
        for part in _NEXT_REPLICA.split(line)
    ]
    labelled = [(line, _LABEL.match(line)) for line in lines if line and not _is_heading(line)]
    from_zero = any(label and label["number"] == "0" for _, label in labelled)
    replicas: dict[str, Fields] = {}
    number = first - 1
    for line, label in labelled:
        number = int(label["number"]) + from_zero if label and label["number"] else number + 1
        node = f"{'a' if protocol == 'singledecree' else 's'}{number}"
        if node in replicas or not 1 <= number <= limit:
            raise NotationError("repeated" if node in replicas else "replicas", protocol, line, limit)
        replica = _read_replica(line[label.end() :] if label else line, protocol)
        replicas[node] = replica | (_label_fields(label) if label else {})
    return replicas


def _is_heading(line: str) -> bool:
    """Return whether a line is a table's rule, or numbers its columns from 1."""
    heading = _HEADING.fullmatch(line)
    return heading is not None and all(
        text == str(index) for index, text in enumerate(re.findall("[0-9]+", heading["numbers"] or ""), 1)
    )


def _label_fields(label: re.Match[str]) -> Fields:
    notes = (label["notes"] or "").lower()
    fields: Fields = {"term": int(term[0])} if (term := re.search("[0-9]+", notes)) else {}
    flags = {"leader": label["leader"] or "leader" in notes, "down": "crashed" in notes or "down" in notes}
    return fields | {name: True for name, is_set in flags.items() if is_set}


def read_initial(initial: Any, protocol: str) -> Any:
    """Convert an `initial` section to its strict form, and leave errors of type to the schema. Raises NotationError."""
    if not isinstance(initial, dict):
        raise NotationError("section", protocol, "")
    # In Paxos, `[2 7]` is a ballot and its value, unless another log is clearly written with spaces.
    pairs = protocol != "raft" and not _THREE_NUMBERS.search(str(initial))
    replicas = {}
    for node, replica in initial.items():
        name = node if str(node).lower() in initial else str(node).lower()
        try:
            replicas[name] = _read_replica(replica, protocol, pairs)
        except NotationError as error:
            error.where = (node, "log") if isinstance(replica, dict) and "log" in replica else (node,)
            raise
    return replicas


def _read_replica(replica: Any, protocol: str, pairs: bool = False) -> Fields:
    name = "accepted" if protocol == "singledecree" else "log"
    fields = dict(replica) if isinstance(replica, dict) else {name: replica}
    written = fields.pop(name, None)
    if written is None:
        return fields
    if name == "log":
        return fields | {"log": _read_entries(written, protocol, pairs)}
    if "value" in fields or isinstance(written, int | float | dict):
        return fields | {name: written}
    return read_acceptor(_as_text(written)) | fields


def _as_text(written: Any) -> str:
    return f"[{', '.join(map(_as_text, written))}]" if isinstance(written, list | tuple) else str(written)


def _read_entries(log: Any, protocol: str, pairs: bool) -> list[Any]:
    # YAML splits `[(1, x), (2, y)]` at every comma.
    if isinstance(log, list | tuple) and not any(re.fullmatch(r"[(<][^)>]*", str(item)) for item in log):
        entries = [entry for item in log for entry in _read_item(item, protocol, pairs, len(log) == 1)]
    else:
        entries = [_strict(cell) for cell in read_log(_as_text(log), protocol)]
        while entries and entries[-1] is None:
            entries.pop()
    if len(entries) > ENTRIES_MAX:
        raise NotationError("entries", protocol, _as_text(log), ENTRIES_MAX)
    return entries


def _read_item(item: Any, protocol: str, pairs: bool, is_alone: bool) -> list[Any]:
    if not isinstance(item, str | list | tuple):
        return [item]
    # Someone who separates entries with commas means a ballot and a value.
    if not is_alone and re.fullmatch(r"[0-9][\w.]* \w[^\s←<:]*", str(item)):
        return [item]
    try:
        return [_strict(cell) for cell in read_log(_as_text(item), protocol, is_item=True, pairs=pairs)]
    except NotationError:
        if not isinstance(item, str) or re.match(r"[0-9.]+\s+[0-9.]+\*?\s|[(\[]", item):
            raise
        # Any text can be the value of one entry. The protocol's rules report an invalid term or ballot.
        return [item]


def _strict(cell: Cell) -> str | Fields | None:
    """Return an entry in its short form if that has only one reading, and otherwise in its long form."""
    if cell == HOLE:
        return None
    if re.fullmatch(r"(?:[^\W\d][\w=-]*)?", cell.value):
        return f"{cell.ballot} {cell.value}".strip() + CHOSEN_MARK * cell.chosen
    return {"ballot": cell.ballot or None, "value": cell.value, "chosen": cell.chosen}
