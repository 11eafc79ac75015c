"""Reads a whole state as people write it: an `initial` section, or text with one replica on each line."""

from __future__ import annotations

import re
from typing import Any

from app.consensus.given import CHOSEN_MARK, ENTRIES_MAX, Cell
from app.consensus.notation import HOLE, NotationError, read_acceptor, read_log, simplified

Fields = dict[str, Any]

_NAME = r"(?:server|node|replica|acceptor|follower|peer|log|服务器|节点|副本|接受者|[snrp]|a(?! |[0-9]+,? [a-r]2\b))"
_NOTE = r"(?:leader|领导者|crashed|宕机|(?:current ?term|commit ?index|commit|term)=[0-9]{1,3})"
_NOTES = rf"\((?:[, ]*(?:{_NOTE}|follower|down|(?:term|commit) [0-9]{{1,3}}))+\)"
_LABEL = re.compile(
    rf"(?:{_NAME}[ _]?(?P<number>[0-9]{{1,2}})\b|(?P<leader>leader(?: (?:for|of|in) term [0-9]{{1,3}})?|领导者)"
    rf"|(?:{_NAME} )?(?:\(?[a-z]\)|[a-z](?=[:.\t]| [0-9]+ [0-9]))|follower|跟随者)"
    rf"(?: ?(?P<notes>{_NOTES}))?"
    r"(?: ?[:=.] ?[|\t]?| ?[|\t,]| (?!- )|$)",
    re.IGNORECASE,
)
_FINAL_NOTES = re.compile(rf"(?:[ ,;|\t]{_NOTE}|[ ,;|\t]?{_NOTES})(?=[ ,;|\t]*$)", re.IGNORECASE)
_RULE = r"[-:| ]*---[-:| ]*"
_HEADING = re.compile(
    r"(?:(?:log )?index|slot|entry|position|(?:server|node|replica)(?= ?[|\t,])|(?:日志)?索引|槽位)"
    rf"(?P<numbers>[\s:|,0-9]*)|{_RULE}",
    re.IGNORECASE,
)
_NEXT_REPLICA = re.compile(r" / |(?:[;,] ?| )(?=(?:[SsAa]|节点|服务器)[0-9]:)")
_NEXT_NAME = re.compile(r"[;,]? (?=[SA][2-9] [0-9(\[])")
_THREE_NUMBERS = re.compile(r"(?<![\w.=])[0-9]{1,3} +[0-9]{1,3} +[0-9]{1,3}(?![\w.])")
_SUBSCRIPTS = str.maketrans("₀₁₂₃₄₅₆₇₈₉", "0123456789")


def read_lines(text: str, protocol: str, first: int, limit: int) -> dict[str, Fields]:
    """Read one replica from each line that is not blank. Raises NotationError.

    first: the number of the first line's replica, unless that line names it.
    limit: the highest number.
    """
    labelled = [(line, _LABEL.match(line)) for line in _replica_lines(text, protocol)]
    numbers = [label and label["number"] for _, label in labelled]
    # Names start at 0, or the followers are numbered from 1 after their leader.
    offset = "0" in numbers or (numbers[:2] == [None, "1"] and labelled[0][1] is not None)
    replicas: dict[str, Fields] = {}
    number = first - 1
    for line, label in labelled:
        number = int(label["number"]) + offset if label and label["number"] else number + 1
        node = f"{'a' if protocol == 'singledecree' else 's'}{number}"
        if node in replicas or not 1 <= number <= limit:
            raise NotationError("repeated" if node in replicas else "replicas", protocol, line, limit)
        notes = f"{label['leader'] or ''} {label['notes'] or ''}" if label else ""
        replicas[node] = _read_replica(line[label.end() :] if label else line, protocol) | _note_fields(notes)
    return replicas


