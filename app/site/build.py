"""Assemble the site: one page, the dashboard's script and styles, the recordings and the engine."""

from __future__ import annotations

import gzip
import json
import re
from base64 import b64decode
from collections.abc import Callable, Collection, Sequence
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

import msgspec
from flask import Flask, render_template

from app.environment import manual
from app.environment.config import Settings
from app.formats.chunks import unpack
from app.formats.talk import Talk
from app.history.exports.replay import SCRIPT, style_sheet
from app.history.report_progress import decode_entries
from app.history.slide_charts import charts_of, query_of
from app.i18n import translate
from app.i18n.language import LANGUAGES, use_locale
from app.i18n.old_browser import notice_html
from app.runs.engine import core_version
from app.scenarios import Scenario, load_scenario
from app.scenarios.loader import shipped
from app.server.common.scenario_text import scenario_text
from app.server.common.verdicts import checks, describe_verdicts
from app.server.course.demo_recordings import describe_demo
from app.server.course.lessons import COMPLETE_PPM, LessonStatus
from app.server.files.exporting import VERDICTS_MAX
from app.site.cache import Cache, key_of
from app.site.contents import HOME, PACKAGES
from app.site.downloads import Files
from app.site.engine import Engine, add_engine
from app.site.files import LICENSES, SERVICE_WORKER, SiteError, SiteFiles
from app.teaching.demos.demo import ID_PREFIX, DemoFile
from app.teaching.demos.library import known_demos
from app.teaching.learn_index import learn_index
from app.teaching.lessons import LessonFile
from app.teaching.lessons.library import builtin_lessons
from app.teaching.recordings.demos import record_demo, seed_of
from app.teaching.recordings.lessons import RecordedScript, prerecorded, record, recording_name
from app.teaching.recordings.log import RunLog, record_log
from app.vocabulary.base import Event
from app.vocabulary.ids import SECOND
from app.world.report.reporter import Reporter
from app.world.report.series.build import series_from
from app.world.report.series.recording import recorded_series, recorder_of_recording

Plain = dict[str, Any]
ROOT = Path(__file__).parents[2]
INLINE_FONT = re.compile(r"data:font/woff2;base64,([\w+/=]+)")
EMPTY_KEYFRAME = {"seq": -1, "at_us": 0, "digest": "", "view": {}}
FIRST_RUN, FIRST_RUN_US, FIRST_RUN_BYTES_MAX = "site:explore", 40 * SECOND, 45_000
OFFLINE_FOLDER = f"{PACKAGES}/{SCRIPT.relative_to(ROOT).parent.as_posix()}"
PRERECORDED = f"{PACKAGES}/app/teaching/recordings/built"


class FirstRun(NamedTuple):
    """The run that a live site opens on. scenario: a built-in name or a path."""

    scenario: str = Settings.model_fields["scenario"].default
    seed: int = Settings.model_fields["seed"].default

    @property
    def is_builtin(self) -> bool:
        return self.scenario.lower().partition(":")[0] in shipped()


def write_site(
    directory: Path,
    lessons: Sequence[LessonFile],
    demos: Sequence[DemoFile],
    on_recorded: Callable[[], None] = lambda: None,
    *,
    engine: Engine | None = None,
    first_run: FirstRun = FirstRun(),  # noqa: B008
    cache: Cache | None = None,
) -> int:
    """Write the site, once everything is recorded. Return its size in bytes.

    engine: None for a site of recordings only. Raises: SiteError, ScriptError, ScenarioError or OSError.
    """
    check_front_end()
    files, cache = SiteFiles(directory), cache or Cache()
    catalog: Plain = {"lessons": [], "demos": [], "engine": None, "explore": None}
    course, environment = _own_material(lessons, demos, first_run) if engine else ({}, {})
    for lesson in lessons:
        recorded = prerecorded(lesson) or _record_lesson(lesson, cache)
        course |= _engine_recording(lesson, recorded)
        catalog["lessons"].append(_add_lesson(files, lesson, recorded))
        on_recorded()
    for demo in demos:
        catalog["demos"].append(_add_demo(files, demo, _record_demo(demo, cache)))
        on_recorded()
    index = learn_index([file.lesson for file in lessons], [file.demo for file in demos])
    catalog["learn_index"] = files.add(msgspec.json.encode(index), ".json")
    markdown = _add_module(files, "markdown")
    catalog["modules"] = {"markdown": markdown}
    if engine is None:
        # Without pictures, because its first page lists all lessons, and must stay under 1 MB.
        return _write_page(files, catalog, "", on_demand=[markdown])
    style = _add_compressed(files, style_sheet().encode())
    on_demand = _add_pictures_and_modules(files, catalog)
    worker = SCRIPT.with_name("worker.js").read_bytes()
    catalog["engine"] = add_engine(files, engine, worker, course, environment, cache)
    script = _add_compressed(files, SCRIPT.read_bytes())
    sources = {"page.js": script, "page.css": style, "markdown.js": markdown}
    catalog["engine"]["offline_page"] = {f"{OFFLINE_FOLDER}/{name}": url for name, url in sources.items()}
    catalog["explore"] = _add_first_run(files, first_run)
    return _write_page(files, catalog, f"\n{engine.licenses}", on_demand)


