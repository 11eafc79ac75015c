"""The browser's habits: links, Back and reloading."""

from __future__ import annotations

import json
import random
import re

import pytest
from playwright.sync_api import Error, expect

from tests.browser.messages import text
from tests.browser.settling import WORKING_MS, advance, settled
from tests.support.branches import branch_without_leader
from tests.support.seeds import wide


def shown(page):
    return settled(page).locator("html").get_attribute("data-page-shows")


def test_rewound_moment_survives_a_reload_and_another_language(dashboard, server):
    page = dashboard
    expect(page).to_have_title("5 replicas - Synod")
    advance(page, server, 10)
    page.get_by_role("slider").first.click(position={"x": 100, "y": 8})
    expect(page).to_have_url(re.compile(r"at(_us)?=\d+"))
    moment = shown(page)
    page.reload()
    assert shown(page) == moment
    with page.expect_navigation():
        page.get_by_role("button", name="中文").click()
    assert shown(page) == moment
    page.keyboard.press("End")
    expect(page).not_to_have_url(re.compile("at(_us)?="))


STARTS = [
    "/",
    "/?view=panels",
    "/learn",
    "/runs",
    "/?view=demos",
    "/?view=panels&panel=state",
    "/learn?lang=zh",
]
KEYS = ["Escape", "Escape", "ArrowRight", "ArrowLeft", "Enter", "Tab", "?", "1", "2", "3", "Home", "End"]
BAD_TEXT = re.compile(r"\bundefined\b|\bNaN\b|\[object |\bInfinity\b|\{\$[a-z][\w-]*\}|Traceback")
# The controls that a click would reach, except those that leave Synod or start minutes of work.
CONTROLS = """() => [...document.querySelectorAll('button, a[href], summary, [role=slider]')].flatMap((one) => {
  const { x, y, width, height } = one.getBoundingClientRect();
  const top = document.elementFromPoint(x + width / 2, y + height / 2);
  const isSkipped = one.disabled || one.target || one.download || (one.href && one.origin !== location.origin)
    || one.closest('[aria-label=Measure], .beside, .remedies') && !one.closest('nav');
  if (isSkipped || width < 8 || !one.contains(top)) return [];
  const weight = one.closest('dialog, [role=menu], [role=dialog]') ? 8 : one.closest('header') ? 3 : 1;
  return { x: x + width / 2, y: y + height / 2, weight, name: (one.ariaLabel || one.innerText).slice(0, 40) };
})"""
PLACE = """() => [document.title, document.querySelector('nav [aria-current=page]')?.innerText,
  document.querySelector('main.page') ? '' : document.documentElement.dataset.pageShows]"""


def act(page, rng):
    """Do something at random, and return its description."""
    dice, controls = rng.random(), page.evaluate(CONTROLS)
    if dice < 0.08:
        page.go_back()
        return "Back"
    if dice < 0.25 or not controls:
        page.keyboard.press(key := rng.choice(KEYS))
        return key
    (control,) = rng.choices(controls, [one["weight"] for one in controls])
    page.mouse.click(control["x"], control["y"])
    return control["name"]


def read_when(page, script, *states):
    """Run a script in the same instant as the page has a state, because a poll can wake it at any time."""
    is_ready = f"{json.dumps(states)}.includes(document.documentElement.dataset.pageState)"
    return page.wait_for_function(
        f"() => {is_ready} && ({script})()", polling=30, timeout=WORKING_MS
    ).json_value()


def is_at_rest(page, server):
    """Stop what the server plays, and return False if the page plays by itself."""
    settled(page, or_playing=True)
    server.pause_all()
    settled(page, or_playing=True)
    return page.locator("html").get_attribute("data-page-state") == "settled"


@pytest.mark.patient
@pytest.mark.console_errors("Failed to load resource.* 4\\d\\d")
@pytest.mark.parametrize("seed", wide(range(14), in_ci=1))
def test_random_use_breaks_nothing_and_a_reload_shows_the_same(new_page, dedicated_server, seed):
    page, server, rng, done = new_page(), dedicated_server, random.Random(seed), []
    for number in range(40):
        if not page.url.startswith(server.url) or re.search("/(manual|api)/", page.url):
            page.goto(server.url + STARTS[seed % len(STARTS)])
        try:
            is_resting = is_at_rest(page, server)
            assert not BAD_TEXT.search(page.inner_text("body")), done
            if number % 5 == 4 and is_resting:
                place = read_when(page, PLACE, "settled")
                page.reload()
                # A page names its moment only once it is still.
                states = ["settled"] if place[-1] else ["settled", "playing"]
                assert read_when(page, PLACE, *states) == place, (page.url, done)
            if number < 39:  # Closing a page can hang while an action is loading another document.
                done.append(act(page, rng))
        except Error as error:
            # An action may have loaded another document.
            if "context was destroyed" not in str(error):
                raise AssertionError((page.url, done)) from error
    page.close()


