"""A talk whose slide has Markdown, formulas and a picture, and the downloads of a talk."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from playwright.sync_api import Page, expect

from tests.browser.messages import text
from tests.support.images import image_url
from tests.support.server import ServerProcess

SOURCE = """这是**“多数派”**，见 [Paxos](https://example.org)：

1. $q = \\lfloor n/2 \\rfloor + 1$
2. $5 and $6

```python
def quorum(n: int) -> int:
    return n // 2 + 1  # A majority
```

| n | f |
|---|---|
| 5 | 2 |

$$\\sum_{k=q}^{n} \\binom{n}{k} p^k \\left(\\frac{1-p}{\\sqrt{2}}\\right)^{n-k}$$"""
TEXT_SLIDE = {"at_us": 0, "heading": "Quorums", "caption": "", "text_only": True, "format": "markdown"}
RICH_SLIDE = TEXT_SLIDE | {"caption": SOURCE, "image": {"id": "a", "description": "A ring"}}


def make_talk(server: ServerProcess, *steps: dict[str, Any]) -> str:
    run = server.create_run(scenario="explore", playing=False)
    server.play_to(run, 3)
    talk = {"title": "Seminar", "steps": steps, "images": {"a": image_url()}}
    return str(server.request("POST", f"/api/v1/runs/{run}/talks", {"talk": talk})["recording"])


def download(page: Page, role: Any, name: str) -> Path:
    with page.expect_download() as saved:
        page.get_by_role(role, name=name).click()
    return saved.value.path()


def share(page: Page) -> None:
    page.get_by_role("button", name=text("ui-nav-share"), exact=True).press("Enter")


def offline_page(page: Page, folder: Path) -> Path:
    return download(page, "link", text("ui-share-download", file="HTML")).copy(folder / "talk.html")


def expect_rich_slide(page: Page, root: str = ".slide") -> None:
    slide = page.locator(root).first
    expect(slide.locator("strong")).to_have_text("“多数派”")
    expect(slide.locator("math")).to_have_count(2)
    expect(slide.locator("img")).to_have_attribute("alt", "A ring")
    expect(slide.locator("img")).to_have_js_property("naturalWidth", 400)
    expect(slide.locator("table")).to_have_css("border-collapse", "collapse")
