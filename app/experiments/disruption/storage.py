"""What moving a pod means for its volumes: attachments, drivers, deleted claims and local data."""

from __future__ import annotations

from collections.abc import Iterator

from app.experiments.disruption.doubts import doubt
from app.experiments.disruption.dumped import Dumped, texts_in
from app.i18n import translate
from app.orchestration.manifests.render import to_document
from app.orchestration.objects.pod import Pod
from app.orchestration.store import ObjectStore
from app.scenarios.cluster_import.dump import Document, mapping_at, mappings_in
from app.scenarios.cluster_import.report import Gap
from app.scenarios.cluster_import.volumes import CLAIM, VOLUME


class Storage:
    """The volumes of a cluster before and after one trial."""

    def __init__(self, dumped: Dumped, before: ObjectStore, after: ObjectStore) -> None:
        self._dumped, self._before, self._after = dumped, before, after
        self._users: dict[ObjectStore, dict[str, list[Pod]]] = {}

    def obstacle(self, new: Pod) -> str:
        """Return why a scheduled replacement cannot use its volumes, or ""."""
        for key, volume in new.claims.items():
            # A StatefulSet creates its claim again, and so does an ephemeral volume.
            recreated = volume.ephemeral is not None or (
                new.controller and new.controller.kind == "StatefulSet"
            )
            if (
                mapping_at(self._dumped.get(CLAIM, key), "metadata").get("deletionTimestamp")
                and not recreated
            ):
                return translate("whatif-reason-claim-deleted", claim=key)
            users = self._exclusive_users(key)
            if users and users[0].spec.node_name != new.spec.node_name:
                return translate("whatif-reason-multi-attach", claim=key, node=users[0].spec.node_name)
        return ""

    def doubts(self, new: Pod) -> Iterator[Gap]:
        """Yield the reasons why a replacement that runs in the simulation may fail to get its volumes."""
        for key in new.claims:
            users = self._exclusive_users(key)
            if any(map(self._had_a_choice, users[1:])):
                yield doubt("shared-claim", key)
        node = self._dumped.get("CSINode", new.spec.node_name)
        installed = [driver.get("name") for driver in mappings_in(mapping_at(node, "spec"), "drivers")]
        for source in (*_volumes(new), *map(self.volume_spec, new.claims)):
            if node and (driver := mapping_at(source, "csi").get("driver")) and driver not in installed:
                yield doubt("csi-driver", f"{driver} ({new.spec.node_name})")
        for key, volume in new.claims.items():
            if volume.ephemeral is not None and self._driver_spec(key).get("storageCapacity"):
                yield doubt("storage-capacity", key)

    def local_data(self, pod: Pod) -> Iterator[str]:
        """Describe the data that does not follow a pod to another node."""
        for volume in _volumes(pod):
            if "emptyDir" in volume or "ephemeral" in volume:
                kind = "emptyDir" if "emptyDir" in volume else "ephemeral"
                yield translate("whatif-data-deleted", type=kind, volume=volume["name"])
        for source in (*_volumes(pod), *map(self.volume_spec, pod.claims)):
            if "hostPath" in source and "nodeAffinity" not in source:
                path = mapping_at(source, "hostPath").get("path")
                yield translate("whatif-data-stays", path=str(path), node=pod.spec.node_name)

    def has_host_paths(self, new: Pod) -> bool:
        """Check whether ready pods on a replacement's node use all the host paths that it requires."""
        neighbours = (pod for pod in self._before.pods_on(new.spec.node_name) if pod.ready)
        present = [one.get("hostPath") for pod in neighbours for one in _volumes(pod)]
        required = [path for one in _volumes(new) if (path := mapping_at(one, "hostPath")).get("type")]
        return bool(required) and all(path in present or "OrCreate" in path["type"] for path in required)

    def volume_spec(self, claim_key: str) -> Document:
        """Return the spec of a claim's volume, or {}."""
        claim = self._after.get(CLAIM, claim_key)
        name = "" if claim is None else claim.spec.volume_name
        provisioned = self._after.get(VOLUME, name)
        return mapping_at(
            self._dumped.get(VOLUME, name) or (provisioned and to_document(provisioned)), "spec"
        )

    def _driver_spec(self, claim_key: str) -> Document:
        driver = mapping_at(self.volume_spec(claim_key), "csi").get("driver")
        return mapping_at(self._dumped.get("CSIDriver", str(driver)), "spec")

    def _exclusive_users(self, claim_key: str) -> list[Pod]:
        """Return the pods of a claim whose volume attaches to one node only, starting with the one that gets it."""
        spec = self.volume_spec(claim_key)
        shareable = {"ReadWriteMany", "ReadOnlyMany"}.intersection(texts_in(spec, "accessModes"))
        if "csi" not in spec or shareable or self._driver_spec(claim_key).get("attachRequired") is False:
            return []
        # Ready pods on two nodes show that the driver attaches nothing.
        if len({pod.spec.node_name for pod in self._users_in(self._before, claim_key) if pod.ready}) > 1:
            return []
        users = self._users_in(self._after, claim_key)
        return sorted(users, key=lambda pod: (not pod.imported, pod.status.start_time or 0))

    def _users_in(self, store: ObjectStore, claim_key: str) -> list[Pod]:
        if store not in self._users:
            users = self._users[store] = {}
            for pod in store.pods.values():
                if pod.spec.node_name and not pod.finished and not pod.terminating:
                    for key in pod.claims:
                        users.setdefault(key, []).append(pod)
        return self._users[store].get(claim_key, [])

    def _had_a_choice(self, pod: Pod) -> bool:
        return any(attempt.feasible > 1 for attempt in self._after.attempts.get(pod.key, ())[-1:])


def _volumes(pod: Pod) -> list[Document]:
    return mappings_in(mapping_at(to_document(pod), "spec"), "volumes")
