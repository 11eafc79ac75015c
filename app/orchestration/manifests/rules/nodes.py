"""Nodes.

Source: kubernetes/kubernetes, pkg/apis/core (validation and defaults).
"""

from __future__ import annotations

from app.orchestration.manifests.node import extended_resources
from app.orchestration.manifests.rules import values
from app.orchestration.manifests.rules.errors import Document, Errors, InputRule, Rules, duplicates
from app.orchestration.objects.fields import bad_value
from app.orchestration.objects.node import Node
from app.orchestration.objects.quantity import extended_error
from app.orchestration.objects.rules import TypeRules


def _node(node: Node, where: str, written: Document) -> Node:
    problem = extended_error(extended_resources(node.status.allocatable or node.status.capacity))
    if problem is not None:
        _, value, allowed = problem
        raise bad_value("status.allocatable", value, allowed)
    return node


def _node_input(spec: Document, where: str) -> Errors:
    pairs = (f"{taint.get('key')}:{taint.get('effect')}" for taint in spec.get("taints", ()))
    return duplicates(pairs, f"{where}.taints")


RULES: Rules = {
    "V1Node": TypeRules(check=_node),
    "V1NodeSpec": TypeRules(
        {"podCIDR": InputRule(values.cidr), "podCIDRs": InputRule(values.cidr)}, input_check=_node_input
    ),
}
