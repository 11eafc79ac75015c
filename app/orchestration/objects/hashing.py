"""Hash-based name suffixes and UIDs in the Kubernetes style.

Source: kubernetes/kubernetes, pkg/controller/controller_utils.go (ComputeHash), apimachinery/pkg/util/rand/rand.go
(SafeEncodeString).
"""

from __future__ import annotations

import re
from hashlib import sha256
from typing import Any

import msgspec

from app.orchestration.objects.meta import plain

_LETTERS = "bcdfghjklmnpqrstvwxz2456789"
"""No vowels, to avoid forming words, and no easily confused characters."""
_SUFFIX_LENGTH = 5
_UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
_VERSION_AT, _PUBLIC_VERSION = 14, "8"
"""RFC 9562 leaves version 8 to applications. Kubernetes issues version 4, so this digit tells the two apart."""


def fnv32a(data: bytes) -> int:
    """Compute the 32-bit FNV-1a hash."""
    value = 0x811C9DC5
    for byte in data:
        value = ((value ^ byte) * 0x01000193) & 0xFFFFFFFF
    return value


def safe_encode(text: str) -> str:
    """Map each character to one that is safe in names."""
    return "".join(_LETTERS[ord(letter) % len(_LETTERS)] for letter in text)


def template_hash(template: Any, collisions: int = 0) -> str:
    """Hash a pod template. `collisions` is the number of earlier hashes that were already in use."""
    data = msgspec.json.encode(plain(template), order="deterministic")
    return safe_encode(str(fnv32a(data + (str(collisions).encode() if collisions else b""))))


def suffix(seed: str) -> str:
    """Return a five-character `generateName` suffix. It is derived from `seed`, whereas Kubernetes' is random."""
    number = fnv32a(seed.encode())
    letters = []
    for _ in range(_SUFFIX_LENGTH):
        number, place = divmod(number, len(_LETTERS))
        letters.append(_LETTERS[place])
    return "".join(letters)


def hex_digest(seed: str) -> str:
    """Return 64 hexadecimal digits, as in the ID of a container or an image."""
    return sha256(seed.encode()).hexdigest()


def uuid_of(uid: str) -> str:
    """Return a UID as the version 4 UUID that names and messages contain. A UUID and "" are returned unchanged."""
    return _as_uuid(uid, "4")


def public_uid(uid: str) -> str:
    """Return the UUID that clients see for a UID. A UUID and "" are returned unchanged.

    The store's own UIDs are short, which keeps the log small, and they show where an object came from.
    """
    return _as_uuid(uid, _PUBLIC_VERSION)


def is_public_uid(uid: str) -> bool:
    """Check whether Synod issued a UUID, in whichever run."""
    return _UUID.fullmatch(uid) is not None and uid[_VERSION_AT] == _PUBLIC_VERSION


def is_same_uid(one: str, other: str) -> bool:
    """Compare two UIDs in any of their forms. Stored commands may name an object by its version 4 UUID."""
    one, other = public_uid(one), public_uid(other)
    return one[:_VERSION_AT] == other[:_VERSION_AT] and one[_VERSION_AT + 1 :] == other[_VERSION_AT + 1 :]


def _as_uuid(uid: str, version: str) -> str:
    if not uid or _UUID.fullmatch(uid):
        return uid
    digits = hex_digest(uid)
    return f"{digits[:8]}-{digits[8:12]}-{version}{digits[13:16]}-a{digits[17:20]}-{digits[20:32]}"
