"""Histories of Maelstrom's workloads, each with its expected anomalies."""

from __future__ import annotations

from typing import Any


def op(f: str, value: Any, result: Any, process: int = 0, end: str = "ok", final: bool = False) -> list[dict]:
    common = {"process": process, "f": f, "final?": final}
    return [common | {"type": "invoke", "value": value}, common | {"type": end, "value": result}]


def add(value: int, process: int = 0, end: str = "ok") -> list[dict]:
    return op("add", value, value, process, end)


def final(value: Any, process: int = 0) -> list[dict]:
    return op("read", None, value, process, final=True)


def send(message: str, offset: int = 0, process: int = 0, end: str = "ok") -> list[dict]:
    result = [offset, message] if end == "ok" else message
    return op("send", [["send", "k", message]], [["send", "k", result]], process, end)


def poll(pairs: str, process: int = 9) -> list[dict]:
    """Build a poll. `0a 2b` returns a at offset 0 and b at offset 2."""
    return op(
        "poll", [["poll"]], [["poll", {"k": [[int(pair[0]), pair[1]] for pair in pairs.split()]}]], process
    )


ASSIGN = op("assign", ["k"], ["k"], 9)
ABC = send("a", 0) + send("b", 2) + send("c", 5)
CASES: dict[str, list[tuple[list[dict], list[str]]]] = {
    "echo": [
        (op("echo", "x", "x") + op("echo", "y", {"type": "echo_ok", "echo": "y"}), []),
        (op("echo", "x", {"type": "echo_ok"}), ["wrong-echo"]),
        (op("echo", 1, True), ["wrong-echo"]),
    ],
    "unique-ids": [
        (op("generate", None, 1) + op("generate", None, "1") + op("generate", None, 1, end="fail"), []),
        (op("generate", None, [1, 2]) + op("generate", None, [1, 2], 1), ["duplicated"]),
    ],
    "set": [
        (add(1) + op("read", None, []) + final([1]) + final([1], 1), []),
        (add(1) + final([]) + final([], 1) + final([1], 2), ["lost"]),
    ],
    "pn-counter": [
        (add(3) + op("read", None, 0) + add(-2, 1, "info") + final(3) + final(1, 2), []),
        (add(3) + final(0) + final(3, 1), ["out-of-bounds"]),
        (add(3) + add(4, 1, "info") + final(5), ["impossible-sum"]),
    ],
    "kafka": [
        (ABC + poll("0a") + poll("") + poll("2b"), []),
        (ABC + poll("0a 2b") + ASSIGN + poll("0a") + ASSIGN + poll("5c"), []),
        (send("a", end="info") + poll("3a"), []),
        (send("a", 0) + send("b", 0, 1) + poll("0a"), ["inconsistent-offsets"]),
        (send("a", 0) + poll("0a 1a"), ["duplicate"]),
        (send("a", end="fail") + poll("0a") + poll("0a", 8), ["G1a"]),
        (poll("0a") + send("a", 0), ["unexpected"]),
        (ABC + poll("2b 5c"), ["lost-write"]),
        (ABC + poll("0a 2b", 8) + poll("0a 5c"), ["poll-skip"]),
        (ABC + poll("0a 2b", 8) + poll("0a") + poll("5c"), ["poll-skip"]),
        (ABC + poll("0a 2b") + poll("2b"), ["nonmonotonic-poll"]),
        (send("a", 1) + send("b", 0) + poll("0b 1a"), ["nonmonotonic-send"]),
        (ABC + poll("0a") + op("assign", ["k"], {"k": 5}, 8), ["premature-commit"]),
        (ABC + poll("0a 2b") + op("poll", [["poll"]], [["poll", {}]], 9, final=True), ["unseen"]),
        (ABC + poll("0a 2b") + op("poll", [["poll"]], None, 9, "info", final=True), []),
    ],
}
