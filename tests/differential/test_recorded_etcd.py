"""The `etcd` scenario agrees with the recorded runs of real etcd, and needs etcd's mechanisms to do so."""

import pytest

from app.scenarios import with_settings
from tests.differential import etcd, etcd_samples
from tests.differential.etcd_samples import DESIGNS

RECORDED = etcd_samples.load()
RUNS = 6


def disagreements(name, scenario=None, runs=RUNS):
    figures = etcd.figures(name, RECORDED, runs, scenario)
    return [figure for figure in figures if not (figure.agrees or is_close_write(figure))]


def is_close_write(figure):
    """The recorded writes come from one cluster, so their spread understates that between runs."""
    return figure.name.startswith("write") and abs(figure.simulated / figure.real - 1) <= 0.1


@pytest.mark.sweep
@pytest.mark.parametrize("name", list(DESIGNS))
def test_every_figure_agrees(name):
    assert disagreements(name) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "mechanism"), [("long-stalls", "blocking_disk"), ("one-datacenter", "steady_heartbeat")]
)
def test_a_scenario_without_one_of_the_mechanisms_disagrees(name, mechanism):
    without = with_settings(etcd.scenario_for(DESIGNS[name]), {f"consensus.{mechanism}": False})
    assert disagreements(name, without)
