"""What all objects share. Timestamps are virtual microseconds; the web edge turns them into wall time."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache
from itertools import compress
from operator import is_not
from typing import Annotated, Any, ClassVar

import msgspec
from msgspec import NODEFAULT, UNSET, Struct, UnsetType
from msgspec.structs import astuple

from app.orchestration.fields import label, list_of, name_prefix, qualified_name, subdomain, texts
from app.orchestration.fields import labels as label_map
from app.orchestration.objects.rules import IGNORED, UNKNOWN, Rule, unsupported

JOB_TRACKING = "batch.kubernetes.io/job-tracking"
"""Finalizer of a Job's pods until the Job has counted them: a pod is removed only after it is counted, and counted once."""


class KubeStruct(Struct, frozen=True, rename="camel", gc=False):
    """A part of an object, spelled as in the Kubernetes API; `plain` leaves out fields at their default.

    Not by `omit_defaults`: msgspec asks whether a field *is* its default, and in a copied world an equal one is another.
    """

    UNMODELLED: ClassVar[Mapping[str, Rule]] = {}
    """Rules for fields that Kubernetes has and the struct lacks, by API name; see `rules.py`."""


class OwnerReference(KubeStruct, frozen=True):
    """controller: this owner is the one that manages the object; an object has at most one such.

    block_owner_deletion: a foreground deletion of the owner waits for this object.
    """

    kind: str
    name: str
    uid: str
    api_version: str = ""
    controller: bool = False
    block_owner_deletion: bool = False


class ObjectReference(KubeStruct, frozen=True):
    """Which object is meant."""

    kind: str
    name: Annotated[str, Rule(subdomain)]
    namespace: Annotated[str, Rule(label)] = ""
    uid: str = ""
    api_version: str = ""


class ObjectMeta(KubeStruct, frozen=True):
    """Source: kubernetes.io, reference "ObjectMeta".

    creation_timestamp, deletion_timestamp: virtual microseconds; a deletion timestamp means "terminating".
    resource_version: changes with every write; writes compare and set it.
    generation: counts the changes of what is wanted (the spec), from 1. 0: an object that nobody wants (Lease, Event).
    deletion_grace_period_seconds: how long a terminating pod may take.
    extra: the object's fields that the simulation does not model, as JSON; see `manifests/extra.py`.
    """

    name: Annotated[str, Rule(subdomain, default="")]
    namespace: Annotated[str, Rule(label)] = ""
    uid: Annotated[str, IGNORED] = ""
    resource_version: Annotated[str, IGNORED] = ""
    generate_name: Annotated[str, Rule(name_prefix)] = ""
    labels: Annotated[dict[str, str], Rule(label_map)] = {}
    annotations: Annotated[dict[str, str], Rule(texts)] = {}
    owner_references: tuple[OwnerReference, ...] = ()
    finalizers: Annotated[tuple[str, ...], Rule(list_of(qualified_name))] = ()
    creation_timestamp: Annotated[int | None, IGNORED] = None
    deletion_timestamp: Annotated[int | None, UNKNOWN] = None
    generation: Annotated[int, IGNORED] = 0
    deletion_grace_period_seconds: Annotated[int | None, UNKNOWN] = None
    extra: str | UnsetType = UNSET


TEMPLATE_METADATA = Rule(fields=unsupported("finalizers ownerReferences deletionTimestamp"))


class Condition(KubeStruct, frozen=True):
    """A fact about an object. status: "True", "False" or "Unknown".

    last_update_time: of Deployments alone: when their progress was last noticed.
    """

    type: str
    status: str
    reason: str = ""
    message: str = ""
    last_transition_time: int = 0
    last_update_time: int | None = None


class KubeObject(KubeStruct, frozen=True):
    """A whole object: what the store, the picture, the controllers and garbage collection handle alike.

    KIND, API_VERSION: as a manifest writes them. NAMESPACED: whether its name is one within a namespace.
    """

    KIND: ClassVar[str]
    API_VERSION: ClassVar[str]
    NAMESPACED: ClassVar[bool] = True

    metadata: ObjectMeta

    @property
    def key(self) -> str:
        """`default/words-5`, or the bare name outside namespaces."""
        return key_of(self.metadata.namespace, self.metadata.name)

    @property
    def terminating(self) -> bool:
        """Its deletion was asked for, and waits for something."""
        return self.metadata.deletion_timestamp is not None

    @property
    def controller(self) -> OwnerReference | None:
        """The owner that manages it (`metav1.GetControllerOf`)."""
        for owner in self.metadata.owner_references:
            if owner.controller:
                return owner
        return None


