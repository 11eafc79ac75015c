"""The fixed limits that docs/reference/limits.md lists, read from the constants that enforce them."""

from app.checking.linearizability import jsonl
from app.consensus import keys as store_keys
from app.consensus import protocol
from app.experiments.follow import reading
from app.experiments.measure import plan, trial
from app.experiments.repeat import plan as repeat_plan
from app.formats import images, note, talk, text
from app.history import recording, run_file, talks
from app.orchestration.api import admission
from app.orchestration.containers import computation
from app.orchestration.custom import patterns, validation
from app.orchestration.manifests import DOCUMENTS_MAX, MANIFEST_MAX, config_data, incoming, schemas
from app.orchestration.store import events, objects
from app.scenarios import document, production_trace, yaml_text
from app.server.runs import replays
from app.simulation import cpu
from app.teaching.audience import people, session
from app.vocabulary.ids import SECOND
from app.web.api import runs, trace
from app.web.application import BODY_BYTES_MAX, JSON_BYTES_MAX
from app.world import keys, registry, scenario
from app.world.report.series import axis

LIMITS = {
    "Machines in a cluster": scenario.MACHINES_MAX,
    "Storage nodes": protocol.STORAGE_MAX,
    "Scenario file, bytes": document.BYTES_MAX,
    "Documents in a manifest": DOCUMENTS_MAX,
    "Characters in a manifest": MANIFEST_MAX,
    "YAML values in a manifest": yaml_text.VALUES_MAX,
    "Characters in a manifest before CustomResourceDefinition schemas are dropped": schemas.SCHEMAS_KEPT_MAX,
    "Kubernetes object, bytes": incoming.DOCUMENT_BYTES_MAX,
    "ConfigMap or Secret data, bytes": config_data.DATA_BYTES_MAX,
    "Steps to validate a custom resource against its schema": validation.STEPS_MAX,
    "Steps to match the patterns of a custom resource": patterns.STEPS_MAX,
    "Pods; Nodes": objects.PODS_MAX,
    "Objects of any other kind": objects.OBJECTS_MAX,
    "Retained Kubernetes Events": events.EVENTS_MAX,
    "Tasks per submission": admission.COUNT_MAX,
    "Pieces of a computation": computation.PIECES_MAX,
    "Nodes in a trace": production_trace.NODES_MAX,
    "Pods in a trace": production_trace.ROWS_MAX,
    "Varied settings in a measurement": plan.VARIED_MAX,
    "Rows in a measurement": plan.ROWS_MAX,
    "Trials in a measurement": plan.TRIALS_MAX,
    "Events in one trial": trial.EVENTS_MAX,
    "Commands in a repeated run": repeat_plan.COMMANDS_MAX,
    "Estimated events of a repeated run, with up to 20 seeds": repeat_plan.ENTRIES_MAX,
    "Seeds in a comparison of two runs": repeat_plan.SEEDS_MAX,
    "Talks of the server, and of each student": talks.TALKS_MAX,
    "Steps in a talk": talk.STEPS_MAX,
    "Characters in a caption": talk.CAPTION_MAX,
    "Characters in a step's speaker notes, or in a text of its comparison": talk.NOTES_MAX,
    "Characters in a title, source, heading, chapter, phase or picture's description": talk.TITLE_MAX,
    "Characters in the name of a step's chart, pod, Service or message type": talk.NAME_MAX,
    "Highlighted nodes of a step": talk.HIGHLIGHTS_MAX,
    "Message types that a step is about": talk.MESSAGE_TYPES_MAX,
    "Actions of a live slide": talk.ACTIONS_MAX,
    "Action of a live slide, bytes": talk.ACTION_BYTES_MAX,
    "Picture, bytes": images.IMAGE_BYTES_MAX,
    "Pictures of a talk, bytes": images.IMAGES_BYTES_MAX,
    "Seeds of a step's comparison": talk.SEEDS_MAX,
    "Figures, and marks, of a step's comparison": talk.FIGURES_MAX,
    "Points, periods or leaders on one side of a step's comparison": talk.PERIODS_MAX,
    "States of a step's comparison, bytes": talk.SIDES_BYTES_MAX,
    "Chart that a talk's file keeps, bytes": talk.CHART_BYTES_MAX,
    "Points in a series": axis.POINTS_MAX,
    "Characters in a search of runs": runs.SEARCH_CHARS_MAX,
    "Notes on a run and its moments": note.RUN_NOTES_MAX,
    "Characters in such a note": note.NOTE_CHARS_MAX,
    "Unnamed detours": replays.DETOURS_MAX,
    "Unnamed detours of a student": replays.STUDENT_DETOURS_MAX,
    "Messages in a replica's CPU queue": cpu.QUEUE_MAX,
    "Key length": keys.KEY_MAX,
    "Value length": keys.VALUE_MAX,
    "Value length after appends": store_keys.LENGTH_MAX,
    "Keys returned by a range read": store_keys.RANGE_MAX,
    "Comparisons, and writes, per transaction": keys.TRANSACTION_MAX,
    "Commands in `together`": registry.TOGETHER_MAX,
    "Operations in a checked history": jsonl.OPERATIONS_MAX,
    "JSON request, bytes": JSON_BYTES_MAX,
    "Request with files, bytes": BODY_BYTES_MAX,
    "Decompressed input file, bytes": text.UNPACKED_MAX,
    "Decompressed input file over REST, bytes": trace.DECOMPRESSED_MAX,
    "Run file, bytes": run_file.FILE_BYTES_MAX,
    "Run file, virtual days": run_file.UNTIL_US_MAX // (86_400 * SECOND),
    "Recording in a file, entries": recording.ENTRIES_MAX,
    "Recording in a file, states or chunks": recording.PARTS_MAX,
    "Recording in a file, decompressed bytes": recording.UNPACKED_BYTES_MAX,
    "Recording in a file, decompressed bytes of one state or chunk": recording.PART_BYTES_MAX,
    "Steps of a followed write, election or task": reading.STEPS_MAX,
    "Participants in an audience session": session.PEOPLE_MAX,
    "Length of a participant's name": people.NAME_MAX,
}
