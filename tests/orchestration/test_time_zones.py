"""The generated time zone table."""

from __future__ import annotations

from pathlib import Path

from app.entry.generate_time_zones import zone_table
from app.orchestration.cron.zones import TABLE, zone_named


def test_every_rule_in_the_table_is_understood() -> None:
    names = [line.split()[0] for line in TABLE.read_text("utf-8").splitlines()[1:]]
    assert len(names) > 590
    assert all(zone_named(name) for name in names)


def test_generator_lists_zones_and_aliases_with_their_rules(tmp_path: Path) -> None:
    (tmp_path / "tzdata.zi").write_text(
        "# version 2030a\nR x 1970 o\nZ Japan 9 - JST\nZ Factory 0\nL Japan Alias\n"
    )
    for name in ("Japan", "Alias"):
        (tmp_path / name).write_bytes(b"TZif2\xff\n\x00\nJST-9\n")
    header, *rows = zone_table(tmp_path).splitlines()
    assert "2030a" in header
    assert rows == ["Alias JST-9", "Japan JST-9"]
