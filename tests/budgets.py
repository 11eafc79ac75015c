"""Print what each group of tests cost in the last `.ci/run`, beside its budget: `python -m tests.budgets`.

A budget is a multiple of the CPU time of the core's tests, because that ratio varies less between machines.
"""

from collections import Counter
from collections.abc import Mapping

from tests.durations import BUILD, modules_cpu_s

CORE = "core"
"""The group of all other folders: consensus, Kubernetes, the report and the checkers."""
BUDGETS = {
    "browser": (2.0, "browser"),
    "server": (1.9, "cli docs exports history hosts kubeapi runs streaming web"),
    "experiments": (1.2, "challenges differential follow lessons measure nodes repeat search teaching"),
    "releases": (0.8, "setup soak test_earlier_releases.py"),
    CORE: (1.0, ""),
}
"""By group, its budget and its folders or modules in `tests`."""
GROUPS = {name: group for group, (_, names) in BUDGETS.items() for name in names.split()}


def table(modules_s: Mapping[str, float]) -> list[str]:
    """Return a line for each group, and for the ten most expensive modules."""
    groups_s = Counter()
    for module, seconds in modules_s.items():
        groups_s[GROUPS.get(module.split("/")[1], CORE)] += seconds
    lines = [f"{'group':<48}{'CPU s':>8}{'ratio':>8}{'budget':>8}"]
    for group, (budget, _) in BUDGETS.items():
        ratio = groups_s[group] / groups_s[CORE]
        lines.append(
            f"{group:<48}{groups_s[group]:8.0f}{ratio:8.2f}{budget:8.2f}" + "  over" * (ratio > budget)
        )
    lines += ["", f"{'module':<48}{'CPU s':>8}"]
    return lines + [f"{module:<48}{seconds:8.0f}" for module, seconds in Counter(modules_s).most_common(10)]


if __name__ == "__main__":
    print("", *table(modules_cpu_s(BUILD)), sep="\n")