def _replica_lines(text: str, protocol: str) -> list[str]:
    """Split text into one line for each replica, without a table's heading."""
    rows = [_plain_row(row, protocol) for row in text.splitlines() if row.strip()]
    # In Markdown, a single rule follows the header. With more rules, the first row may be a log.
    rules = [index for index, row in enumerate(rows) if re.fullmatch(_RULE, row)]
    if rules == [1] and "|" in rows[1] and _is_heading(f"index {rows[0]}"):
        del rows[0]
    rows = [row for row in rows if row.strip("| ") and not _is_heading(row.lstrip("| \t"))]
    is_numbered = len(rows) > 1 and "2" in rows[0] and _is_heading(f"index {rows[0]}")
    label = is_numbered and _LABEL.match(rows[1].lstrip("| "))
    # Bare column numbers could be a log, unless the corner cell is empty or the first replica follows.
    if label and (label["number"] in ("0", "1") or re.match(r"\t|\| ?\|", rows[0])):
        del rows[0]
    # For an acceptor, `1: 7` is a ballot and its value.
    mark = r"[.)] " if protocol == "singledecree" else r"(?:[.)] |: ?[0-9\[])"
    if len(rows) > 1 and all(re.match(f"{n}{mark}", row) for n, row in enumerate(rows, 1)):
        rows = [re.sub(r"([0-9]+). ?", r"n\1: ", row, count=1) for row in rows]
    lines: list[str] = []
    for part in (part.lstrip("| ") for row in rows for part in _split_row(row, protocol)):
        if lines and lines[-1].endswith(":") and _LABEL.fullmatch(lines[-1]) and not _LABEL.match(part):
            lines[-1] += f" {part}"
        elif part:
            lines.append(part)
    return lines


def _plain_row(row: str, protocol: str) -> str:
    """Simplify a line, and remove its bullet, its full stop and the markup of a LaTeX table."""
    row = simplified(row.translate(_SUBSCRIPTS), protocol)
    if latex := re.fullmatch(r"(.*&.*)\\\\(?: ?\\hline)?", row):
        row = latex[1].replace("&", "|").rstrip()
    bullet = "[-*•]" if protocol == "raft" else "•"
    return re.sub(rf"^{bullet} (?=\S)|(?<=[\w)\]])[.。]$", "", row)


def _split_row(row: str, protocol: str) -> list[str]:
    """Split a line that has several replicas."""
    # Groups of two numbers could be the entries of one log, each with its index.
    logs = re.split(r"; ?|(?<=\]),? ?(?=\[)", re.sub(r"^\[ ?(\[.*\]) ?\]$", r"\1", row))
    is_numeric = all(re.fullmatch(r"[0-9, \[\]]*", log) for log in logs)
    if protocol != "singledecree" and is_numeric and any(len(re.findall("[0-9]+", log)) > 2 for log in logs):
        return logs
    parts = _NEXT_NAME.split(row) if re.match("[SA]1 ", row) else [row]
    return [one for part in parts for one in _NEXT_REPLICA.split(part)]


def _is_heading(line: str) -> bool:
    """Return whether a line is a table's rule, or numbers its columns from 1."""
    heading = _HEADING.fullmatch(line)
    return heading is not None and all(
        text == str(index) for index, text in enumerate(re.findall("[0-9]+", heading["numbers"] or ""), 1)
    )


def _note_fields(notes: str) -> Fields:
    notes = notes.lower()
    numbers = {name: int(number) for name, number in re.findall("(term|commit)[a-z =]+([0-9]+)", notes)}
    flags = {"leader": "leader|领导者", "down": "crashed|down|宕机"}
    return numbers | {name: True for name, words in flags.items() if re.search(words, notes)}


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
    if name == "log" and isinstance(written, str):
        written = simplified(written, protocol)
        while note := _FINAL_NOTES.search(written):
            written, fields = written[: note.start()], _note_fields(note[0]) | fields
        if len(_split_row(written, protocol)) > 1:
            raise NotationError("several", protocol, written)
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
