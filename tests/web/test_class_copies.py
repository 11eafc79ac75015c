"""Who can read each kind of copy of a run in a class, through every route that returns its content."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from pathlib import Path
from typing import NamedTuple

import pytest

from app.web.api.exports import FILES
from app.web.route_access import Grant
from tests.patience import eventually
from tests.support.class_members import Class, Member
from tests.support.permissions import API, WATCH, declared_access
from tests.support.talk_server import talk_at
from tests.web.conftest import browser

pytestmark = pytest.mark.slow

KILL = {"type": "kill-node", "node": "s1"}
READS = ("", "/entries", "/keyframe", "/summary", "/file", "/talk", *(f"/exports/{file}" for file in FILES))
MAIN_READS = ("", "/file", "/talk")


def created(response, field: str = "run"):
    assert response.status_code in (200, 201, 202), response.text
    return response.json[field]


def branch(member: Member, run: str, **options) -> list[str]:
    at_seq = created(member.get(f"/runs/{run}"), "head_seq")
    return [created(member.post(f"/runs/{run}/branch", at_seq=at_seq, **options))]


def sides(member: Member, run: str) -> list[str]:
    """With another seed, the unchanged side is a copy too."""
    return created(member.post(f"/runs/{run}/repeat", settings={"heartbeat": "500ms"}, seed=7), "runs")


def other_seed(member: Member, run: str) -> list[str]:
    return created(member.post("/runs/{}/comparison/{}/open".format(*sides(member, run)), seed=2), "runs")


def rebuilt_from_link(member: Member, run: str) -> list[str]:
    deleted = sides(member, run)
    for side in deleted:
        assert member.client.delete(f"{API}/runs/{side}").status_code == 204
    return created(member.post("/runs/{}/comparison/{}/open".format(*deleted)), "runs")


def compared_with_shared(member: Member, run: str) -> list[str]:
    shared = member.client.application.extensions["synod"].runs.registry.default
    return created(member.post(f"/runs/{shared}/comparison/{run}/open", seed=2), "runs")[1:]


def future(member: Member, run: str) -> list[str]:
    path = "/futures/" + created(member.post(f"/runs/{run}/futures", count=1, horizon_s=1), "futures")
    eventually(lambda: member.get(path).json["state"] == "done", "the what-if run is done")
    return [created(member.post(f"{path}/open", seed=0))]


def reset_of_branch(member: Member, run: str) -> list[str]:
    return [created(member.post(f"/runs/{member.branch(run)}/afresh?replace=true"))]


def other_ending(member: Member, run: str) -> list[str]:
    """In a branch, let only two replicas store a write, so that it depends on the next election."""
    path = f"/runs/{member.branch(run)}"

    def do(then_until: str, *commands: dict) -> int:
        seqs = [
            created(member.post(f"{path}/commands", id=f"{then_until}-{number}", command=command), "seq")
            for number, command in enumerate(commands)
        ]
        created(member.post(f"{path}/pace", until=then_until, speed=100, wait=True))
        return seqs[-1]

    do("10s", {"type": "restart-node", "node": "s1"})
    leader = created(member.get(f"{path}/entries?type=leadership-tallied"), "entries")[-1]["leader"]
    holder, *rest = (f"s{number}" for number in range(1, 6) if f"s{number}" != leader)
    write = {"type": "put-key", "client": "w1", "key": "x", "value": "7", "via": leader}
    seq = do("11s", {"type": "partition", "groups": [[leader, holder], rest]}, write)
    do("20s", KILL | {"node": "w1"}, KILL | {"node": leader}, {"type": "heal-network"})
    return [created(member.post(f"{path}/alternatives/{seq}/branch"))]


class Copy(NamedTuple):
    """route: the one that creates it, if students may use it."""

    route: str
    make: Callable[[Member, str], list[str]]


COPIES = {
    "branch": Copy("branch", branch),
    "detour": Copy("branch", lambda member, run: branch(member, run, detour=True)),
    "branch of a branch": Copy("branch", lambda member, run: branch(member, member.branch(run))),
    "restart": Copy("afresh", lambda member, run: [created(member.post(f"/runs/{run}/afresh"))]),
    "reset of a branch": Copy("afresh", reset_of_branch),
    "talk": Copy(
        "talks",
        lambda member, run: [created(member.post(f"/runs/{run}/talks", talk=talk_at(1)), "recording")],
    ),
    "sides of What if": Copy("repeat", sides),
    "sides with another seed": Copy("comparison/<other>/open", other_seed),
    "sides rebuilt from a link": Copy("comparison/<other>/open", rebuilt_from_link),
    "comparison with a shared run": Copy("comparison/<other>/open", compared_with_shared),
    "other ending of a write": Copy("alternatives/<seq>/branch", other_ending),
    "future": Copy("", future),
}
READERS = {
    ("lecturer", "sandbox"): {"lecturer"},
    ("lecturer", "projected"): {"lecturer"},
    ("lecturer", "shared"): {"lecturer"},
    ("owner", "sandbox"): {"lecturer", "owner"},
    ("classmate", "projected"): {"lecturer", "classmate"},
    ("classmate", "shared"): {"lecturer", "classmate"},
}
"""(who copies, what) -> who can read the copy. `owner` is the student whose sandbox the source is, if it is one."""


def played(member: Member, created_run) -> str:
    run = member.paused(created_run)
    assert member.post(f"/runs/{run}/pace", until="3s", speed=100, wait=True).status_code == 200
    assert member.post(f"/runs/{run}/commands", id="a", command=KILL).status_code == 201
    assert member.post(f"/runs/{run}/pace", until="4s", speed=100, wait=True).status_code == 200
    # A restarted copy inherits the speed, and plays until the module ends.
    assert member.post(f"/runs/{run}/pace", speed=0.05).status_code == 200
    return run


@pytest.fixture(scope="module")
def room(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Class]:
    with Class(tmp_path_factory.mktemp("class"), token_watch=WATCH) as started:
        played(started.lecturer, started.lecturer.get(f"/runs/{started.run}"))
        yield started


def cast(room: Class, source: str) -> tuple[dict[str, Member], str]:
    """Return every role, and a new run of this kind."""
    roles = {
        "lecturer": room.lecturer,
        "watcher": room.with_token(WATCH),
        "stranger": Member(browser(room.app)),
    }
    roles |= {"owner": room.join(), "classmate": room.join()}
    author = roles["lecturer" if source == "shared" else "owner"]
    run = played(author, author.post("/runs", scenario="classroom", playing=False))
    roles["embed of the source"] = room.with_token(created(author.get(f"/runs/{run}/embed"), "token"))
    assert room.lecturer.post("/class/projector", run=run if source == "projected" else "").status_code == 200
    assert source != "shared" or room.show(run)
    return roles, run


def access(room: Class, member: Member, run: str, reads: tuple[str, ...] = READS) -> set[bool]:
    """Return the different answers that the routes and the socket give to whether somebody may read a run."""
    paths = [*(f"{API}/runs/{run}{path}" for path in reads), f"/embed/{run}", f"/k8s/{run}/api/v1/nodes"]
    if member.get(f"/runs/{run}").status_code == 200:
        # Writing every export takes ten times as long.
        paths = [f"{API}/runs/{run}{'/exports/run.sqlite' if reads is READS else '/talk'}"]
    answers = set()
    for path in paths:
        with member.client.get(path) as response:
            assert response.status_code in (200, 401, 403), (path, response.text)
            answers.add(response.status_code == 200)
    if member.client.get_cookie("synod_token"):
        answers.add(not (socket := room.socket(member)).emit("join", run=run))
        socket.handlers["disconnect"](socket.sid)
    return answers


def mentions(member: Member, run: str) -> bool:
    return any(
        run in member.get(path).text for path in ("/runs", "/runs?search=classroom", "/links", "/talks")
    )


def test_table_has_every_route_that_copies_a_run(room: Class) -> None:
    rules = [rule for (_, rule), access in declared_access(room.app).items() if access.grant is Grant.COPY]
    routes = {rule.removeprefix(f"{API}/runs/<run>/") for rule in rules}
    assert routes == {copy.route for copy in COPIES.values()} - {""}
    assert "/exports/run.sqlite" in READS


@pytest.mark.parametrize(("maker", "source"), READERS)
def test_copy_is_read_only_by_those_who_may(room: Class, maker: str, source: str) -> None:
    """Who may read a run does not depend on the route, so only one kind of copy tries them all."""
    roles, run = cast(room, source)
    for name, copy in COPIES.items():
        for made in copy.make(roles[maker], run) if copy.route or maker == "lecturer" else ():
            for role, member in roles.items():
                may_read = role in READERS[maker, source]
                assert access(room, member, made, READS if name == "branch" else MAIN_READS) == {may_read}, (
                    name,
                    role,
                )
                assert may_read or not mentions(member, made), (name, role)
            assert name == "detour" or mentions(roles[maker], made), name


@pytest.mark.parametrize("maker", ["lecturer", "owner"])
def test_link_stays_private_after_its_runs_are_deleted(room: Class, maker: str) -> None:
    roles, run = cast(room, "sandbox")
    link = sides(roles[maker], run)
    for one in (run, *link):
        assert room.lecturer.client.delete(f"{API}/runs/{one}").status_code == 204
    path = "/runs/{}/comparison/{}".format(*link)
    for role, member in roles.items():
        assert (member.get(path).status_code == 200) == (role in READERS[maker, "sandbox"]), role
    assert roles["classmate"].post(f"{path}/open").status_code == 403
    for made in created(room.lecturer.post(f"{path}/open"), "runs"):
        assert access(room, roles["classmate"], made) == {False}


def test_only_a_students_embed_token_ends_with_the_class(tmp_path: Path) -> None:
    with Class(tmp_path) as room:
        student = room.join()
        sandbox = student.sandbox()
        embeds = [
            room.with_token(one.get(f"/runs/{sandbox}/embed").json["token"])
            for one in (student, room.lecturer)
        ]
        assert [embed.get(f"/runs/{sandbox}/file").status_code for embed in embeds] == [200, 200]
        assert not room.socket(embeds[0]).emit("join", run=sandbox)
        assert room.lecturer.post("/class/renew").status_code == 201
        assert [embed.get(f"/runs/{sandbox}/file").status_code for embed in embeds] == [401, 200]
        assert not room.synod.runs.hub.watched(sandbox)
