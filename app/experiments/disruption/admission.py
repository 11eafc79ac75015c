"""Find the admission policies and webhooks of a dump that see a pod's eviction or replacement. None is evaluated."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping

import msgspec
from msgspec import Struct

from app.experiments.disruption.dumped import Dumped, texts_in
from app.i18n import translate
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.selector import LabelSelector
from app.orchestration.store import ObjectStore
from app.scenarios.cluster_import.dump import Document, mapping_at, mappings_in

CREATE_POD, EVICT_POD, UPDATE_NODE = ("CREATE", "pods"), ("CREATE", "pods/eviction"), ("UPDATE", "nodes")
REQUESTS = (CREATE_POD, EVICT_POD, ("CREATE", "pods/binding"), ("DELETE", "pods"), UPDATE_NODE)


class Hook(Struct, frozen=True):
    """A webhook, or a policy with one of its bindings.

    requests: those of `REQUESTS` that its rules match.
    scopes: the parts that have selectors. All must match.
    webhook: the entry of a mutating webhook, or {}.
    """

    name: str
    requests: list[tuple[str, str]]
    scopes: list[Document]
    webhook: Document = {}
    created: str = ""


class Admission:
    """The hooks of a cluster."""

    def __init__(self, dumped: Dumped, store: ObjectStore) -> None:
        self._dumped, self._store = dumped, store
        self._hooks = [hook for hook in (*_webhooks(dumped), *_policies(dumped)) if hook.requests]

    def doubts(self, pod: Pod, nodes: Collection[str], evicts: bool) -> Iterator[str]:
        """Yield a message for each hook that may reject the pod's move. `nodes` are those that it leaves."""
        created = str(
            mapping_at(self._dumped.get(Pod.KIND, pod.key), "metadata").get("creationTimestamp", "")
        )
        for hook in self._hooks:
            seen = [
                one for one in hook.requests if (evicts or one != EVICT_POD) and self._sees(hook, one, pod)
            ]
            if not seen:
                continue
            # The pod has passed an older mutating webhook, and its changes show as a difference from the template.
            if not hook.webhook or EVICT_POD in seen or hook.created >= created:
                yield translate("whatif-gap-hook", name=hook.name)
            elif hook.webhook.get("failurePolicy") != "Ignore" and not self._stays_up(hook, nodes):
                yield translate("whatif-gap-hook-down", name=hook.name)

    def _sees(self, hook: Hook, request: tuple[str, str], pod: Pod) -> bool:
        if request == UPDATE_NODE:
            node = self._store.nodes[pod.spec.node_name]
            return all(
                _may_select(scope.get("objectSelector"), node.metadata.labels) for scope in hook.scopes
            )
        name = pod.metadata.namespace
        namespace = self._dumped.get("Namespace", name)
        labels = mapping_at(namespace, "metadata", "labels") | {"kubernetes.io/metadata.name": name}
        # The object of a request to a subresource is not the pod.
        return all(
            (not namespace or _may_select(scope.get("namespaceSelector"), labels))
            and ("/" in request[1] or _may_select(scope.get("objectSelector"), pod.metadata.labels))
            for scope in hook.scopes
        )

    def _stays_up(self, hook: Hook, nodes: Collection[str]) -> bool:
        """Return whether a webhook is served from outside the cluster, or by a ready pod on another node."""
        reference = mapping_at(hook.webhook, "clientConfig", "service")
        if not reference:
            return True
        namespace = reference.get("namespace")
        service = self._dumped.get("Service", f"{namespace}/{reference.get('name')}")
        selector = LabelSelector(match_labels=mapping_at(service, "spec", "selector"))
        return not selector.empty and any(
            pod.ready and pod.spec.node_name not in nodes and selector.matches(pod.metadata.labels)
            for pod in self._store.pods.values()
            if pod.metadata.namespace == namespace
        )


def _webhooks(dumped: Dumped) -> Iterator[Hook]:
    for kind in ("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"):
        for name, configuration in dumped.all(kind).items():
            created = str(configuration["metadata"].get("creationTimestamp", ""))
            for webhook in mappings_in(configuration, "webhooks"):
                mutating = webhook if kind.startswith("Mutating") else {}
                yield Hook(f"{kind}/{name}", _requests(webhook, "rules"), [webhook], mutating, created)


def _policies(dumped: Dumped) -> Iterator[Hook]:
    for kind in ("MutatingAdmissionPolicy", "ValidatingAdmissionPolicy"):
        bindings = [mapping_at(one, "spec") for one in dumped.all(f"{kind}Binding").values()]
        # If the dump has only one of the two kinds, the other may match anything.
        for binding in bindings or [{"policyName": name} for name in dumped.all(kind)]:
            name = str(binding.get("policyName"))
            constraints = mapping_at(dumped.get(kind, name), "spec", "matchConstraints")
            requests = _requests(constraints, "resourceRules") if dumped.all(kind) else list(REQUESTS)
            if "Deny" in (texts_in(binding, "validationActions") or ["Deny"]):
                yield Hook(f"{kind}/{name}", requests, [constraints, mapping_at(binding, "matchResources")])


def _requests(parent: Document, field: str) -> list[tuple[str, str]]:
    return [one for one in REQUESTS if any(_matches(rule, *one) for rule in mappings_in(parent, field))]


def _matches(rule: Document, operation: str, resource: str) -> bool:
    name, slash, subresource = resource.partition("/")
    accepted = {
        "apiGroups": {"", "*"},
        "operations": {operation, "*"},
        "resources": {resource, f"{name}/*", f"*{slash}{subresource}", "*/*"},
    }
    return all(values.intersection(texts_in(rule, field)) for field, values in accepted.items())


def _may_select(selector: object, labels: Mapping[str, str]) -> bool:
    try:
        return msgspec.convert(selector or {}, LabelSelector).matches(labels)
    except msgspec.ValidationError:
        return True
