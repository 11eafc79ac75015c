"""Accessibility checks of a page: axe, and the size of text in presenter mode."""

from __future__ import annotations

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Page

from tests.browser.settling import settled

# Without reduced motion, colours would be measured during the theme transition.
REDUCED_MOTION = pytest.mark.look(reduced_motion="reduce")

RUN_AXE = """async (within) => {
    // The rule `region` is slow, and its findings are only moderate.
    const rules = { region: { enabled: false }, 'label-content-name-mismatch': { enabled: true } };
    const options = { resultTypes: ['violations'], rules };
    const { passes, violations } = await axe.run(within, options);
    const messages = (node) => JSON.stringify([...node.any, ...node.all, ...node.none].map((check) => check.message));
    const describe = (node) => `\\n    ${node.target} ${node.html.slice(0, 160)} ${messages(node)}`;
    const serious = violations.filter(({ impact }) => impact === 'serious' || impact === 'critical');
    const explain = (one) => `${one.id} (${one.impact}): ${one.help}${one.nodes.slice(0, 4).map(describe).join('')}`;
    return [passes.length, serious.map(explain)];
}"""


def axe_violations(page: Page, within: str = "html") -> list[str]:
    """Return axe's serious and critical violations, with their elements."""
    if not page.evaluate("'axe' in window"):
        page.evaluate(Axe().axe_script)
    settled(page, or_playing=True)
    passes, violations = page.evaluate(RUN_AXE, within)
    assert passes > 5, "axe did not check the page"
    return violations


def too_small(page: Page) -> list[str]:
    settled(page, or_playing=True)
    problems: list[str] = page.evaluate(
        """() => [...document.querySelectorAll('.present *')]
            .filter((one) => one.checkVisibility() && !one.closest('.sr')
                && [...one.childNodes].some((child) => child.nodeType === 3 && child.textContent.trim())
                && parseFloat(getComputedStyle(one).fontSize) * (one.getScreenCTM?.().a ?? 1) < 17.9)
            .map((one) => `${one.tagName} ${one.textContent.trim().slice(0, 40)} ${getComputedStyle(one).fontSize}`)"""
    )
    return problems
