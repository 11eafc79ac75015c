"""The notice that the server's pages, the static site and offline pages show in a browser that is too old."""

from __future__ import annotations

from html import escape

from app.i18n import translate
from app.i18n.language import LANGUAGES, use_locale

SCRIPT = """(function (notice) {
  function show() { notice.removeAttribute('hidden'); }
  try { [].toSorted(); new RegExp('(?<=a)'); } catch (error) { show(); }
  addEventListener('error', function (event) {
    if (event.error instanceof SyntaxError && !document.documentElement.dataset.pageState) show();
  });
})(document.getElementById('old-browser'));"""
"""Shows the notice if the browser lacks the newest features that the bundle uses, or cannot parse the bundle.

It is written in ES5 and is not part of the bundle, so that every browser can run it.
"""


def notice_html() -> str:
    """Return the hidden notice with its script. It has every language, because only the bundle can choose one."""
    paragraphs = ""
    for language in LANGUAGES:
        with use_locale(language):
            sentence = escape(translate("error-old-browser"))
        paragraphs += f'<p lang="{language}" style="margin: 0; padding: 0.5em">{sentence}</p>'
    style = "padding: 1.5em; font: 16px/1.5 sans-serif"
    return f'<div id="old-browser" style="{style}" hidden>{paragraphs}<script>{SCRIPT}</script></div>'
