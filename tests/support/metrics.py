"""A reporter that also computes the metrics of `synod runs diff`."""

from app.world.report.detectors import DETECTORS
from app.world.report.metrics import RecentWork
from app.world.report.reporter import Reporter


def metrics_reporter(entries=()):
    reporter = Reporter(0, (*DETECTORS, RecentWork))
    reporter.read(list(entries))
    return reporter