def _add_pictures_and_modules(files: SiteFiles, catalog: Plain) -> list[str]:
    """Add these to the files and the catalog. Return the files so far that a live site does not need offline."""
    for row in catalog["demos"]:
        row |= _add_pictures(files, row["id"].removeprefix(ID_PREFIX))
    modules = catalog["modules"]
    modules["video_encoder"] = _add_module(files, "video_encoder")
    # The engine plays lessons and demos itself, so it needs only their index.
    on_demand = [url for url in files.urls if url not in (catalog["learn_index"], modules["markdown"])]
    modules["editor"] = _add_module(files, "editor")
    for row in catalog["lessons"]:
        row |= _add_pictures(files, f"lesson-{row['id']}")
    return on_demand


def _add_module(files: SiteFiles, name: str) -> str:
    """Add a module that the page loads on first use; see `static/vite.standalone.config.ts`."""
    return _add_compressed(files, SCRIPT.with_name(f"{name}.js").read_bytes())


def _write_page(files: SiteFiles, catalog: Plain, more_licenses: str, on_demand: Collection[str]) -> int:
    """Add the dashboard and write everything. on_demand: the assets that a browser stores only once they are used."""
    names = ["licenses.txt", *(f"{name}_licenses.txt" for name in catalog["modules"])]
    licenses = "\n".join(SCRIPT.with_name(name).read_text("utf-8") for name in names) + more_licenses
    # As separate files, only the fonts of the scripts in use are loaded.
    style = SCRIPT.with_suffix(".css").read_text("utf-8")
    style = INLINE_FONT.sub(lambda font: files.add(b64decode(font[1]), ".woff2"), style)
    bundle = [_add_compressed(files, data) for data in (style.encode(), SCRIPT.read_bytes())]
    catalog = catalog | {"service_worker": SERVICE_WORKER, "licenses": LICENSES}
    if manual.is_built():
        catalog["manual"] = files.add_manual()
        licenses += "\n" + (manual.BUILT / "licenses.txt").read_text("utf-8")
    app = Flask(__name__, root_path=str(ROOT))
    app.jinja_env.policies["json.dumps_kwargs"] = {
        "sort_keys": True,
        "ensure_ascii": False,
        "separators": (",", ":"),
    }
    with app.app_context():
        page = render_template(
            "site.html", catalog=catalog, bundle=bundle, texts=_texts, old_browser=notice_html()
        )
    precache = [url for url in files.urls if url not in on_demand]
    offline = json.dumps({"page": page, "assets": files.urls, "precache": precache})
    service_worker = f"const SITE = {offline};\n{SCRIPT.with_name('service_worker.js').read_text('utf-8')}"
    return files.write(page, {LICENSES: licenses, SERVICE_WORKER: service_worker})


def _add_pictures(files: SiteFiles, name: str) -> Plain:
    """Add the pictures of a demo or lesson from the server's front end, if it has them."""
    built = SCRIPT.parents[1]
    manifest = json.loads((built / "manifest.json").read_bytes())
    found = {theme: manifest.get(f"src/talks/pictures/{name}-{theme}.webp") for theme in ("dark", "light")}
    urls = {
        theme: files.add((built / one["file"]).read_bytes(), ".webp") for theme, one in found.items() if one
    }
    return {"pictures": urls} if urls else {}


