"""The Pod Security levels that a namespace's labels select."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import NamedTuple

PREFIX = "pod-security.kubernetes.io/"
PRIVILEGED, BASELINE, RESTRICTED = LEVELS = ("privileged", "baseline", "restricted")
ENFORCE, AUDIT, WARN = MODES = ("enforce", "audit", "warn")
LATEST = "latest"
LATEST_MINOR = 36
_VERSION = re.compile(r"latest|v1\.(0|[1-9][0-9]{0,17})")


class Policy(NamedTuple):
    """A level, as defined in a version of Kubernetes."""

    level: str
    version: str

    def __str__(self) -> str:
        return f"{self.level}:{self.version}"

    @property
    def minor(self) -> int:
        return LATEST_MINOR if self.version == LATEST else int(self.version.removeprefix("v1."))

    @property
    def strictness(self) -> int:
        return LEVELS.index(self.level)


def enforced(labels: Mapping[str, str]) -> Policy:
    """Return the policy that pods must meet. An invalid level, which only an import can bring, counts as restricted."""
    return _policy(labels, ENFORCE, RESTRICTED)


def warned(labels: Mapping[str, str]) -> Policy:
    """Return the policy whose violations are warnings. Without a `warn` label, that is the enforced one."""
    policy, enforce = _policy(labels, WARN, PRIVILEGED), _policy(labels, ENFORCE, PRIVILEGED)
    if PREFIX + WARN in labels:
        return policy
    return Policy(enforce.level, policy.version if f"{PREFIX}{WARN}-version" in labels else enforce.version)


def _policy(labels: Mapping[str, str], mode: str, if_invalid: str) -> Policy:
    level, version = labels.get(PREFIX + mode, PRIVILEGED), labels.get(f"{PREFIX}{mode}-version", LATEST)
    return Policy(
        level if level in LEVELS else if_invalid, version if _VERSION.fullmatch(version) else LATEST
    )


def label_errors(labels: Mapping[str, str]) -> list[tuple[str, str]]:
    """Return the field and the problem of each invalid label."""
    errors = []
    for mode in MODES:
        level, version = PREFIX + mode, f"{PREFIX}{mode}-version"
        if labels.get(level, PRIVILEGED) not in LEVELS:
            errors.append((level, f"must be one of {', '.join(LEVELS)}"))
        if not _VERSION.fullmatch(labels.get(version, LATEST)):
            errors.append((version, 'must be "latest" or "v1.x"'))
    return [
        (f"metadata.labels[{key}]", f'Invalid value: "{labels[key]}": {problem}') for key, problem in errors
    ]
