"""Reads logs as people write them, for both the state editor and scenario files.

The result is the strict form of `given`. A stored scenario is already in that form, and is never read here.
"""

from __future__ import annotations

import re
from string import ascii_lowercase

from app.consensus.given import CHOSEN_MARK, ROUND_MAX, Cell, round_of
from app.i18n import translate_code

HOLE = Cell("", "")
TEXT_MAX = 2_000

_BALLOT = r"[0-9]+(?:\.[A-Za-z]*[0-9]+)?"
_NOTHING = re.compile(r"[-_\u2013\u2014⊥∅空无]?|null|none|nil|empty", re.IGNORECASE)
_CLOSING = {"(": ")", "[": "]", "{": "}", "<": ">"}
_GROUP = r'"[^"]*"|\([^()]*\)|\[[^\[\]]*\]|\{[^{}]*\}|<[^<>]*>'
_SEPARATORS = ",;|\t"
_TOKEN = re.compile(rf"[{_SEPARATORS}]|(?:{_GROUP})\*?|(?:{_GROUP}|[^\s{_SEPARATORS}])+")
_ASCII = {0xFEE0 + code: code for code in range(0x21, 0x7F)} | str.maketrans(
    "、【】⟨⟩“”\u3000\xa0", ',[]<>""  '
)
_JOINED_ENTRIES = (
    re.compile(rf"[tT]?(?P<ballot>{_BALLOT}):(?P<value>.+)"),
    re.compile(rf"[tT]?(?P<ballot>{_BALLOT})\((?P<value>.+)\)"),
    re.compile(rf"(?P<value>.+)@[tT]?(?P<ballot>{_BALLOT})"),
    re.compile(rf"[(\[{{<] *[tT]?(?P<ballot>{_BALLOT})[,:; ] *(?P<value>[^,]+)[)\]}}>]"),
    re.compile(rf"[(\[{{<](?P<value>[^,]+), *[tT]?(?P<ballot>{_BALLOT}) *[)\]}}>]"),
    re.compile(rf"[(\[](?P<ballot>{_BALLOT})(?P<value>)[)\]]"),
)


class NotationError(ValueError):
    """Text that has no single reading. `where` is its path within `initial`."""

    def __init__(self, code: str, protocol: str, text: object, limit: int = ROUND_MAX) -> None:
        fields = {"protocol": protocol, "text": str(text).strip()[:60], "limit": limit}
        super().__init__(translate_code("initial", f"notation-{code}", fields))
        self.where: tuple[str, ...] = ()


def simplified(text: str, protocol: str) -> str:
    """Convert full-width characters to ASCII, and every form of assignment to `x=1`. Raises NotationError."""
    if len(text) > TEXT_MAX:
        raise NotationError("unreadable", protocol, text)
    text = re.sub(" +", " ", text.translate(_ASCII))
    text = re.sub(r"(?<=[0-9]) ?(?:->|→) ?(?=[0-9])", ",", text)
    return re.sub(r" ?(?:←|<-|:=|=) ?", "=", text).rstrip().lstrip(" ")


def read_log(text: str, protocol: str, *, is_item: bool = False, pairs: bool = False) -> list[Cell]:
    """Read a log, or a part of one. Raises NotationError.

    is_item: the text is an item of a list, so it is one entry unless it is clearly several.
    pairs: two numbers are a ballot and its value.
    """
    pieces: list[list[str]] = [[]]
    plain = re.sub(r"(?<=[0-9]): ", ":", _unwrapped(simplified(text, protocol).strip("|"), protocol))
    plain = re.sub(r"(?i)(^|[,;(] ?)(?:term|ballot) (?=[0-9])", r"\1", re.sub(r"∞ ([\w=]+)", r"\1*", plain))
    for token in _TOKEN.findall(re.sub(r" \*(?=$|[\s,;|])", CHOSEN_MARK, plain)):
        if token in _SEPARATORS:
            pieces.append([])
        else:
            pieces[-1].append(token)
    if protocol == "raft" and (named := _named_entries([word for piece in pieces for word in piece])):
        return named
    for piece in map(" ".join, pieces if len(pieces) > 1 else ()):
        if re.fullmatch(r"[0-9]+ [0-9]+\*?", piece):
            raise NotationError("ambiguous", protocol, piece)
    is_item |= len(pieces) > 1
    return [cell for words in pieces for cell in _read_piece(words, protocol, is_item, pairs)]


def _unwrapped(text: str, protocol: str) -> str:
    """Remove the brackets around a whole log, but not those of a single entry such as `(3, x)`."""
    if not text or _CLOSING.get(text[0]) != text[-1]:
        return text
    inner = text[1:-1]
    if text[-1] in re.sub(_GROUP, "", inner):
        return text
    entry = _joined_entry(text)
    if entry and re.fullmatch(r"[^\W\d][^\s*]*", entry.value) and not _NOTHING.fullmatch(entry.value):
        return text
    is_pair = entry and re.fullmatch(r'[0-9]+|"[^"]*"|[^0-9]+', entry.value)
    return text if is_pair and text[0] in "(<" and protocol != "raft" else inner