# What a user can do without acting on a run. A comparison's Play is its own, and not that of a run.
LOOKS = {
    "": "[data-details], button[data-node], [data-step-line] button, .playback [role=slider]",
    "messages": "#details select, #details .controls button, [data-panel] button, .playback [role=slider]",
    "charts": ".playback [role=slider]",
    "state": "[data-section], [data-row], #details input[type=search]",
    "events": "#details input, #details [aria-pressed], [data-events] .when",
    "beside": ".bar > button, .bar input, .beside select:not(.bar *)",
}
LOOK_KEYS = ["1", "2", "Shift+1", "Shift+7", "ArrowLeft", "Home", "End", "m"]
SCREEN = """() => {
  const all = (selector) => [...document.querySelectorAll(selector)].filter((one) => !one.closest('dialog'));
  const documents = all('iframe').length ? all('iframe').map((one) => one.contentDocument) : [document];
  return documents.every((one) => one.documentElement.dataset.pageState === 'settled') && {
    title: document.title,
    moments: documents.map((one) => one.documentElement.dataset.pageShows?.split(' ').slice(1)),
    fields: all('#details :is(select, input), .beside select:not(.bar *)').map((one) => one.value),
    chosen: all('[aria-pressed=true], [aria-selected=true]').map((one) => one.ariaLabel || one.textContent),
    step: all('[data-step]').map((one) => one.dataset.step),
    view: all('#details :is(.tick, .foot, .step-line b, [data-row], li time, [data-selection] h3)').map(
      (one) => one.textContent),
  };
}"""


def look(page, rng, run):
    """Look somewhere else at random, and return a description."""
    panels = page.locator("[data-panel]").evaluate_all("(all) => all.map((one) => one.dataset.panel)")
    place = "beside" if run is None else "".join(panels[:1])
    controls = page.locator(f":is({LOOKS[place]}):not(:disabled):visible").all()
    if run is not None and (rng.random() < 0.3 or not controls):
        page.evaluate("document.activeElement.blur()")
        page.keyboard.press(key := rng.choice(LOOK_KEYS))
        return key
    control = rng.choice(controls)
    tag, name = control.evaluate("(one) => [one.type ?? one.role, one.ariaLabel || one.textContent]")
    if tag == "select-one":
        values = control.evaluate(
            "(one) => [...one].filter(({ hidden }) => !hidden).map(({ value }) => value)"
        )
        control.select_option(rng.choice(values))
    elif tag in ("text", "search"):
        control.fill(rng.choice(["s1", "leader"]))
    elif tag in ("slider", "range"):
        control.click(position={"x": rng.randrange(20, 500), "y": 8})
    else:
        control.dispatch_event("click")
    return name


def screen(page):
    """Return what the page shows, once it and its frames have settled."""
    if "/beside/" in page.url:
        expect(page.get_by_role("combobox", name=text("compare-watch"))).to_be_enabled()
        expect(page.locator("footer progress")).to_have_count(0)
    settled(page)
    for frame in page.main_frame.child_frames:
        settled(frame)
    return read_when(page, SCREEN, "settled")


def shared_link(page):
    page.get_by_role("button", name=text("ui-nav-share"), exact=True).dispatch_event("click")
    link = page.get_by_role("dialog").get_by_role("textbox").first.input_value()
    page.get_by_role("dialog").get_by_role("button", name=text("ui-close")).dispatch_event("click")
    return link


@pytest.mark.patient
@pytest.mark.parametrize("seed", wide(range(12), in_ci=2))
def test_looking_changes_no_run_and_a_shared_link_shows_the_same(new_page, server, run, seed):
    page, other, rng, done = new_page(), new_page(), random.Random(seed), []
    branch, _ = branch_without_leader(server, run)
    is_comparison = seed % 3 == 1

    def runs():
        metas = [server.request("GET", f"/api/v1/runs/{one}") for one in (run, branch)]
        return [[meta[name] for name in ("head_seq", "now_us", "playing", "speed")] for meta in metas]

    before = runs()
    page.goto(server.url + (f"/beside/{run}/{branch}" if is_comparison else f"/r/{branch}?curve=commits"))
    if is_comparison:
        page.get_by_role("combobox", name=text("ui-side-by-side-speed")).select_option("20")
    for number in range(8 if is_comparison else 28):
        screen(page)
        done.append(look(page, rng, None if is_comparison else branch))
        assert runs() == before, done
        if number % 4 == 3:
            shown = screen(page)
            other.goto(shared_link(page))
            assert screen(other) == shown, (other.url, done)
    assert runs() == before, done
