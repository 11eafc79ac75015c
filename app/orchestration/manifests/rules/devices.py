"""Devices and resource claims.

Source: kubernetes/kubernetes, pkg/apis/resource (validation and defaults).
"""

from __future__ import annotations

from app.orchestration.manifests.rules.errors import Document, Rules
from app.orchestration.objects.device import CelSelector, DeviceAttribute, DeviceClaim, ResourceSliceSpec
from app.orchestration.objects.device_selector import ALLOWED, terms_of
from app.orchestration.objects.fields import bad_value, check_unique, expected
from app.orchestration.objects.quantity import COUNT_MAX
from app.orchestration.objects.rules import TypeRules, unsupported


def _attribute(read: DeviceAttribute, where: str, written: Document) -> DeviceAttribute:
    given = [one for one in (read.string, read.number, read.truth, read.version) if one is not None]
    if len(given) != 1:
        raise bad_value(where, len(given), expected("exactly-one-string-int"))
    return read


def _slice(read: ResourceSliceSpec, where: str, written: Document) -> ResourceSliceSpec:
    specified = [bool(read.node_name), read.node_selector is not None, read.all_nodes]
    if sum(specified) != 1:
        raise bad_value(where, sum(specified), expected("exactly-one-nodename-nodeselector"))
    check_unique([device.name for device in read.devices], f"{where}.devices")
    return read


def _claim(read: DeviceClaim, where: str, written: Document) -> DeviceClaim:
    wanted = sum(one.exactly.count for one in read.requests)
    if wanted > COUNT_MAX:
        raise bad_value(f"{where}.requests", wanted, expected("at-most-devices-for", count=COUNT_MAX))
    return read


def _selector(read: CelSelector, where: str, written: Document) -> CelSelector:
    if terms_of(read.expression) is None:
        raise bad_value(f"{where}.expression", read.expression, ALLOWED)
    return read


RULES: Rules = {
    "V1CELDeviceSelector": TypeRules(check=_selector),
    "V1DeviceAttribute": TypeRules(unsupported("strings ints bools versions"), check=_attribute),
    "V1ResourceSliceSpec": TypeRules(unsupported("perDeviceNodeSelection sharedCounters"), check=_slice),
    "V1DeviceClaim": TypeRules(unsupported("constraints"), check=_claim),
    "V1DeviceRequest": TypeRules(unsupported("firstAvailable")),
    "V1ExactDeviceRequest": TypeRules(unsupported("adminAccess capacity")),
    "V1Device": TypeRules(
        unsupported(
            "allNodes allowMultipleAllocations bindingConditions bindingFailureConditions bindsToNode"
            " consumesCounters nodeName nodeSelector taints"
        )
    ),
    "V1DeviceCapacity": TypeRules(unsupported("requestPolicy")),
    "V1DeviceClassSpec": TypeRules(unsupported("extendedResourceName")),
}
