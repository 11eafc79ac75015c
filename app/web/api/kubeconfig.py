"""REST route for a run's kubeconfig."""

from __future__ import annotations

from typing import Any

from flask import Response, jsonify, request
from pydantic import BaseModel

from app.kubeapi.http.access import SEPARATOR, address_of, secret_of
from app.kubeapi.kubeconfig import kubeconfig
from app.server.service import Synod
from app.web.access import VISITOR_TOKEN, role, student
from app.web.api import blueprint
from app.web.api.models import RunPath
from app.web.proxies import public_root
from app.web.route_access import Access, Grant, InPoll, Permission


class Kubeconfig(BaseModel):
    """server: the URL of the run's Kubernetes API. kubeconfig: the file for kubectl and other clients.

    commands: shell commands that configure kubectl to use it.
    """

    server: str
    kubeconfig: str
    commands: list[str]


def kubeconfig_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("kubeconfig", "Connection settings for kubectl.")

    @api.get("/runs/<run>/kubeconfig", responses={200: Kubeconfig})
    @Access(Permission.WATCH, Grant.READ, poll=InPoll.LIVE)
    def get_kubeconfig(path: RunPath) -> Response:
        """Get the kubeconfig for a run. Callers with the watch role get a read-only URL."""
        run = synod.runs.stored(path.run).run
        if caller := student():
            address = run + SEPARATOR + synod.classroom.kubernetes_secret(caller, run)
        elif token := request.environ.get(VISITOR_TOKEN):
            address = run + SEPARATOR + secret_of(token, run)
        else:
            address = address_of(synod.kubernetes, run, role())
        server = f"{public_root()}k8s/{address}"
        file = f"synod-{run}.yaml"
        commands = [f"curl -so {file} '{server}/kubeconfig'", f"export KUBECONFIG=$PWD/{file}"]
        return jsonify(server=server, kubeconfig=kubeconfig(server, run), commands=commands)

    return api
