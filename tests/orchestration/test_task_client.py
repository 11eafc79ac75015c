"""A client repeats a task's request until it is confirmed, and accepts its result once."""

import pytest

from app.orchestration.api.jobs import create_job
from app.orchestration.api.task_client import TIMER, TaskClient
from app.orchestration.protocol.messages import JobsWatched, TaskReply
from app.vocabulary.base import Moment
from app.vocabulary.commands import SubmitComputation, SubmitTasks
from app.vocabulary.effects import Send, SetTimer

RETRY_US = 100
NEXT_RETRY = SetTimer(TIMER, RETRY_US)
KEY = "default/job-1"


@pytest.fixture
def client():
    return TaskClient("w1", 0, "api1", RETRY_US)


def submit(client, at_us=0):
    (sent,) = client.submit(Moment(at_us, 0), SubmitTasks(count=1))[0].then
    return sent.message


def test_uids_differ_between_requests_clients_and_restarts():
    clients = [
        TaskClient(node, generation, "api1", RETRY_US) for node in ("w1", "w2") for generation in (0, 1)
    ]
    assert len({submit(client).uid for client in clients * 2}) == 8


def test_further_requests_do_not_postpone_the_retry(client):
    timers = [client.submit(Moment(0, 0), SubmitTasks(count=1))[1:] for _ in range(2)]
    assert timers == [[NEXT_RETRY], []]


def test_retry_repeats_overdue_requests_and_watches_confirmed_ones(client):
    confirmed, overdue, _recent = submit(client), submit(client), submit(client, 1)
    assert client.on_reply(Moment(5, 0), TaskReply(confirmed.uid, KEY)) == []
    watch = JobsWatched(((KEY, confirmed.uid),))
    assert client.retry(Moment(RETRY_US, 0)) == [Send("api1", overdue), Send("api1", watch), NEXT_RETRY]


def test_result_is_accepted_once_and_ends_the_retries(client):
    reply = TaskReply(submit(client).uid, KEY, "Complete")
    assert [len(client.on_reply(Moment(5, 0), reply)) for _ in range(2)] == [1, 0]
    assert client.retry(Moment(RETRY_US, 0)) == []


@pytest.mark.parametrize(
    ("command", "names", "resources", "duration"),
    [
        (SubmitTasks(3, "work", priority=7), ("work", "", "task"), ("500m", "256Mi", 7), "8000ms"),
        (SubmitComputation("primes", 3, 100), ("", "job-", "computation"), ("250m", "64Mi", 0), None),
        (
            SubmitComputation("pi", 3, 9, cpu_milli=10, memory_mib=20, duration_ms=30, priority=4),
            ("", "job-", "computation"),
            ("10m", "20Mi", 4),
            "30ms",
        ),
    ],
)
def test_job_has_the_options_of_its_command(command, names, resources, duration):
    job = create_job(command, "uid", 0).object
    template = job.spec.template
    [container] = template.spec.containers
    requests = container.resources.requests
    assert (job.metadata.name, job.metadata.generate_name, container.image) == names
    assert (requests["cpu"], requests["memory"], template.spec.priority) == resources
    assert (job.spec.completions, job.spec.parallelism) == (3, 3)
    assert template.metadata.annotations.get("sim/duration") == duration
