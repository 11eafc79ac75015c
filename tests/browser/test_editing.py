"""Editing a Kubernetes object in the dashboard."""

import json

from playwright.sync_api import expect

from tests.browser.dashboard import Dashboard
from tests.browser.messages import text
from tests.browser.settling import advance
from tests.kubeapi.conftest import APPS, config_map, container, deployment
from tests.support.workload_views import send_command


def test_field_deleted_in_the_editor_is_removed_from_the_object(page, server, new_run):
    run = new_run("datacenter")
    path = f"/k8s/{run}{APPS}/deployments"
    web = deployment("web", {**container(MODE="test"), "workingDir": "/srv"})
    send_command(
        server,
        run,
        type="submit-manifest",
        manifest=json.dumps([web, config_map("notes", text="whole " * 50 + "end")]),
    )
    server.play_for(run, 2)

    def containers():
        return server.request("GET", f"{path}/web")["spec"]["template"]["spec"]["containers"]

    (expected,) = containers()
    del expected["workingDir"]
    page.goto(f"{server.url}/r/{run}")
    ui = Dashboard(page)
    ui.find("objects", "notes").click()
    expect(ui.inspector.locator("pre")).to_contain_text("whole end")

    ui.workload("web").get_by_role("tab", name="YAML").click()
    expect(ui.inspector).to_contain_text("value: test")
    page.get_by_role("button", name=text("ui-edit"), exact=True).click()
    line = page.locator(".cm-line", has_text="workingDir")
    line.click()  # The editor can scroll when it gets the focus.
    line.click(click_count=3)
    page.keyboard.press("Backspace")
    page.get_by_role("button", name=text("ui-preview")).click()
    expect(page.get_by_role("dialog")).to_contain_text(text("ui-would-configured"))
    page.get_by_role("dialog").get_by_role("button", name=text("ui-manifest-apply")).click()
    advance(page, server, 2)
    assert containers() == [expected]
