"""Find what keeps the containers of bound pods from starting, on behalf of their kubelets."""

from __future__ import annotations

from app.orchestration.containers.config_references import (
    SECRET,
    ConfigProblems,
    Reference,
    problem_with,
    required_references,
)
from app.orchestration.containers.start_problems import invalid_images, root_users, sandbox_error
from app.orchestration.objects.meta import KubeObject, key_of
from app.orchestration.objects.pod import Pod
from app.orchestration.store import ObjectStore
from app.orchestration.store.generated_secrets import assumes_secrets
from app.orchestration.store.tables import descends_from_import
from app.vocabulary.ids import NodeId

Source = tuple[str, str]
"""The kind and key of a ConfigMap or Secret."""


class PodConfig:
    """An index of the bound, unfinished pods that need ConfigMaps or Secrets, or have an error in their spec."""

    def __init__(self, store: ObjectStore) -> None:
        self.store = store
        self._references: dict[str, tuple[Reference, ...]] = {}
        self._users: dict[Source, dict[str, NodeId]] = {}
        for pod in store.pods.values():
            self._add(pod)

    def on_pod_change(self, old: Pod | None, new: Pod | None) -> None:
        """Handle a stored pod, or a deleted one if `new` is None."""
        if old is not None and new is not None and old.spec is new.spec and not new.finished:
            return
        if old is not None:
            for source in _sources(old, self._references.pop(old.key, ())):
                del self._users[source][old.key]
                if not self._users[source]:
                    del self._users[source]
        if new is not None:
            self._add(new)

    def _add(self, pod: Pod) -> None:
        if not pod.spec.node_name or pod.finished:
            return
        references = required_references(pod.spec)
        invalid = invalid_images(pod) or root_users(pod) or sandbox_error(pod)
        # Dumps rarely have ConfigMaps and Secrets.
        if (references or invalid) and not descends_from_import(self.store, pod):
            self._references[pod.key] = references
            for source in _sources(pod, references):
                self._users.setdefault(source, {})[pod.key] = pod.spec.node_name

    def nodes_using(self, obj: KubeObject) -> list[NodeId]:
        """Return the nodes whose pods need this object."""
        return list(self._users.get((obj.KIND, obj.key), {}).values())

    def problems(self, pods: tuple[Pod, ...]) -> dict[str, ConfigProblems]:
        """Return the problems of those pods that have any, by key."""
        if not self._references:
            return {}
        found = {pod.key: self._problems_of(pod) for pod in pods if pod.key in self._references}
        return {key: problems for key, problems in found.items() if problems != ConfigProblems()}

    def _problems_of(self, pod: Pod) -> ConfigProblems:
        namespace = pod.metadata.namespace
        mounts: dict[str, str] = {}
        containers: dict[str, str] = {}
        assumed: dict[str, None] = {}
        for reference in self._references[pod.key]:
            obj = self.store.get(reference.kind, key_of(namespace, reference.name))
            if obj is None and reference.kind == SECRET and assumes_secrets(self.store, namespace):
                assumed[reference.name] = None
            elif problem := problem_with(reference, namespace, None if obj is None else obj.content):
                table = mounts if reference.volume else containers
                table.setdefault(reference.volume or reference.container, problem)
        return ConfigProblems(
            tuple(mounts.values()),
            root_users(pod) | containers,
            tuple(assumed),
            invalid_images(pod),
            sandbox=sandbox_error(pod),
        )


def _sources(pod: Pod, references: tuple[Reference, ...]) -> dict[Source, None]:
    return dict.fromkeys((one.kind, key_of(pod.metadata.namespace, one.name)) for one in references)
