"""Object metadata and Namespaces.

Source: kubernetes/kubernetes, pkg/apis/core (validation and defaults).
"""

from __future__ import annotations

from app.orchestration.manifests.annotations import check_annotations
from app.orchestration.manifests.metadata import check_label_name
from app.orchestration.manifests.rules.errors import REQUIRED, Document, Errors, Rules, invalid
from app.orchestration.objects.meta import TEMPLATE_METADATA, ObjectMeta
from app.orchestration.objects.namespace import Namespace
from app.orchestration.objects.rules import TypeRules


def _namespace(read: Namespace, where: str, written: Document) -> Namespace:
    check_label_name(read.metadata)
    return read


def _template(read: ObjectMeta, where: str, written: Document) -> ObjectMeta:
    """Keep only the labels and annotations of a template."""
    check_annotations(read.annotations, f"{where}.annotations")
    return ObjectMeta("", labels=read.labels, annotations=read.annotations)


def _metadata_input(metadata: Document, where: str) -> Errors:
    controllers = [one.get("name") for one in metadata.get("ownerReferences", ()) if one.get("controller")]
    if len(controllers) > 1:
        yield invalid(
            f"{where}.ownerReferences", controllers, "Only one reference can have Controller set to true"
        )


RULES: Rules = {
    "V1Namespace": TypeRules(check=_namespace),
    TEMPLATE_METADATA: TypeRules(check=_template),
    "V1OwnerReference": TypeRules(dict.fromkeys(("apiVersion", "kind", "name", "uid"), REQUIRED)),
    "V1ObjectMeta": TypeRules(input_check=_metadata_input),
}
