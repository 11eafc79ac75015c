"""Read the embed addresses and the lesson titles of earlier releases."""

from __future__ import annotations

from urllib.parse import urlencode

from flask import current_app, request
from werkzeug.wrappers import Response as BaseResponse

from app.server.common.permissions import token_scope
from app.web.proxies import redirect_within

LESSON_TITLES = {
    "parts": ("What it is made of", "它由什么组成"),
    "a-vote": ("A vote", "一次表决"),
    "why-a-majority": ("Why a majority", "为什么要多数派"),
    "two-proposers": ("Two proposers at odds", "两个提案者之争"),
    "many-slots": ("Many slots, one leader", "许多槽位，一个领导者"),
    "a-leader-dies": ("A leader dies", "领导者倒下"),
    "the-network-is-cut": ("The network is cut", "网络断开"),
    "on-disk": ("What is promised must be on disk", "承诺必须落盘"),
    "tasks-and-nodes": ("Tasks and nodes", "任务与节点"),
    "a-node-dies": ("A node dies", "节点故障"),
    "both-layers": ("Both layers joined", "两层合一"),
    "measure-it": ("Measure it", "衡量它"),
}
"""Lesson ID -> its title in English and Chinese. Runs were stored with the title instead of the ID."""


def redirect_to_recording(run: str) -> BaseResponse | None:
    """Redirect an embedded talk to its recording. The embeds of 1.4.0 name its source run."""
    synod, query = current_app.extensions["synod"], request.args.to_dict()
    recording = synod.talks.store.holder(run) if "step" in query and synod.ready else ""
    if recording in ("", run):
        return None
    if synod.classroom.embed_scope(token := query.get("token")) == run:
        by_student = not token_scope(synod.settings, token)
        query["token"] = synod.classroom.embed_token(recording, by_student) or ""
    return redirect_within(f"/embed/{recording}?{urlencode(query)}")
