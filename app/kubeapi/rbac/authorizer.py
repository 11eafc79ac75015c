"""Decide whether a user may do something, from a cluster's roles and bindings."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

import msgspec
from msgspec import Struct

from app.kubeapi.cache import ObjectCache
from app.orchestration.objects.api_status import ApiError
from app.orchestration.objects.default_roles import COMPONENT_PREFIXES, GROUP
from app.orchestration.objects.selector import LabelSelector

SERVICE_ACCOUNT = "system:serviceaccount:"


class User(Struct, frozen=True):
    name: str
    groups: tuple[str, ...]


class Action(Struct, frozen=True):
    """A request to authorise. It has either a resource or a path."""

    verb: str = ""
    group: str = ""
    resource: str = ""
    subresource: str = ""
    namespace: str = ""
    name: str = ""
    path: str = ""

    @property
    def target(self) -> str:
        return f"{self.resource}/{self.subresource}" if self.subresource else self.resource


class Rule(Struct, rename="camel", omit_defaults=True):
    verbs: list[str] | None = None
    api_groups: list[str] | None = None
    resources: list[str] | None = None
    resource_names: list[str] | None = None
    paths: list[str] | None = msgspec.field(default=None, name="nonResourceURLs")

    def allows(self, action: Action) -> bool:
        if not {"*", action.verb}.intersection(self.verbs or ()):
            return False
        if action.path:
            return any(
                path == action.path or (path.endswith("*") and action.path.startswith(path.rstrip("*")))
                for path in self.paths or ()
            )
        targets = {"*", action.target, f"*/{action.subresource}" if action.subresource else "*"}
        return (
            bool({"*", action.group}.intersection(self.api_groups or ()))
            and bool(targets.intersection(self.resources or ()))
            and (not self.resource_names or action.name in self.resource_names)
        )


class _Metadata(Struct):
    labels: dict[str, str] | None = None


class _Aggregation(Struct, rename="camel"):
    cluster_role_selectors: list[LabelSelector] | None = None


class _Reference(Struct):
    kind: str = ""
    name: str = ""
    namespace: str = ""


class _Object(Struct, rename="camel"):
    """A role or a binding."""

    metadata: _Metadata = msgspec.field(default_factory=_Metadata)
    rules: list[Rule] | None = None
    aggregation_rule: _Aggregation | None = None
    subjects: list[_Reference] | None = None
    role_ref: _Reference = msgspec.field(default_factory=_Reference)


def impersonated(name: str, groups: Sequence[str]) -> User:
    """Return the user with the groups that the API server adds."""
    found = list(groups)
    if not found and name.startswith(SERVICE_ACCOUNT) and name.count(":") == 3:
        found = ["system:serviceaccounts", f"system:serviceaccounts:{name.split(':')[2]}"]
    implied = "system:unauthenticated" if name == "system:anonymous" else "system:authenticated"
    if not {implied, "system:unauthenticated"}.intersection(found):
        found.append(implied)
    return User(name, tuple(found))


class Authorizer:
    """The permissions of one user.

    Attributes:
        caveats: Why a denial may be wrong, for the response.
    """

    def __init__(self, cache: ObjectCache, user: User) -> None:
        self._cache, self.user = cache, user
        self.caveats: dict[str, None] = {}
        self._cluster_roles = self._objects("ClusterRole")
        for name in (user.name, *user.groups):
            if name.startswith(COMPONENT_PREFIXES):
                self.caveats[f'the default permissions of "{name}" in Kubernetes are not modelled'] = None

    def allows(self, action: Action) -> bool:
        return any(rule.allows(action) for rule in self.rules(action.namespace))

    def check(self, action: Action) -> None:
        """Raise ApiError, in the words of the API server, unless the action is allowed."""
        if self.allows(action):
            return
        user, notes = f'User "{self.user.name}"', "".join(f": {caveat}" for caveat in self.caveats)
        if action.path:
            raise ApiError("Forbidden", f'forbidden: {user} cannot {action.verb} path "{action.path}"{notes}')
        resource = f"{action.resource}.{action.group}" if action.group else action.resource
        subject = f'{resource} "{action.name}"' if action.name else resource
        scope = f'in the namespace "{action.namespace}"' if action.namespace else "at the cluster scope"
        denial = (
            f'{user} cannot {action.verb} resource "{action.target}" in API group "{action.group}" {scope}'
        )
        details = {"name": action.name, "group": action.group, "kind": action.resource}
        details = {key: value for key, value in details.items() if value}
        raise ApiError("Forbidden", f"{subject} is forbidden: {denial}{notes}", details)

    def rules(self, namespace: str) -> Iterator[Rule]:
        """Yield the rules that apply in a namespace, or at the cluster scope if it is ""."""
        bound = []
        for kind, scope in (("ClusterRoleBinding", ""), ("RoleBinding", namespace))[: 2 if namespace else 1]:
            for binding in self._objects(kind, scope).values():
                if any(self._is_user(subject, scope) for subject in binding.subjects or ()):
                    bound.append((binding.role_ref.kind, binding.role_ref.name))
        roles = self._objects("Role", namespace)
        for kind, name in dict.fromkeys(bound):
            if kind == "Role" and name in roles:
                yield from roles[name].rules or ()
            elif kind == "ClusterRole" and name in self._cluster_roles:
                yield from self._aggregated_rules(name)
            elif name.startswith(("system:", "extension-apiserver-")):
                self.caveats[f'the default {kind} "{name}" is not modelled'] = None
            else:
                self.caveats[f'RBAC: {kind.lower()}.{GROUP} "{name}" not found'] = None

    def _aggregated_rules(self, name: str) -> Iterator[Rule]:
        """Yield a ClusterRole's rules. An aggregated role has only those of the roles that it selects."""
        unseen = dict(self._cluster_roles)
        pending = [unseen.pop(name)]
        while pending:
            role = pending.pop()
            if role.aggregation_rule is None:
                yield from role.rules or ()
                continue
            for selector in role.aggregation_rule.cluster_role_selectors or ():
                selected = [
                    key for key, other in unseen.items() if selector.matches(other.metadata.labels or {})
                ]
                pending += map(unseen.pop, selected)

    def _is_user(self, subject: _Reference, namespace: str) -> bool:
        if subject.kind == "ServiceAccount":
            return self.user.name == f"{SERVICE_ACCOUNT}{subject.namespace or namespace}:{subject.name}"
        return subject.name in {"User": (self.user.name,), "Group": self.user.groups}.get(subject.kind, ())

    def _objects(self, kind: str, namespace: str = "") -> dict[str, _Object]:
        found = {}
        for stored in list(self._cache.tables.get(f"{kind}.{GROUP}", {}).values()):
            if stored.namespace == namespace:
                document: dict[str, Any] = stored.document(None, self._cache.clock)
                name = document["metadata"]["name"]
                try:
                    found[name] = msgspec.convert(document, _Object)
                except msgspec.ValidationError as error:
                    self.caveats[f'{kind} "{name}" is invalid and was ignored: {error}'] = None
        return found
