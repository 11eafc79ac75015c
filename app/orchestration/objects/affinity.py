"""Node affinity, pod affinity and topology spread constraints (`v1`)."""

from __future__ import annotations

from typing import Annotated

from app.orchestration.objects.fields import INT32_MAX, integer, label, list_of, one_of, qualified_name
from app.orchestration.objects.meta import KubeStruct
from app.orchestration.objects.rules import Rule
from app.orchestration.objects.selector import LabelSelector, NodeSelector, NodeSelectorTerm

DO_NOT_SCHEDULE, SCHEDULE_ANYWAY = "DoNotSchedule", "ScheduleAnyway"
HONOR, IGNORE = "Honor", "Ignore"


class PreferredSchedulingTerm(KubeStruct, frozen=True):
    """A preferred node selector term with a weight from 1 to 100."""

    weight: Annotated[int, Rule(integer(1, 100))]
    preference: Annotated[NodeSelectorTerm, Rule(required=True)] = NodeSelectorTerm()


class NodeAffinity(KubeStruct, frozen=True):
    required_during_scheduling_ignored_during_execution: NodeSelector | None = None
    preferred_during_scheduling_ignored_during_execution: tuple[PreferredSchedulingTerm, ...] = ()

    @property
    def required(self) -> NodeSelector | None:
        return self.required_during_scheduling_ignored_during_execution

    @property
    def preferred(self) -> tuple[PreferredSchedulingTerm, ...]:
        return self.preferred_during_scheduling_ignored_during_execution


class PodAffinityTerm(KubeStruct, frozen=True):
    """A set of pods, and the node label `topology_key` that defines co-location with them.

    namespaces, namespace_selector: if both are unset, the pod's own namespace. An empty selector matches all.
    match_label_keys, mismatch_label_keys: labels of the incoming pod that are added to the selector as In and
    NotIn.
    """

    topology_key: Annotated[str, Rule(qualified_name)]
    label_selector: LabelSelector | None = None
    namespaces: Annotated[tuple[str, ...], Rule(list_of(label))] = ()
    namespace_selector: LabelSelector | None = None
    match_label_keys: Annotated[tuple[str, ...], Rule(list_of(qualified_name))] = ()
    mismatch_label_keys: Annotated[tuple[str, ...], Rule(list_of(qualified_name))] = ()


class WeightedPodAffinityTerm(KubeStruct, frozen=True):
    """A preferred pod affinity term with a weight from 1 to 100."""

    weight: Annotated[int, Rule(integer(1, 100))]
    pod_affinity_term: PodAffinityTerm


class PodAffinity(KubeStruct, frozen=True):
    required_during_scheduling_ignored_during_execution: tuple[PodAffinityTerm, ...] = ()
    preferred_during_scheduling_ignored_during_execution: tuple[WeightedPodAffinityTerm, ...] = ()

    @property
    def required(self) -> tuple[PodAffinityTerm, ...]:
        return self.required_during_scheduling_ignored_during_execution

    @property
    def preferred(self) -> tuple[WeightedPodAffinityTerm, ...]:
        return self.preferred_during_scheduling_ignored_during_execution


class PodAntiAffinity(PodAffinity, frozen=True):
    """Terms that select the pods to avoid."""


class Affinity(KubeStruct, frozen=True):
    node_affinity: NodeAffinity | None = None
    pod_affinity: PodAffinity | None = None
    pod_anti_affinity: PodAntiAffinity | None = None


class TopologySpreadConstraint(KubeStruct, frozen=True):
    """A limit of `max_skew` on the difference in matching pods between domains. An unset `min_domains` means 1."""

    max_skew: Annotated[int, Rule(integer(1, INT32_MAX))]
    topology_key: Annotated[str, Rule(qualified_name)]
    when_unsatisfiable: Annotated[str, Rule(one_of(DO_NOT_SCHEDULE, SCHEDULE_ANYWAY), required=True)] = (
        DO_NOT_SCHEDULE
    )
    label_selector: LabelSelector | None = None
    min_domains: Annotated[int | None, Rule(integer(1, INT32_MAX))] = None
    node_affinity_policy: Annotated[str, Rule(one_of(HONOR, IGNORE))] = HONOR
    node_taints_policy: Annotated[str, Rule(one_of(HONOR, IGNORE))] = IGNORE
    match_label_keys: Annotated[tuple[str, ...], Rule(list_of(qualified_name))] = ()
