"""`kubectl exec`: a few commands, over a WebSocket.

Source: kubernetes/kubernetes, staging/src/k8s.io/apimachinery/pkg/util/remotecommand/constants.go (v4 and v5).
"""

from __future__ import annotations

import msgspec
import simple_websocket
from flask import Request, Response

from app.kubeapi.client import Client
from app.kubeapi.containers import Output, run
from app.orchestration.status import ApiError, status

PROTOCOLS = ["v5.channel.k8s.io", "v4.channel.k8s.io"]
OUT, ERROR, STATUS = b"\x01", b"\x02", b"\x03"


class _Upgraded(Response):
    """The connection was a WebSocket: there is nothing left to answer."""

    def __call__(self, environ: object, start_response: object) -> list[bytes]:
        return []


def execute(client: Client, namespace: str, name: str, request: Request) -> Response:
    """Run a command in a container, and say how it ended. Raises: ApiError."""
    pods, nodes = (client.cache.resource("", "v1", kind) for kind in ("pods", "nodes"))
    pod = client.get(pods, namespace, name)
    node = client.get(nodes, "", pod["spec"].get("nodeName", ""))
    if (pod.get("status") or {}).get("phase") != "Running":
        raise ApiError(
            "BadRequest", f"pod {name} does not run: {(pod.get('status') or {}).get('phase', 'Pending')}"
        )
    now = client.cache.clock.text(client.cluster.now_us)
    found = run(pod, node, request.args.get("container", ""), request.args.getlist("command"), now)
    line = simple_websocket.Server(request.environ, subprotocols=PROTOCOLS)
    try:
        if found.out:
            line.send(OUT + found.out.encode())
        if found.error:
            line.send(ERROR + found.error.encode())
        line.send(STATUS + msgspec.json.encode(_ended(found)))
        line.close()
    except simple_websocket.ConnectionClosed:
        pass
    return _Upgraded()


def _ended(found: Output) -> dict[str, object]:
    if found.code == 0:
        return status("Success")
    causes = [{"reason": "ExitCode", "message": str(found.code)}]
    message = f"command terminated with non-zero exit code: exit status {found.code}"
    return status("Failure", message, "NonZeroExitCode", 500, {"causes": causes})