def _named_entries(words: list[str]) -> list[Cell]:
    """Read `a1 a2 c3`, the names that the lessons use: a letter for the term, and the index."""
    if all(re.fullmatch(f"[a-r]{index}", word) for index, word in enumerate(words, 1)):
        return [Cell(str(ascii_lowercase.index(word[0]) + 1), "") for word in words]
    return []


def _joined_entry(word: str) -> Cell | None:
    for form in _JOINED_ENTRIES:
        if match := form.fullmatch(word.removesuffix(CHOSEN_MARK)):
            return Cell(match["ballot"].lower(), match["value"].strip(), word.endswith(CHOSEN_MARK))
    return None


def _read_piece(words: list[str], protocol: str, is_item: bool, pairs: bool) -> list[Cell]:
    """Read the words between two separators."""
    text = " ".join(words)
    if len(words) == 2 and pairs and re.fullmatch(rf"{_BALLOT} [0-9]+\*?", text):
        return [_checked(_whole(words), protocol, text)]
    cells: list[Cell] = []
    is_open = False  # The last entry can take more words for its value.
    for word, following in zip(words, [*words[1:], "0"], strict=False):
        bare, chosen = word.removesuffix(CHOSEN_MARK), word.endswith(CHOSEN_MARK)
        last = cells[-1] if is_open else HOLE
        ballot = re.fullmatch(f"{'[tT]?' if text[0] in 'tT' else ''}({_BALLOT})", bare)
        if ballot and not (bare.isdigit() and "." in last.ballot and not last.value):
            # In `1 add 5`, the number may belong to the command.
            if bare.isdigit() and following[0].isdigit() and not re.search('^$|=|^no-?op$|"$', last.value):
                _checked(last, protocol, text)
                if is_item:
                    return [_checked(_whole(words), protocol, text)]
                raise NotationError("ambiguous", protocol, text)
            cells.append(Cell(ballot[1].lower(), "", chosen))
        elif is_item and is_open and len(words) == 2:
            cells[-1] = Cell(last.ballot, bare, chosen)
        elif entry := HOLE if _NOTHING.fullmatch(word) else _joined_entry(word):
            # `(2, 1)` may be an index and a term, in either order.
            if (protocol == "raft" or ":" in word) and entry.value.isdigit():
                raise NotationError("ambiguous", protocol, word)
            cells.append(entry)
            is_open = False
            continue
        elif is_open and not (chosen and "=" in last.value):
            cells[-1] = Cell(last.ballot, f"{last.value} {bare}".strip(), chosen)
        else:
            cells.append(Cell("", bare, chosen))
        is_open = not chosen
    return [_checked(cell, protocol, text) for cell in cells] or [HOLE]


def _whole(words: list[str]) -> Cell:
    value = " ".join(words[1:])
    return Cell(words[0].lower(), value.removesuffix(CHOSEN_MARK), value.endswith(CHOSEN_MARK))


def _checked(cell: Cell, protocol: str, text: str) -> Cell:
    """Return an entry without the quotes or parentheses around its value. Raises NotationError."""
    number, dot, _ = cell.ballot.partition(".")
    has_ballot = round_of(number) if cell.ballot else cell.chosen or cell == HOLE
    is_quoted = re.fullmatch(r'"[^"]+"|\([^()]*=[^()]*\)', cell.value)
    is_value = re.fullmatch(
        r"(?:[-+]?\w[^()\[\]{}\"]*)?", re.sub(r"(?<=[\w=])(?:" + _GROUP + ")", "", cell.value)
    )
    if not has_ballot or not (is_quoted or is_value) or (protocol == "raft" and (dot or cell.chosen)):
        raise NotationError("unreadable", protocol, text)
    return Cell(cell.ballot, cell.value[1:-1] if is_quoted else cell.value, cell.chosen)


def read_acceptor(text: str) -> dict[str, str]:
    """Read a single-decree acceptor's ballot and value, which its promise may precede. Raises NotationError."""
    protocol = "singledecree"
    plain = simplified(text, protocol).strip("| \t")
    plain = re.sub(r"(?i)^(?:n|ballot)=([\w.]+),? (?:v|value)=", r"\1 ", plain)
    if entry := _joined_entry(plain):
        plain = f"{entry.ballot} {entry.value}"
    words = re.findall(r'"[^"]*"|[^\s,;:|()<>\[\]]+', plain)
    fields = {}
    if len(words) == 2 and _NOTHING.fullmatch(words[1]):
        words.append(words[1])
    if (
        len(words) == 3
        and re.fullmatch(_BALLOT, words[0])
        and (re.fullmatch(_BALLOT, words[1]) or _NOTHING.fullmatch(words[1]))
    ):
        fields["promised"] = words.pop(0).lower()
    if all(_NOTHING.fullmatch(word) or word == "0" for word in words):
        return fields
    is_several = any(re.fullmatch(_BALLOT, word) for word in words[1:]) and len(words) > 2
    if is_several or not re.fullmatch(_BALLOT, words[0]):
        raise NotationError("unreadable", protocol, text)
    cell = _checked(Cell(words[0].lower(), " ".join(words[1:])), protocol, text)
    return fields | {"accepted": cell.ballot} | ({"value": cell.value} if cell.value else {})
