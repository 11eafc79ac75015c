"""Export a time range of a run as one HTML file that plays it offline.

The file is the dashboard (static/dist/alone; see static/vite.standalone.config.ts) with the run embedded as gzipped
MessagePack in Base64, which static/src/wire/offline.ts reads. A long run is cut into parts,
which the page decodes on demand.
"""

from __future__ import annotations

import re
import zlib
from base64 import b64encode
from collections.abc import Iterator
from html import escape
from pathlib import Path
from typing import Any

import msgspec

from app.history.exports.base import RunSegment
from app.history.exports.parts import Parts
from app.i18n.old_browser import notice_html

SCRIPT = Path(__file__).parents[3] / "static" / "dist" / "alone" / "page.js"
POLICY = (
    "default-src 'none'; script-src 'unsafe-inline' blob:; style-src 'unsafe-inline'; font-src data:; "
    "img-src data: blob:"
)
"""Blocks all network access, whatever the run contains."""
HEAD = """<!doctype html>
<html lang="en" data-captions="{language}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="{policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="dark light">
<title>{title}</title>
<style>{style}</style>
</head>
<body>
{old_browser}
<div id="app"></div>
<noscript>This file plays a run of Synod, and needs JavaScript for it.</noscript>
"""
_OTHER_SCRIPTS = re.compile(r"@font-face\{[^}]*unicode-range:U\+[1-9][^}]*\}")
"""The fonts for characters beyond Latin-1. They are a tenth of the file, and system fonts can draw those."""
_GZIP = 16 + zlib.MAX_WBITS
_GZIP_LEVEL = 6
_INPUT_BYTES = 64 * 1_024
"""Compressing so much takes about a millisecond."""


def style_sheet() -> str:
    """Return the page's CSS."""
    return _OTHER_SCRIPTS.sub("", SCRIPT.with_suffix(".css").read_text("utf-8"))


def page(segment: RunSegment) -> Iterator[str]:
    """Yield the text of the HTML file."""
    talk = (
        segment.metadata.get("answers", {}).get(f"/runs/{segment.metadata.get('run')}/talk", {}).get("talk")
        or {}
    )
    title = talk.get("title") or f"{segment.metadata['scenario']}, seed {segment.metadata['seed']}"
    if isinstance(title, dict):
        title = title.get("en") or next(iter(title.values()))
    yield HEAD.format(
        policy=escape(POLICY),
        title=escape(f"{title} - Synod"),
        style=style_sheet(),
        language=_caption_language(talk),
        old_browser=notice_html(),
    )
    yield from _enclose_run(segment)
    if any(step.get("format") for step in talk.get("steps", ())):
        yield from _enclose("enclosed-markdown", SCRIPT.with_name("markdown.js").read_bytes())
    # Escape the sequences that would close the script element or hide its end tag.
    script = SCRIPT.read_text("utf-8").replace("</script", "\\x3C/script").replace("<!--", "\\x3C!--")
    yield f"<script>{script}</script>\n</body>\n</html>\n"


def _caption_language(talk: dict[str, Any]) -> str:
    """Return "zh" if most of a talk's captions exist only in Chinese, so that the stage can match them."""
    captions = [step["caption"] for step in talk.get("steps", ())]
    chinese = [one for one in captions if isinstance(one, str) and re.search("[\u4e00-\u9fff]", one)]
    return "zh" if 2 * len(chinese) > len(captions) else ""


def _enclose_run(segment: RunSegment) -> Iterator[str]:
    """Yield an element for each earlier part, and then one with the metadata and the last part."""
    parts = Parts(segment)
    for number, part in enumerate(parts.earlier()):
        yield from _enclose(f"enclosed-part-{number}", part)
    metadata = segment.metadata | ({"earlier": parts.index} if parts.index.starts else {})
    yield from _enclose("enclosed-run", msgspec.msgpack.encode(metadata) + parts.current)


def _enclose(name: str, data: bytes | bytearray) -> Iterator[str]:
    """Yield an element that holds data, gzipped and in Base64."""
    yield f'<script type="application/octet-stream" id="{name}">'
    compressor = zlib.compressobj(_GZIP_LEVEL, wbits=_GZIP)
    buffer = b""
    for start in range(0, len(data), _INPUT_BYTES):
        buffer += compressor.compress(data[start : start + _INPUT_BYTES])
        whole = len(buffer) - len(buffer) % 3  # Base64 encodes three bytes as four characters.
        yield b64encode(buffer[:whole]).decode()
        buffer = buffer[whole:]
    yield b64encode(buffer + compressor.flush()).decode() + "</script>\n"
