"""Format a run's summary for `simulate` and `runs show`."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import Any

from app.cli.output import one_line, seconds
from app.i18n import translate
from app.i18n.columns import pad_left


def format_summary(summary: dict[str, Any], label_width: int = 17, sent: Sequence[Any] = ()) -> str:
    """Format the downtime, each line and outcome with its time, the incidents, and the requests to each Service.

    sent: the senders of its commands, as the REST API lists them.
    """
    rows = [(translate("summary-downtime"), seconds(summary["downtime_us"]))]
    incidents = summary["incidents"]
    lines = [line for line in summary["lines"] if not (incidents and line.get("episode"))]
    timed = [(line["at_us"], line["text"] + _sending(line, sent)) for line in lines]
    timed += [(outcome["changed_us"], outcome["sentence"]) for outcome in summary["outcomes"]]
    rows += [(seconds(at_us), one_line(text)) for at_us, text in sorted(timed, key=lambda row: row[0])]
    if summary["omitted"]:
        rows.append(("", translate("summary-omitted", count=summary["omitted"])))
    for incident in sorted(incidents, key=lambda incident: incident["at_us"]):
        rows.append(
            (
                translate("summary-incident-label"),
                f"{seconds(incident['at_us'])}  {one_line(incident['text'])}",
            )
        )
    for key, service in summary.get("services", {}).items():
        rows += [(label, one_line(text)) for label, text in _service_rows(key, service)]
    return "\n".join(f"{pad_left(label, label_width)}  {text}" for label, text in rows)


def _sending(line: dict[str, Any], sent: Sequence[Any]) -> str:
    """Return when an action was sent, in the local time zone, and by whom. Its line may follow its command."""
    earlier = [one for one in sent if one["at_us"] == line["at_us"] and one["seq"] <= line["seq"]]
    if not earlier or line["kind"] != "action":
        return ""
    time = datetime.fromisoformat(earlier[-1]["sent_at"]).astimezone().strftime("%Y-%m-%d %H:%M:%S")
    name = earlier[-1]["student_name"] or ""
    return (
        f"  ({translate('ui-sent', time=time, sender='named' if name else earlier[-1]['sender'], name=name)})"
    )


def _service_rows(key: str, service: dict[str, Any]) -> Iterator[tuple[str, str]]:
    totals = {name: service[name] for name in ("sent", "ok", "failed", "retried")}
    yield "Service", translate("request-totals", service=key, **totals)
    if service["mean_ms"] is not None:
        yield "", translate("request-latency", mean=f"{service['mean_ms']:g}", p99=f"{service['p99_ms']:g}")
    for reason, count in Counter(service["reasons"]).most_common():
        yield "", translate("request-failures", count=count, reason=translate(f"request-reason-{reason}"))
    if "pod-stopped" in service["reasons"]:
        yield "", translate("request-fix")
    for name, text in service["doubts"].items():
        yield "", translate("request-named-doubt", name=name, text=text)