def check_front_end() -> None:
    """Raise SiteError unless the front end is built."""
    if not (SCRIPT.exists() and SCRIPT.with_name("service_worker.js").exists()):
        raise SiteError(translate("error-site-unbuilt"))


def _engine_recording(lesson: LessonFile, recorded: RecordedScript) -> Files:
    """Return a recording as a file of the engine, which every visitor downloads.

    Logs with user requests are too large for that, so the engine records those lessons when it needs them.
    """
    if any(
        command.get("type") == "set-requests" for step in lesson.lesson.steps for command in step.commands
    ):
        return {}
    return {f"{PRERECORDED}/{recording_name(lesson.source.text)}": msgspec.msgpack.encode(recorded)}


def _record_lesson(file: LessonFile, cache: Cache) -> RecordedScript:
    """Record a lesson. The user's own are not cached, because they may depend on plugins."""
    return (
        _cached(file.source.text, partial(record, file), cache) if file in builtin_lessons() else record(file)
    )


def _record_demo(file: DemoFile, cache: Cache) -> RecordedScript:
    """Record a demo. The user's own are not cached, because they may depend on other files."""
    if file.demo.id not in known_demos():
        return record_demo(file)
    return prerecorded(file) or _cached(file.source.text, partial(record_demo, file), cache)


def _cached(script: str, record: Callable[[], RecordedScript], cache: Cache) -> RecordedScript:
    key = key_of(recording_name(script), msgspec.__version__)
    return msgspec.msgpack.decode(
        cache.obtain(key, lambda: msgspec.msgpack.encode(record())), type=RecordedScript
    )


def _own_demos(demos: Sequence[DemoFile]) -> Files:
    """Return the user's demos and their scenarios as files of the engine. A site is public, so they have no notes."""
    files = {}
    for number, file in enumerate(one for one in demos if one.demo.id not in known_demos()):
        document = file.public_document
        if file.demo.has_scenario_file:
            document["scenario"] = name = f"{number:04}/{file.scenario().name}.json"
            files[f"{HOME}/demos/{name}"] = scenario_text(file.demo.scenario).encode()
        files[f"{HOME}/demos/{number:04}.yaml"] = msgspec.json.encode(document)
    return files


def _own_material(
    lessons: Sequence[LessonFile], demos: Sequence[DemoFile], first_run: FirstRun
) -> tuple[Files, dict[str, str]]:
    """Return the user's lessons, demos and scenario as files of the engine, and the environment that names them."""
    own = [file for file in lessons if file not in builtin_lessons()]
    files = {
        f"{HOME}/lessons/{n:04}-{file.lesson.id}.yaml": file.source.text.encode()
        for n, file in enumerate(own)
    }
    environment = {"SYNOD_SCENARIO": first_run.scenario, "SYNOD_SEED": str(first_run.seed)}
    if own:
        environment["SYNOD_LESSONS"] = f"{HOME}/lessons"
    if own_demos := _own_demos(demos):
        files |= own_demos
        environment["SYNOD_DEMOS"] = f"{HOME}/demos"
    if not first_run.is_builtin:
        # Relative to the engine's working directory, because the name of the file becomes that of the run.
        name = environment["SYNOD_SCENARIO"] = f"{load_scenario(first_run.scenario).name}.json"
        files[f"{HOME}/{name}"] = scenario_text(first_run.scenario).encode()
    return files, environment


def _texts(message: str) -> dict[str, str]:
    return _by_language(lambda: translate(message))


def _by_language(build: Callable[[], Any]) -> Plain:
    results = {}
    for language in LANGUAGES:
        with use_locale(language):
            results[language] = build()
    return results


def _add_compressed(files: SiteFiles, data: bytes) -> str:
    """Add a file that the page decompresses. Hosts differ in how they serve `.gz`, so it has another suffix."""
    return files.add(gzip.compress(data, mtime=0), ".bin")


