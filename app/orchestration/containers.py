"""The behaviour of simulated containers, configured by pod annotations.

`sim/duration: 8s` sets the run time of all main containers, and `sim/duration.proxy: 2s` that of the container
`proxy`. Init containers use only the annotations with their own name.
"""

from __future__ import annotations

from msgspec import Struct

from app.orchestration.objects.meta import IMPORTED_UID
from app.orchestration.objects.pod import (
    DURATION,
    EXIT_CODE,
    FAIL_TIMES,
    READY_AFTER,
    STOP,
    USAGE,
    Pod,
)
from app.orchestration.objects.quantity import CPU, MEMORY, QuantityError, parse_quantity
from app.orchestration.settings import KubeSettings
from app.vocabulary.durations import duration_to_us


def parse_duration_us(text: str) -> int:
    """Parse a positive duration: "8s", "500ms", "1m30s", "1.5h" or bare seconds. Raises ValueError."""
    found = duration_to_us(text)
    if not found:
        raise ValueError(
            f'"{text}" is not a duration; allowed are numbers with us, ms, s, m or h, such as "8s" or "1m30s"'
        )
    return found


def parse_usage(text: str) -> tuple[int | None, int | None]:
    """Parse "200m" or "200m,64Mi" into (millicores, bytes), with None for an omitted part. Raises ValueError."""
    cpu, comma, memory = text.partition(",")
    try:
        return (
            parse_quantity(cpu.strip(), CPU) if cpu.strip() else None,
            parse_quantity(memory.strip(), MEMORY) if comma else None,
        )
    except QuantityError as error:
        raise ValueError(str(error)) from None


class Script(Struct, frozen=True, gc=False):
    """The simulated behaviour of one container.

    duration_us: its run time, or None to run forever.
    fail_times: the number of failures before it succeeds, or None to always exit with `exit_code`.
    ready_after_us: the delay before its readiness probe succeeds.
    stop_us: its graceful shutdown time, or None if SIGTERM kills it immediately.
    """

    duration_us: int | None
    exit_code: int
    fail_times: int | None
    ready_after_us: int
    stop_us: int | None

    def exits_with(self, attempt: int) -> int:
        """Return the exit code of an attempt, numbered from 0."""
        if self.fail_times is None:
            return self.exit_code
        return (self.exit_code or 1) if attempt < self.fail_times else 0


def script_of(pod: Pod, container: str, is_init: bool, forever: bool, settings: KubeSettings) -> Script:
    """Build a container's script. With `forever`, it does not exit unless it has a duration annotation."""
    # A dump does not say when its pods and Jobs end.
    forever = forever or (not is_init and _is_imported_work(pod))
    default_us = None if forever else (settings.init_us if is_init else settings.task_us)
    duration = annotation_for(pod, DURATION, container, is_init)
    times = annotation_for(pod, FAIL_TIMES, container, is_init)
    stop = annotation_for(pod, STOP, container, is_init)
    return Script(
        default_us if duration is None else _us(duration, default_us or settings.task_us),
        min(_number(annotation_for(pod, EXIT_CODE, container, is_init)), 255),
        None if times is None else _number(times),
        _us(annotation_for(pod, READY_AFTER, container, is_init), 0),
        None if stop is None else _us(stop, 0),
    )


def _is_imported_work(pod: Pod) -> bool:
    job = pod.job
    return pod.imported or (job is not None and job.uid.startswith(IMPORTED_UID))


def annotation_for(pod: Pod, key: str, container: str, is_init: bool = False) -> str | None:
    """Return the value of an annotation for this container."""
    annotations = pod.metadata.annotations
    own = annotations.get(f"{key}.{container}")
    return own if own is not None or is_init else annotations.get(key)


def annotated_usage(pod: Pod) -> tuple[int | None, int | None]:
    """Return the pod's annotated usage (see `parse_usage`)."""
    text = pod.metadata.annotations.get(USAGE)
    if text is None:
        return None, None
    try:
        return parse_usage(text)
    except ValueError:
        return None, None


def _us(text: str | None, default: int) -> int:
    # Manifests are validated on submission, but an invalid value must still not crash the kubelet.
    if text is None:
        return default
    try:
        return parse_duration_us(text)
    except ValueError:
        return 0 if text.strip() in ("0", "0s") else default


def _number(text: str | None) -> int:
    return int(text) if text is not None and text.isascii() and text.isdigit() and len(text) < 10 else 0
