"""The autoscalers and the descheduler in the dashboard, with the reasons for their actions."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.dashboard import Dashboard
from tests.browser.messages import pattern, text
from tests.browser.settling import advance
from tests.support.server import ServerProcess

pytestmark = pytest.mark.run(scenario="classroom")


def test_pools_flags_and_strategies(dashboard: Page, server: ServerProcess) -> None:
    ui = Dashboard(dashboard)
    nodes = ui.section("autoscalers")
    pools = nodes.get_by_role("region", name=text("ui-pools"))
    form = dashboard.get_by_role("dialog")
    pools.get_by_role("button", name=text("ui-pool-add")).click()
    form.get_by_label(text("ui-pool-taints")).fill("nonsense")
    form.get_by_role("button", name=text("ui-pool-add")).dblclick()
    expect(form.get_by_role("alert")).to_contain_text(
        re.compile('taints.*"nonsense".*key=value:effect|taints.*key=value:effect.*"nonsense"')
    )
    form.get_by_label(text("ui-pool-taints")).fill("gpu=yes:NoSchedule")
    form.get_by_label(text("ui-pool-min")).fill("1")
    form.get_by_role("button", name=text("ui-pool-add")).dblclick()
    advance(dashboard, server, 40)
    expect(pools).to_contain_text(text("ui-pool-size", now=1, min=1, max=3))
    expect(pools).to_contain_text(
        "Scale-up: group workers size set to 1 instead of 0 (max: 3), node group min size"
    )
    expect(nodes.get_by_role("region", name=text("ui-auto-actions"))).to_contain_text("ScaledUpGroup")
    pools.get_by_role("button", name=text("ui-autoscaler-flags")).click()
    form.get_by_label("--expander").select_option("priority")
    form.get_by_role("button", name=text("ui-autoscaler-save")).click()
    advance(dashboard, server, 5)
    expect(pools).to_contain_text(
        pattern("ui-autoscaler-summary", expander="priority", scan=..., percent=..., unneeded=..., delay=...)
    )
    policy = nodes.get_by_role("region", name=text("ui-descheduler"))
    policy.get_by_role("button", name=text("ui-descheduler-change")).click()
    form.get_by_role("button", name=text("ui-descheduler-on")).click()
    advance(dashboard, server, 30)
    expect(policy).to_contain_text("LowNodeUtilization: All nodes are underutilized, nothing to do here")
    policy.get_by_role("button", name=text("ui-descheduler-off")).click()
    advance(dashboard, server, 3)
    expect(policy).to_contain_text(text("ui-descheduler-disabled"))
