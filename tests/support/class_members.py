"""A class on a test server, with its lecturer and students."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from tests.patience import eventually
from tests.support.permissions import API, Socket
from tests.web.conftest import Browser, browser, start_app


class Member:
    """A browser with a token in its cookie."""

    def __init__(self, client: Browser) -> None:
        self.client = client

    @property
    def token(self) -> str:
        cookie = self.client.get_cookie("synod_token")
        assert cookie is not None
        return cookie.value

    def get(self, path: str) -> Any:
        return self.client.get(API + path)

    def post(self, path: str, **body: Any) -> Any:
        return self.client.post(API + path, json=body)

    def paused(self, created: Any) -> str:
        """Return the ID of a new run, once it is ready and paused."""
        assert created.status_code in (200, 201), created.text
        run = str(created.json["run"])
        eventually(lambda: self.get(f"/runs/{run}").json["rebuilding"] is None, "the run is ready")
        assert self.post(f"/runs/{run}/pace", playing=False).status_code == 200
        return run

    def sandbox(self) -> str:
        return self.paused(self.post("/class/sandbox"))

    def branch(self, run: str) -> str:
        head_seq = self.get(f"/runs/{run}").json["head_seq"]
        return self.paused(self.post(f"/runs/{run}/branch", at_seq=head_seq))

    def kubernetes_url(self, run: str) -> str:
        return str(self.get(f"/runs/{run}/kubeconfig").json["server"])


class Class:
    """A running server and its lecturer."""

    def __init__(self, folder: Path, **changes: Any) -> None:
        self.app = start_app(folder, class_mode=True, **changes)
        self.synod = self.app.extensions["synod"]
        self.lecturer = self.with_token(self.synod.settings.token_drive)
        self.run = self.lecturer.paused(self.lecturer.get(f"/runs/{self.synod.runs.registry.default}"))

    def with_token(self, token: str) -> Member:
        client = browser(self.app)
        client.set_cookie("synod_token", token)
        return Member(client)

    @property
    def code(self) -> str:
        return str(self.synod.classroom.current.join_code)

    def join(self, name: str = "") -> Member:
        student = Member(browser(self.app))
        assert student.post("/class/join", code=self.code, name=name).status_code == 201
        return student

    def socket(self, member: Member, namespace: str = "/live") -> Socket:
        return Socket(self, namespace, member.token)  # type: ignore[arg-type]

    def show(self, run: str) -> Any:
        response = self.lecturer.client.put(f"{API}/class/runs/{run}")
        assert response.status_code == 200, response.text
        return response

    def withdraw(self, run: str) -> Any:
        response = self.lecturer.client.delete(f"{API}/class/runs/{run}")
        assert response.status_code == 200, response.text
        return response

    def row(self, name: str) -> Any:
        (row,) = (row for row in self.lecturer.get("/class/students").json["students"] if row["name"] == name)
        return row

    def __enter__(self) -> Class:
        return self

    def __exit__(self, *_: object) -> None:
        self.synod.stop()


def error(response: Any) -> tuple[int, str]:
    return response.status_code, response.json["error"]["code"]
