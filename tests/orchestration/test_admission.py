"""Validation of commands by api1."""

from __future__ import annotations

import pytest

from app.i18n import translate_code
from app.orchestration.api.admission import admit
from app.orchestration.containers.computation import TEXT_MAX
from app.orchestration.controllers.descheduler import STRATEGIES
from app.orchestration.protocol.commands import (
    COMMANDS,
    Cordon,
    DeletePod,
    RemoveNodePool,
    SetClusterAutoscaler,
    SetDescheduler,
    SetNodePool,
)
from app.vocabulary.commands import DeleteJob, ReplayTrace, SubmitComputation, SubmitManifest, SubmitTasks
from tests.catalog import sections

ROW = ("p-1", 0, 500, 256, 0, 1_000_000)


@pytest.mark.parametrize(
    "command",
    [
        SubmitTasks(count=1),
        SubmitTasks(count=1_000, name="words", priority=-5),
        SubmitComputation("primes", 64, 10_000_000),
        SubmitComputation("pi", 1, 1),
        SubmitComputation("word-count", 4, 0, "x" * TEXT_MAX),
        ReplayTrace((ROW,), 2_000_000, 60),
        DeleteJob("words"),
        DeletePod("words-1"),
        Cordon("c1"),
        SetDescheduler(),
        SetDescheduler(tuple(STRATEGIES), {"cpu": 0, "pods": 100}, {"cpu": 0, "pods": 100}, 1_000, 5, True),
        SetNodePool("p", 0),
        SetNodePool("p", 1_000, 1_000, 1, 1, 0, "", {"a/b": "c"}, ("a/b=c:NoSchedule", "d:NoExecute"), 0, -5),
        RemoveNodePool("p"),
        SetClusterAutoscaler(),
        SetClusterAutoscaler("priority", 100, 1, 1, 1, True),
    ],
)
def test_valid_command_is_admitted(command):
    assert admit(command) is None


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("command", "expected"),
    [
        (SubmitTasks(count=0), "count must be between 1 and 1000 (got 0)"),
        (SubmitTasks(count=1_001), "count must be between 1 and 1000 (got 1001)"),
        (SubmitTasks(count=1, cpu_milli=0), "cpu_milli must be between 1 and 1,000,000 (got 0)"),
        (SubmitTasks(count=1, memory_mib=-1), "memory_mib must be between 1 and 16,777,216 (got -1)"),
        (SubmitTasks(count=1, duration_ms=0), "duration_ms must be between 1 and 3,600,000 (got 0)"),
        (
            SubmitTasks(count=1, priority=1 << 40),
            "priority must be between -1,000,000,000 and 1,000,000,000 (got 1,099,511,627,776)",
        ),
        (
            SubmitTasks(count=1, name="No Name"),
            "name is \"No Name\"; expected 1 to 63 lower-case letters, digits and '-', first and last a letter or digit",
        ),
        (SubmitManifest("[]"), "The manifest is empty"),
        (
            SubmitComputation("sort"),
            "Unknown computation sort. Available computations: word-count, primes, pi",
        ),
        (SubmitComputation("pi", 65, 1), "pieces must be between 1 and 64 (got 65)"),
        (SubmitComputation("pi", 1, 0), "size must be between 1 and 2,000,000 (got 0)"),
        (
            SubmitComputation("primes", 1, 10_000_001),
            "size must be between 1 and 10,000,000 (got 10,000,001)",
        ),
        (SubmitComputation("word-count", 1), "length of text must be between 1 and 20,000 (got 0)"),
        (ReplayTrace((), 0, 1), "number of rows must be between 1 and 10,000 (got 0)"),
        (ReplayTrace((ROW, ("P", 0, 1, 1, 0, 1)), 0, 1), 'name is "P"'),
        (
            ReplayTrace((("p", -1, 1, 1, 0, 1),), 0, 1),
            "p: after_us must be between 0 and 31,536,000,000,000 (got -1)",
        ),
        (
            ReplayTrace((("p", 0, 1, 1, 0, 0),), 0, 1),
            "p: duration_us must be between 1 and 3,600,000,000 (got 0)",
        ),
        (ReplayTrace((ROW,), 0, 0), "compress must be between 1 and 1,000,000 (got 0)"),
        (DeleteJob(""), "name is"),
        (DeletePod("x", "y z"), "namespace is"),
        (Cordon(""), "node is"),
        (
            SetDescheduler(("Tidy",)),
            'strategies is "Tidy"; expected RemoveDuplicates or LowNodeUtilization or HighNodeUtilization or',
        ),
        (
            SetDescheduler(("RemoveDuplicates",) * 2),
            'strategies is "RemoveDuplicates"; expected each strategy once',
        ),
        (SetDescheduler((), {"disk": 5}), 'thresholds is "disk"; expected cpu or memory or pods'),
        (SetDescheduler((), {"cpu": 101}), "thresholds.cpu must be between 0 and 100 (got 101)"),
        (
            SetDescheduler((), {"cpu": 5}, {"pods": 5}),
            'target_thresholds is "pods"; expected the resources of thresholds (cpu)',
        ),
        (
            SetDescheduler((), {}, {"pods": 5}),
            'target_thresholds is "pods"; expected the resources of thresholds ()',
        ),
        (
            SetDescheduler((), {"cpu": 5}, {"cpu": 4}),
            "target_thresholds.cpu must be between 5 and 100 (got 4)",
        ),
        (SetDescheduler(interval_ms=-1), "interval_ms must be between 0 and 3,600,000 (got -1)"),
        (SetDescheduler(evictions_max=1_001), "evictions_max must be between 0 and 1000 (got 1001)"),
        (
            SetNodePool("Pool", 1),
            "pool is \"Pool\"; expected 1 to 63 lower-case letters, digits and '-', first and last a letter or digit",
        ),
        (SetNodePool("p" * 41, 1), "length of pool must be between 1 and 40 (got 41)"),
        (SetNodePool("p", 1_001), "max must be between 0 and 1000 (got 1001)"),
        (SetNodePool("p", 1, 2), "min must be between 0 and 1 (got 2)"),
        (SetNodePool("p", 1, -1), "min must be between 0 and 1 (got -1)"),
        (SetNodePool("p", 1, cpu_milli=0), "cpu_milli must be between 1 and 1,000,000 (got 0)"),
        (SetNodePool("p", 1, memory_mib=0), "memory_mib must be between 1 and 16,777,216 (got 0)"),
        (SetNodePool("p", 1, labels={"a b": "c"}), "labels[a b] is"),
        (
            SetNodePool("p", 1, taints=("a=b",)),
            'taints is "a=b"; expected key=value:effect with an effect of NoSchedule or PreferNoSchedule or NoExecute',
        ),
        (
            SetNodePool("p", 1, taints=("=b:NoSchedule",)),
            "taints is \"\"; expected a qualified name: an optional DNS prefix and '/', then 1 to 63 letters, digits,",
        ),
        (
            SetNodePool("p", 1, taints=("a:NoSchedule",) * 17),
            "number of taints must be between 0 and 16 (got 17)",
        ),
        (SetNodePool("p", 1, boot_ms=-1), "boot_ms must be between 0 and 3,600,000 (got -1)"),
        (RemoveNodePool(""), "pool is"),
        (
            SetClusterAutoscaler("cheapest"),
            'expander is "cheapest"; expected least-waste or most-pods or least-nodes or priority',
        ),
        (
            SetClusterAutoscaler(utilization_percent=101),
            "utilization_percent must be between 0 and 100 (got 101)",
        ),
        (SetClusterAutoscaler(scan_ms=-1), "scan_ms must be between 0 and 3,600,000 (got -1)"),
    ],
)
def test_invalid_command_is_rejected_with_a_message(command, expected):
    rejection = admit(command)
    assert rejection is not None
    assert rejection.code in sections()["refused"]
    assert expected in translate_code("refused", rejection.code, rejection.fields)


@pytest.mark.parametrize("kind", COMMANDS)
def test_every_command_has_a_catalogue_entry(kind):
    assert kind.__struct_config__.tag in sections()["command"]
