"""Every way in which a run leaves Synod, and what its copy holds. docs/guides/sharing.md has the same table."""

from __future__ import annotations

import base64
import gzip
import json
import re
from collections.abc import Callable
from typing import Any, NamedTuple

from app.formats import zstd
from app.vocabulary.ids import SECOND
from app.web.api.exports import FILES
from tests.support.saved_secrets import ENCODED, SUBMIT, VALUE

NOTE, SPEAKER_NOTE, NAME, EARLY = "notemarker", "speakermarker", "Namemarker", "earlymarker"
MARKS = {"note": NOTE, "speaker": SPEAKER_NOTE, "name": NAME, "secret": f"{VALUE}|{ENCODED}", "early": EARLY}


class Way(NamedTuple):
    """always, chosen: the `MARKS` that a copy has in any case, and those that the user's choice adds.

    sources: the files that make or offer it.
    """

    always: str
    chosen: str
    sources: str = ""


SERVER_WAYS = {
    "file": Way("early", "note speaker secret", "app/web/api/run_file.py"),
    "file?include_recording=false": Way("early", "note speaker secret"),
    **{f"exports/{file}": Way("early", "", "app/web/api/exports.py") for file in FILES},
    "exports/replay.html": Way("early", "note speaker"),
    "series.csv": Way("", "", "app/web/api/series.py"),
    "draft": Way("early", "note"),
    "/class/results.csv": Way("name", "", "app/web/api/classes.py class/Results.svelte"),
    "/class/questions.csv": Way("", "", "class/Questions.svelte"),
}
"""By path. A relative one belongs to a run."""
MOVED_DATABASE = Way("early note speaker name secret", "")
COMMAND_WAYS = {"synod": SERVER_WAYS["file"], "html": SERVER_WAYS["exports/replay.html"]}
"""By option of `synod runs export`."""
BROWSER_WAYS = {
    "PNG": Way("early", "note name", "dialogs/SaveImage.svelte"),
    "SVG": Way("early", "note name"),
    "GIF": Way("early", "note name", "dialogs/SaveVideo.svelte"),
    "file": Way("early", "note speaker secret", "dialogs/SaveRun.svelte challenges/AttemptBand.svelte"),
    "offline page": Way("early", "note speaker", "dialogs/ShareFiles.svelte"),
    "link": Way("early", "", "dialogs/RunLink.svelte dialogs/ServerLink.svelte"),
    "embed": Way("early", ""),
    "SVG of Charts": Way("early", "note", "details/charts/ChartsView.svelte"),
    "file from Runs": Way("early", "note speaker secret", "runs/Downloads.svelte"),
    "file of a comparison": Way("early", "note speaker secret", "dialogs/ShareComparison.svelte"),
    "PDF": Way("early", "", "talks/player/TalkControls.svelte"),
}
WITHOUT_A_RUN = """
    app/web/api/measurements.py measure/Result.svelte dialogs/JoinLink.svelte dialogs/StateEditor.svelte
    learn/Practice.svelte stage/actions/ConnectKubectl.svelte
"""
"""The files that save or copy something else: a measurement, a link to join or to practise, or a kubeconfig."""

KILLED_S, END_S = 275, 280
"""A talk about this moment lacks the start of its run, wherever the keyframes fall."""
SLIDES: list[dict[str, Any]] = [
    {"text_only": True, "format": "markdown", "caption": "A quorum has $n/2+1$ **nodes**"},
    {"notes": SPEAKER_NOTE, "subject": {"parts": ["replicas", "log"]}},
    {"subject": {"parts": ["workloads", "compute"]}},
    {"chart": {"name": "writes"}},
    {"chart": {"name": "commits", "span_us": 3 * SECOND}},
    {"diagram": {}},
    {"actions": [{"type": "kill-node", "node": "s2"}], "subject": {"parts": ["replicas"]}},
    {"comparison": {"names": ["A", "B"], "sentence": "B wins.", "seeds": 1, "simulation_version": 1}},
]
TALK = {
    "title": "Copies",
    "steps": [{"at_us": 278_400_000, "caption": "Look.", "play_us": 0} | slide for slide in SLIDES],
}


def mark_run(send: Callable[[str, str, Any], Any]) -> None:
    """Give a paused run everything but a name, and a talk. send: takes a method, a path below the run, and a body."""
    early = [
        {"type": "put-key", "client": "w1", "key": EARLY, "value": "1"},
        {"type": "submit-tasks", "count": 1, "name": EARLY},
        SUBMIT,
    ]
    for at_s, commands in {5: early, KILLED_S: [{"type": "kill-node", "node": "s1"}], END_S: []}.items():
        while send("POST", "/pace", {"until": f"{at_s}s", "speed": 100, "wait": True}).get("playing", True):
            continue
        for command in commands:
            send("POST", "/commands", {"id": command["type"], "command": command})
    send("PUT", "/notes", {"at_us": 6 * SECOND, "text": NOTE})
    send("PUT", "/talk", {"revision": 0, "talk": TALK})


def enclosed(page: bytes) -> list[bytes]:
    """Return the parts of an offline page's run. The last begins with its metadata."""
    parts = re.findall(rb'id="enclosed-(?:run|part-\d+)">([^<]+)', page)
    return [gzip.decompress(base64.b64decode(part)) for part in parts]


def marks_in(copy: bytes) -> set[str]:
    """Return the `MARKS` in a copy, including its compressed parts."""
    parts = [copy, *enclosed(copy)]
    if copy.startswith(b'{\n "synod"') and (recording := json.loads(copy).get("recording")):
        parts.append(bytes(zstd.decompress(base64.b64decode(recording["data"]))))
    return {mark for mark, text in MARKS.items() if any(re.search(text.encode(), part) for part in parts)}


def expected_marks(way: Way, is_chosen: bool) -> set[str]:
    return {*way.always.split(), *(way.chosen.split() if is_chosen else ())}
