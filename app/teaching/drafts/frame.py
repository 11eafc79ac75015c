"""Word the opening, the closing and the title of a draft."""

from __future__ import annotations

from msgspec.structs import replace

from app.faults import commands_with
from app.formats.talk import StepSubject, TalkStep
from app.i18n import translate_code
from app.teaching.drafts import picture
from app.teaching.drafts.faults import Condition, fault_text, joined, merged
from app.teaching.drafts.harms import as_shown, is_notable
from app.teaching.drafts.model import Candidate, Slide, as_clause, explanation, sentence, slide_of, telling
from app.teaching.drafts.services import describe_healthy
from app.vocabulary.base import ClusterState
from app.vocabulary.fault_effects import DISABLING_NODES
from app.world.report.incidents import cost_of
from app.world.report.model import Episode, Incident, Report
from app.world.report.text import cost_texts, episode_title

WEBSITES_MAX, COSTS_MAX = 2, 2


def opening(state: ClusterState, is_about_consensus: bool) -> list[Slide]:
    """Introduce the healthy websites, the cluster if the story needs it, the traffic, and any faults that it begins with."""
    websites = filter(None, (describe_healthy("website", key, state) for key in state.get("traffic", {})))
    slides, condition = list(websites)[:WEBSITES_MAX], Condition.of(state)
    configuration = state.get("configuration", {}).get("current", {})
    count = len(configuration.get("members") or picture.nodes_of(state, "storage"))
    compute = picture.nodes_of(state, "compute")
    if is_about_consensus or not compute:
        code = "acceptors" if picture.is_single_decree(state) else "storage"
        slide = slide_of(code if configuration else "start", picture.CONSENSUS, count=count, **configuration)
        if condition.leader:
            slide.text = joined([slide.text, sentence("leader", node=condition.leader)])
        slides.append(slide)
    if picture.has_traffic(state):
        slides.append(slide_of("traffic", picture.whole_cluster(state), count=len(compute)))
    elif not slides:
        slides.append(slide_of("compute", StepSubject(["compute"]), count=len(compute)))
    if faults := merged(condition.faults):
        nodes = [node for fault in faults for node in fault.nodes]
        texts = [fault_text(fault) for fault in faults]
        subject = picture.subject_of_nodes(state, nodes)
        slides.append(Slide(sentence("heading-earlier"), joined(texts), subject, nodes, texts))
    return slides


def closing(state: ClusterState, steps: list[TalkStep], ongoing: list[Episode], outcome: list[str]) -> Slide:
    """End with the story's outcome, and with the worst of what is still wrong. The notes have the rest."""
    episodes = sorted(filter(is_notable, ongoing), key=lambda episode: episode.severity != "outage")
    faults = merged(Condition.of(state).faults)
    wrong = [episode_title(as_shown(episode, state)) for episode in episodes] + list(map(fault_text, faults))
    text, *details = outcome
    if episodes:
        text = sentence("remaining", text=text, problem=as_clause(_briefly(as_shown(episodes[0], state))))
    elif len(faults) == 1:
        text = sentence("remaining", text=text, problem=as_clause(wrong[0]))
    elif faults:
        text = sentence("remaining-faults", text=text)
    emphases = {step.emphasis for step in steps}
    subject = picture.CONSENSUS if emphases == {"consensus"} else picture.whole_cluster(state)
    if emphases == {"kubernetes"}:
        subject = picture.compute_subject(state)
    return Slide(sentence("heading-end"), text, subject, notes=details + wrong + explanation("end"))


def _briefly(episode: Episode) -> str:
    if episode.kind in ("no-leader", "no-quorum"):
        return sentence("leaderless", has_quorum=episode.kind == "no-leader" or episode.reason == "electing")
    return episode_title(replace(episode, reason=""))


def totals(report: Report, from_us: int, end_us: int) -> list[str]:
    """State the main costs of the story and then all, if they can be told apart from the rest of the run."""
    episodes = [episode for episode in report.episodes if episode.to_us is None or episode.to_us > from_us]
    continues = report.to_us > end_us + 1 and any(episode.overlaps(end_us) for episode in episodes)
    is_partial = report.omitted_lines or report.omitted_episodes or report.partial
    began_earlier = any(episode.from_us < from_us for episode in episodes)
    if continues or is_partial or began_earlier or report.figures.availability.uptime_ppm is None:
        return [sentence("end")]
    outages = (line for line in report.lines if line.kind == "outage" and line.at_us >= from_us)
    parts = []
    if downtime_us := sum(line.length_us(report.to_us) for line in outages):
        parts.append(sentence("downtime", length_us=downtime_us))
    stops = [episode for episode in episodes if episode.kind == "kubernetes-stopped"]
    if stopped_us := sum((stop.to_us or report.to_us) - stop.from_us for stop in stops):
        parts.append(sentence("without-kubernetes", length_us=stopped_us))
    parts += cost_texts(cost_of(episodes))
    if count := report.figures.consistency.violated_checks:
        parts.insert(0, translate_code("summary", "headline-violated", {"count": count}))
    if parts:
        return [sentence("main-costs", costs=parts[:COSTS_MAX]), sentence("totals", costs=parts)]
    return [sentence("no-failed-request" if report.figures.availability.successful_requests else "no-outage")]


def title(report: Report, incidents: list[Incident], headings: dict[Candidate, str]) -> str:
    """Name a talk after its worst incident: the step that tells its fault, or else its worst effect."""
    if not incidents:
        return next(iter(headings.values()), sentence("untitled"))
    worst = incidents[0]
    heading = translate_code("episode", f"name-{report.effects_of(worst)[0][0].kind}")
    is_disabling = worst.cause and worst.cause.code in commands_with(*DISABLING_NODES)
    if is_disabling and (step := telling(headings, worst.at_us, worst.seq)):
        heading = headings[step]
    return sentence("title-several", heading=heading) if len(incidents) > 2 else heading


def title_slide(heading: str, protocol: str, first: TalkStep) -> TalkStep:
    """Open a talk at the moment of its first step."""
    caption = sentence("subtitle", protocol=protocol)
    return TalkStep(first.at_us, caption, 0, [], first.emphasis, heading=heading, text_only=True)