def key_of(namespace: str, name: str) -> str:
    """How the store and the picture name an object: `default/words-5`, or the bare name outside namespaces."""
    return f"{namespace}/{name}" if namespace else name


def with_condition(conditions: tuple[Condition, ...], new: Condition) -> tuple[Condition, ...]:
    """The conditions with `new` in the place of the one of its type; an unchanged status keeps its transition time."""
    return with_conditions(conditions, (new,))


def with_conditions(conditions: tuple[Condition, ...], news: tuple[Condition, ...]) -> tuple[Condition, ...]:
    """`with_condition` for one after the other."""
    by_type = {condition.type: condition for condition in conditions}
    for new in news:
        old = by_type.pop(new.type, None)
        if old is not None and old.status == new.status:
            new = msgspec.structs.replace(new, last_transition_time=old.last_transition_time)
        by_type[new.type] = new
    return tuple(by_type.values())


def condition_of(conditions: tuple[Condition, ...], type_: str) -> Condition | None:
    """The condition of that type, if there is one."""
    for condition in conditions:
        if condition.type == type_:
            return condition
    return None


def owner_of(owner: KubeObject) -> OwnerReference:
    """The reference of what the owner's controller makes (`metav1.NewControllerRef`)."""
    metadata = owner.metadata
    return OwnerReference(owner.KIND, metadata.name, metadata.uid, owner.API_VERSION, True, True)


def owned_by(thing: KubeObject, uid: str) -> bool:
    """Whether the object of this uid manages it."""
    return thing.controller is not None and thing.controller.uid == uid


def reference_to(thing: KubeObject) -> ObjectReference:
    """A reference to an object that is in the store."""
    metadata = thing.metadata
    return ObjectReference(thing.KIND, metadata.name, metadata.namespace, metadata.uid, thing.API_VERSION)


_ATOMS = frozenset((str, int, bool, type(None)))


def plain(thing: Any) -> Any:
    """A struct as the plain data (dict, list, str, int, bool, None) that the picture holds."""
    kind: Any = type(thing)
    if kind in _ATOMS:
        return thing
    if kind is tuple or kind is list:
        return [plain(item) for item in thing]
    if kind is dict:
        return {key: value if type(value) in _ATOMS else plain(value) for key, value in thing.items()}
    if not _is_ours(kind):
        return msgspec.to_builtins(thing)
    told = {}
    names, defaults = _spelt(kind)
    values = astuple(thing)
    # Most fields have their defaults, and are not looked at one by one.
    for name, value, default in compress(zip(names, values, defaults), map(is_not, values, defaults)):  # noqa: B905
        if value != default:
            told[name] = value if type(value) in _ATOMS else plain(value)
    return told


def picture_of(thing: KubeObject) -> dict[str, Any]:
    """An object as the picture has it: every part whole, so that an update replaces and never mixes."""
    shown: dict[str, Any] = {}
    for name, value in zip(_spelt(type(thing))[0], astuple(thing), strict=True):
        if type(value) in _ATOMS:
            shown[name] = value
        else:
            shown[name] = _plain_spec(value) if name == "spec" else plain(value)
    return shown


SPECS_MAX = 4_096
_specs: dict[int, tuple[Any, Any]] = {}


def _plain_spec(spec: Any) -> Any:
    """Most writes change the status alone: the versions of an object share the plain form of a spec that stays."""
    known = _specs.get(id(spec))
    if known is not None and known[0] is spec:
        return known[1]
    if len(_specs) >= SPECS_MAX:
        _specs.clear()
    made = plain(spec)
    _specs[id(spec)] = spec, made
    return made


@cache
def _is_ours(kind: Any) -> bool:
    """Asked once of each kind: msgspec's types answer slowly."""
    return issubclass(kind, KubeStruct)


@cache
def _spelt(kind: type[KubeStruct]) -> tuple[tuple[str, ...], tuple[Any, ...]]:
    """The fields' names in the Kubernetes API, and their defaults."""
    fields = msgspec.structs.fields(kind)
    return (
        tuple(field.encode_name for field in fields),
        tuple(
            field.default_factory() if field.default_factory is not NODEFAULT else field.default
            for field in fields
        ),
    )
