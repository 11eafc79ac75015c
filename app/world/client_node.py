"""A client node: it reads and writes keys, and submits tasks."""

from __future__ import annotations

from app.consensus.client import ClientMachine
from app.orchestration.api.task_client import TIMER, TaskClient
from app.orchestration.protocol.messages import TaskReply
from app.vocabulary.base import Command, Message, Moment
from app.vocabulary.commands import SubmitComputation, SubmitTasks
from app.vocabulary.effects import Effect
from app.vocabulary.ids import NodeId


class ClientNode:
    """A composite `Process`."""

    __slots__ = ("keys", "tasks")

    def __init__(self, keys: ClientMachine, tasks: TaskClient) -> None:
        self.keys = keys
        self.tasks = tasks

    def on_start(self, at: Moment) -> list[Effect]:
        return self.keys.on_start(at)

    def on_message(self, at: Moment, sender: NodeId, message: Message) -> list[Effect]:
        if type(message) is TaskReply:
            return self.tasks.on_reply(at, message)
        return self.keys.on_message(at, sender, message)

    def on_timer(self, at: Moment, name: str) -> list[Effect]:
        return self.tasks.retry(at) if name == TIMER else self.keys.on_timer(at, name)

    def on_command(self, at: Moment, command: Command) -> list[Effect]:
        if isinstance(command, SubmitTasks | SubmitComputation):
            return self.tasks.submit(at, command)
        return self.keys.on_command(at, command)
