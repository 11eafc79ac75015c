"""Find the admission policies and webhooks of a dump that see a pod's eviction or replacement. None is evaluated."""

from __future__ import annotations

from collections.abc import Collection, Iterator

import msgspec
from msgspec import Struct

from app.experiments.disruption.doubts import doubt
from app.experiments.disruption.dumped import Dumped, may_select, texts_in
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.selector import LabelSelector
from app.orchestration.store import ObjectStore
from app.scenarios.cluster_import.dump import Document, mapping_at, mappings_in
from app.scenarios.cluster_import.report import Gap
from app.scenarios.redaction.fields import METADATA, SPEC

CREATE_POD, EVICT_POD, UPDATE_NODE = ("CREATE", "pods"), ("CREATE", "pods/eviction"), ("UPDATE", "nodes")
REQUESTS = (CREATE_POD, EVICT_POD, ("CREATE", "pods/binding"), ("DELETE", "pods"), UPDATE_NODE)


class Hook(Struct, frozen=True):
    """A webhook, or a policy with one of its bindings.

    requests: those of `REQUESTS` that its rules match.
    scopes: the parts that have selectors. All must match.
    webhook: the entry of a webhook, or {}.
    created: since when it has been as it is now, or "" if that is unknown.
    untested: the requests about which admitting a pod says nothing, and that it may be meant to reject.
    """

    name: str
    requests: list[tuple[str, str]]
    scopes: list[Document]
    webhook: Document = {}
    created: str = ""
    untested: tuple[tuple[str, str], ...] = (EVICT_POD,)


class Admission:
    """The hooks of a cluster.

    trusted: the names of those that saw a pod and raised no doubt, because they have admitted it before.
    """

    def __init__(self, dumped: Dumped, store: ObjectStore) -> None:
        self._dumped, self._store = dumped, store
        self._hooks = [hook for hook in (*_webhooks(dumped), *_policies(dumped)) if hook.requests]
        self.trusted: dict[str, None] = {}

    def doubts(self, pod: Pod, nodes: Collection[str], evicts: bool) -> Iterator[Gap]:
        """Report each hook that may reject the pod's move. `nodes` are those that it leaves."""
        created = _created(self._dumped.get(Pod.KIND, pod.key))
        for hook in self._hooks:
            seen = [
                one for one in hook.requests if (evicts or one != EVICT_POD) and self._sees(hook, one, pod)
            ]
            if not seen:
                continue
            if not "" < hook.created < created or any(one in hook.untested for one in seen):
                yield doubt("webhook" if hook.webhook else "policy", hook.name)
            elif hook.webhook.get("failurePolicy") != "Ignore" and not self._stays_up(hook, nodes):
                yield doubt("webhook-down", hook.name)
            else:
                self.trusted[hook.name] = None

    def mutates(self, pod: Pod) -> bool:
        """Check whether a hook can change the pod's replacement."""
        return any(
            hook.name.startswith("Mutating")
            and CREATE_POD in hook.requests
            and self._sees(hook, CREATE_POD, pod)
            for hook in self._hooks
        )

    def _sees(self, hook: Hook, request: tuple[str, str], pod: Pod) -> bool:
        if request == UPDATE_NODE:
            node = self._store.nodes[pod.spec.node_name]
            return all(may_select(scope.get("objectSelector"), node.metadata.labels) for scope in hook.scopes)
        name = pod.metadata.namespace
        namespace = self._dumped.get("Namespace", name)
        labels = mapping_at(namespace, "metadata", "labels") | {"kubernetes.io/metadata.name": name}
        # The object of a request to a subresource is not the pod.
        return all(
            (not namespace or may_select(scope.get("namespaceSelector"), labels))
            and ("/" in request[1] or may_select(scope.get("objectSelector"), pod.metadata.labels))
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
            for webhook in mappings_in(configuration, "webhooks"):
                requests, untested = (
                    _requests(webhook, "rules"),
                    () if _is_catch_all(webhook) else (EVICT_POD,),
                )
                yield Hook(f"{kind}/{name}", requests, [webhook], webhook, _created(configuration), untested)


def _is_catch_all(webhook: Document) -> bool:
    """Check for an optional webhook that sees evictions only because it sees everything, as Gatekeeper's does."""
    rules = [rule for rule in mappings_in(webhook, "rules") if _matches(rule, *EVICT_POD)]
    return webhook.get("failurePolicy") == "Ignore" and all(
        "*" in texts_in(rule, "apiGroups") and {"*", "*/*"}.intersection(texts_in(rule, "resources"))
        for rule in rules
    )


def _policies(dumped: Dumped) -> Iterator[Hook]:
    for kind in ("MutatingAdmissionPolicy", "ValidatingAdmissionPolicy"):
        bindings = list(dumped.all(f"{kind}Binding").values())
        # If the dump has only one of the two kinds, the other may match anything.
        for binding in bindings or [{"spec": {"policyName": name}} for name in dumped.all(kind)]:
            spec = mapping_at(binding, "spec")
            name = str(spec.get("policyName"))
            policy = dumped.get(kind, name)
            constraints = mapping_at(policy, "spec", "matchConstraints")
            requests = _requests(constraints, "resourceRules") if dumped.all(kind) else list(REQUESTS)
            if "Deny" in (texts_in(spec, "validationActions") or ["Deny"]):
                scopes = [constraints, mapping_at(spec, "matchResources")]
                yield Hook(
                    f"{kind}/{name}",
                    requests,
                    scopes,
                    {},
                    _unchanged_since(policy, binding),
                    _untested(policy),
                )


def _unchanged_since(policy: Document, binding: Document) -> str:
    """Return since when a policy has had its present rules, or "" if it was edited or takes parameters."""
    edited = any(mapping_at(one, "metadata").get("generation") != 1 for one in (policy, binding))
    return (
        "" if edited or mapping_at(binding, "spec", "paramRef") else max(_created(policy), _created(binding))
    )


def _untested(policy: Document) -> tuple[tuple[str, str], ...]:
    """Return all requests but the creation of a pod. A rule for the metadata of nodes does not stop a cordon either."""
    text = msgspec.json.encode(mapping_at(policy, "spec")).decode()
    harmless = (CREATE_POD, UPDATE_NODE) if METADATA in text and SPEC not in text else (CREATE_POD,)
    return tuple(one for one in REQUESTS if one not in harmless)


def _created(document: Document) -> str:
    return str(mapping_at(document, "metadata").get("creationTimestamp") or "")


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
