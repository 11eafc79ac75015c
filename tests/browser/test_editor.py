"""What only a browser shows of the editor: dragging, an input method, lists and the thumbnails."""

from __future__ import annotations

from playwright.sync_api import expect

from tests.browser.conftest import NewPage
from tests.browser.messages import text
from tests.browser.settling import settled
from tests.support.server import ServerProcess

DOWN = "[data-state=down]"


def test_slides_keep_their_pictures_when_dragged_and_their_places_when_retimed(
    new_page: NewPage, server: ServerProcess
) -> None:
    run = server.create_run(scenario="explore", playing=False)
    server.play_to(run, 4)
    kill = {"id": "1", "command": {"type": "kill-node", "node": "s1"}}
    server.request("POST", f"/api/v1/runs/{run}/commands", kill)
    server.play_to(run, 7)
    steps = [{"at_us": 3_000_000, "caption": "Healthy"}, {"at_us": 6_000_000, "caption": "Crashed"}]
    talk = {"title": "Order", "steps": steps}
    recording = server.request("POST", f"/api/v1/runs/{run}/talks", {"talk": talk})["recording"]
    page = new_page(1366, 650)
    page.goto(f"{server.url}/r/{run}?view=demos")
    page.get_by_role("button", name=f"{text('ui-demo-edit')}: Order").click()
    slides = page.get_by_role("option")

    def stored() -> list[tuple[int, str]]:
        settled(page)
        saved = server.request("GET", f"/api/v1/runs/{recording}/talk")["talk"]["steps"]
        return [(step["at_us"] // 1_000_000, step["caption"]) for step in saved]

    slides.last.drag_to(slides.first, target_position={"x": 80, "y": 10})
    assert stored() == [(6, "Crashed"), (3, "Healthy")]
    assert [one.locator(DOWN).count() for one in (*slides.all(), page.locator(".stage"))] == [1, 0, 1]

    page.get_by_role("slider").click(position={"x": 200, "y": 25})
    expect(page.locator(".offer")).to_contain_text(text("slide-written-for", at="6.0"))
    assert stored() == [(1, "Crashed"), (3, "Healthy")]
    expect(page.locator(DOWN)).to_have_count(0)
    page.keyboard.press("Control+z")

    page.get_by_label(text("slide-caption"), exact=True).press("End")
    page.keyboard.type("\nkt ")
    session = page.context.new_cdp_session(page)
    for spelling in ("b", "beng"):
        session.send("Input.imeSetComposition", {"text": spelling, "selectionStart": 1, "selectionEnd": 1})
    session.send("Input.insertText", {"text": "崩"})
    assert stored() == [(6, "Crashed\nkt 崩"), (3, "Healthy")]

    page.get_by_role("button", name=text("slide-add")).click()
    page.get_by_role("menuitem", name=text("slide-new-text")).click()
    page.get_by_label(text("slide-text"), exact=True).press_sequentially("1. Crash\nRemedy\n\nQuestions")
    assert stored()[1][1] == "1. Crash\n2. Remedy\n\nQuestions"
