"""Every route, Socket.IO event and command belongs to a row of the table in docs/internals/serving-loop.md."""

import re

import msgspec

from app import ROOT
from app.runs.outcomes import is_write
from app.world.registry import COMMANDS
from tests.docs.parts import app

ROWS = {
    "Requests of fixed size": """
        static swagger oauth2-redirect doc_url openapi page embed join class_start favicon healthz readyz metrics
        manual_start manual_file get_talk list_talks list_run_filters list_links delete_link
        list_runs rename_run list_exports get_replay_report get_opening stop_opening list_checks list_scenarios
        get_scalability list_demos list_lessons get_lesson get_learn_index
        list_challenges get_class list_students export_results project
        renew_class join_class rename_student record_progress get_kubeconfig get_embed_link list_comparisons
        get_comparison stop_comparison list_profiles list_workloads list_switches list_traces list_searches get_search
        stop_search get_finding get_futures stop_futures list_jobs stop_job delete_sandbox answer_question export_questions
        list_questions list_measurements get_measurement cancel_measurement get_practice_question
        answer_practice_question get_database list_shown_runs show_run withdraw_run
        /live:connect /live:disconnect /live:* /live:ack /live:leave /live:say /live:move
    """,
    "Faults and client operations": "take_command /live:command",
    "Commands with lists": "add-node partition set-nemesis together transact record-output",
    "Kubernetes writes": "preview_manifest",
    "Kubernetes reads": "ask enter get_documents get_applied",
    "New runs": """
        create_run open_run begin_afresh branch_run open_lesson open_challenge open_sandbox open_side
        open_trace open_finding open_future open_trial begin describe_design get_run_design check_state
        read_state get_run_questions
    """,
    "Uploads and imports": """
        open_saved begin_opening begin_database begin_cluster bring_cluster read_text recognise_text replay_trace
    """,
    "Joining and controlling a run": "get_run set_pace /live:join /live:pace /live:slow_motion",
    "Log reads and exports": """
        list_entries get_keyframe list_landmarks list_verdicts get_command_result export_run save_run get_difference
        get_score get_exercise list_leaders get_summary get_series download_series
        get_slide_chart get_private_content list_senders list_notes put_note create_talk put_talk get_draft
    """,
    "Analyses": """
        verify_run list_operations why balance begin_comparison begin_search fan_out list_cluster_targets
        predict_disruption begin_measurement export_measurement follow get_message get_alternative open_alternative
        get_repeat_options repeat_run open_experiment get_run_comparison begin_seeds
        begin_remedies get_remedies cancel_remedies cancel_seeds open_seed get_sides
    """,
    "Audience sessions": """
        /room:connect /room:disconnect /room:* /room:enter /room:host /room:seen /room:vote /room:hold /room:act
        /room:leave /room:ask /room:close /room:discard /room:rule /room:moment /room:mute /room:kick /room:end /room:attend
    """,
}


def has_list(command):
    return any(
        re.search(r"\b(tuple|list|dict)\[", str(field.type)) for field in msgspec.structs.fields(command)
    )


def test_every_input_is_classified():
    """Kubernetes writes are recognised by their type, and commands without a list have a fixed size."""
    views = {rule.endpoint.rpartition(".")[2] for rule in app().url_map.iter_rules()}
    handlers = app().extensions["sockets"].server.handlers
    events = {f"{namespace}:{event}" for namespace in handlers for event in handlers[namespace]}
    tags = {command.__struct_config__.tag for command in COMMANDS.values() if has_list(command)}
    commands = {tag for tag in tags if not is_write({"type": tag, "commands": []})}
    assert set(" ".join(ROWS.values()).split()) == views | events | commands


def test_table_has_these_rows():
    table = (ROOT / "docs/internals/serving-loop.md").read_text("utf-8").partition("## Inputs")[2]
    assert re.findall(r"^\| (.+?) \|", table, re.MULTILINE) == ["Input", *ROWS]