def _add_lesson(files: SiteFiles, file: LessonFile, recorded: RecordedScript) -> Plain:
    status = LessonStatus(file, "done", COMPLETE_PPM, run=file.lesson.id, recording=recorded.recording)
    return _add_recording(files, status.to_json(), recorded, file.scenario, file.lesson.seed)


def _add_demo(files: SiteFiles, file: DemoFile, recorded: RecordedScript) -> Plain:
    demo = file.demo
    lesson = describe_demo(demo, ID_PREFIX + demo.id, recorded)
    lesson |= {"subject": demo.subject, "order": demo.order, "then": demo.then and ID_PREFIX + demo.then}
    if demo.id in known_demos():  # Only the user's own notes are private.
        lesson["talk"] = msgspec.to_builtins(recorded.talk)
    return _add_recording(files, lesson, recorded, file.scenario(), seed_of(demo))


def _add_recording(
    files: SiteFiles, lesson: Plain, recorded: RecordedScript, scenario: Scenario, seed: int
) -> Plain:
    """Add the run of a lesson or demo, and return its row of the catalogue."""
    meta = {"run": lesson["run"], "seed": seed, "now_us": recorded.recording.until_us, "lesson": lesson}
    return lesson | {
        "steps": [],
        "talk": None,
        "file": _add_compressed(files, _encode_run(meta, recorded.log, scenario, recorded.talk)),
    }


def _add_first_run(files: SiteFiles, first_run: FirstRun) -> Plain:
    """Add the recording that plays while the engine starts. A busy scenario's is shorter, to keep it small."""
    scenario, until_us = load_scenario(first_run.scenario), FIRST_RUN_US
    while True:
        meta = {"run": FIRST_RUN, "seed": first_run.seed, "now_us": until_us}
        meta |= {"scenario": first_run.scenario.lower()} if first_run.is_builtin else {}
        data = _encode_run(meta, record_log(scenario, first_run.seed, [], until_us), scenario)
        size = len(gzip.compress(data))
        if size <= FIRST_RUN_BYTES_MAX or until_us <= SECOND:
            return {"run": FIRST_RUN, "file": _add_compressed(files, data)}
        until_us = SECOND * max(1, until_us * FIRST_RUN_BYTES_MAX // size // SECOND)


def _encode_run(meta: Plain, log: RunLog, scenario: Scenario, talk: Talk | None = None) -> bytes:
    """Encode a run in the format of `app.history.exports.replay`."""
    run = meta["run"]

    def answers() -> Plain:
        verdicts = describe_verdicts(log.verdicts[:VERDICTS_MAX], scenario.protocol)
        return {f"/runs/{run}/verdicts": {"verdicts": verdicts, "next": None}, "/checks": checks()}

    meta = {"scenario": scenario.name, **meta}
    meta |= {"core_version": core_version(), "head_seq": log.chunks[-1].last_seq}
    meta |= {"state": "stored", "playing": False, "speed": 1.0, "true_speed": 0.0}
    meta |= {"answers_by_language": _by_language(answers)}
    meta |= {"answers": _series_of(f"/runs/{run}", log, scenario, meta["now_us"], talk)}
    head = map(msgspec.msgpack.encode, (meta, EMPTY_KEYFRAME))
    return b"".join((*head, *(wire for chunk in log.chunks for wire in unpack(chunk.data))))


def _series_of(path: str, log: RunLog, scenario: Scenario, now_us: int, talk: Talk | None) -> Plain:
    """Return the responses for the Charts view, and for the charts of a talk."""
    entries = [entry for chunk in log.chunks for entry in decode_entries(chunk.data, lambda tag: Event())]
    reporter = Reporter(timeout_us := scenario.clients.session.timeout_us)
    reporter.record_series(recorder_of_recording(len(entries), 0, now_us))
    reporter.read_or_stop(entries)
    answers: Plain = {f"{path}/recorded-series": recorded_series(reporter, 0, now_us)}
    for key, (chart, at_us) in charts_of(talk).items() if talk else ():
        past = [entry for entry in entries if entry.at_us <= at_us]
        answers[f"{path}/slide-chart?{key}"] = series_from(past, timeout_us, at_us, query_of(chart, at_us))
    return answers
