"""Read the stored link of any release's comparison as a current one."""

from __future__ import annotations

from app.experiments.repeat.plan import Plain
from app.orchestration.manifests.legacy import without_checksums


def convert_link(link: Plain) -> Plain:
    """Convert a link's plain data in place, and return it."""
    for step in (step for side in link["sides"] for step in side["plan"]["steps"]):
        step["commands"] = list(map(without_checksums, step["commands"]))
        step["portable"] = step.get("portable") and without_checksums(step["portable"])
    # 1.8.0 named the other incidents by the times of their causes, and did not store their keys.
    subject = link["subject"]
    while subject:
        if times_us := subject.pop("others_us", None):
            subject["others"] = _keys_at(times_us, link["sides"])
        subject = subject.get("asked")
    return link


def _keys_at(times_us: list[int], sides: list[Plain]) -> list[str]:
    """Return each `Action.key` that a cause at one of these times can have."""
    episodes = [episode for side in sides for episode in side["outcome"].get("episodes", ())]
    causes = [(one["at_us"], one["code"]) for episode in episodes for one in episode.get("origins", ())]
    steps = sides[0]["plan"]["steps"]
    commands = [(step["at_us"], command["type"]) for step in steps for command in step["commands"]]
    keys = set()
    for at_us, code in {*causes, *commands}:
        if at_us in times_us:
            repeats = range(2, commands.count((at_us, code)) + 1)
            keys |= {f"{at_us} {code}", *(f"{at_us} {code} {number}" for number in repeats)}
    return sorted(keys)
