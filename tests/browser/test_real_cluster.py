"""A dump of a real cluster gives a prediction and a run."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Shot
from tests.browser.messages import text
from tests.browser.settling import pause
from tests.scenarios.small_clusters import as_text, budget, deployment, node
from tests.support.server import ServerProcess


@pytest.mark.patient
def test_dump_gives_a_prediction_and_a_run(dashboard: Page, server: ServerProcess, shot: Shot) -> None:
    dump = as_text(
        [
            node("n1"),
            node("n2"),
            *deployment("db", "n1"),
            *deployment("web", "n1 n9"),
            budget("db", minAvailable=1),
        ]
    )
    dashboard.keyboard.press("j")
    dialog = dashboard.get_by_role("dialog", name=text("ui-submit-work"))
    dialog.get_by_role("tab", name=text("ui-submit-cluster")).click()
    file = {"name": "mine.json", "mimeType": "application/json", "buffer": dump.encode()}
    dialog.get_by_label(text("ui-cluster-files")).set_input_files(file)
    dialog.get_by_role("button", name=text("ui-cluster-predict")).click()
    expect(dialog.locator("details.unknown")).to_contain_text(text("whatif-heading-blocked"))
    shot(dashboard, "dialog-cluster")
    dialog.get_by_role("button", name=text("ui-cluster-start")).click()
    expect(dashboard.get_by_role("dialog", name=text("ui-cluster-imported"))).to_contain_text("n9")
    pause(dashboard, server)
