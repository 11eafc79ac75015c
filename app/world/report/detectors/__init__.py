"""The detectors of a report. Each event reaches them in the order of `DETECTORS`."""

from app.world.report.detector import Detector
from app.world.report.detectors.actions import Actions
from app.world.report.detectors.api_server import ApiServer
from app.world.report.detectors.cluster import Cluster
from app.world.report.detectors.crash_loops import CrashLoops
from app.world.report.detectors.drains import Drains
from app.world.report.detectors.election_loops import ElectionLoops
from app.world.report.detectors.faults import Faults
from app.world.report.detectors.forgeries import Forgeries
from app.world.report.detectors.leadership import Leadership
from app.world.report.detectors.objects import Objects
from app.world.report.detectors.operation_outcomes import OperationOutcomes
from app.world.report.detectors.origins import Origins
from app.world.report.detectors.overwrites import Overwrites
from app.world.report.detectors.requests import Requests
from app.world.report.detectors.services import Services
from app.world.report.detectors.serving import Serving
from app.world.report.detectors.stale_reads import StaleReads
from app.world.report.detectors.stalls import Stalls
from app.world.report.detectors.starvation import Starvation
from app.world.report.detectors.sustaining import Sustaining
from app.world.report.detectors.task_outcomes import TaskOutcomes
from app.world.report.detectors.tasks import Tasks
from app.world.report.detectors.terminations import Terminations
from app.world.report.detectors.two_leaders import TwoLeaders
from app.world.report.detectors.unanswered import Unanswered
from app.world.report.detectors.workloads import Workloads

STORAGE_DOWNTIME: tuple[type[Detector], ...] = (Cluster, Actions, Stalls, Leadership)
"""These suffice for the downtime of the storage nodes."""

DETECTORS: tuple[type[Detector], ...] = (
    *STORAGE_DOWNTIME,
    ElectionLoops,
    Unanswered,
    Starvation,
    TwoLeaders,
    Overwrites,
    StaleReads,
    Forgeries,
    Objects,
    Serving,
    CrashLoops,
    Workloads,
    Requests,
    Services,
    Tasks,
    Faults,
    ApiServer,
    Drains,
    Terminations,
    Sustaining,
    Origins,
    OperationOutcomes,
    TaskOutcomes,
)

KINDS = tuple(kind for detector in DETECTORS for kind in detector.KINDS)
"""All kinds of episode."""
