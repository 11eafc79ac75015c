"""Start etcd, kube-apiserver, kube-scheduler and kube-controller-manager on the loopback interface."""

from __future__ import annotations

import json
import secrets
import shutil
import socket
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

import urllib3

PROGRAMS = ("etcd", "kube-apiserver", "kube-scheduler", "kube-controller-manager", "kubectl", "openssl")
LOOPBACK = "127.0.0.1"
PATIENCE_S = 300
POLL_S = 1


def missing_programs() -> list[str]:
    return [name for name in PROGRAMS if shutil.which(name) is None]


def wait_until(condition: Callable[[], object], what: str, poll_s: float = POLL_S) -> None:
    deadline_s = time.monotonic() + PATIENCE_S
    while not condition():
        if time.monotonic() > deadline_s:
            raise TimeoutError(f"Timed out waiting until {what}.")
        time.sleep(poll_s)


class ControlPlane:
    """A client of one control plane. It never reads the user's kubeconfig or proxy settings."""

    def __init__(self, directory: Path, port: int) -> None:
        self.directory, self.port = directory, port
        self.url = f"https://{LOOPBACK}:{port}"
        self.token = secrets.token_hex(16)
        self.kubeconfig = directory / "kubeconfig"
        self._write_credentials()
        self._pool = urllib3.HTTPSConnectionPool(
            LOOPBACK, port, ca_certs=str(directory / "cert.pem"), maxsize=4, retries=False
        )

    def request(
        self, method: str, path: str, body: Any = None, headers: dict[str, str] | None = None, **options: Any
    ) -> urllib3.BaseHTTPResponse:
        """Send a request. The body of a PATCH is a strategic merge patch."""
        form = "application/strategic-merge-patch+json" if method == "PATCH" else "application/json"
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": form, **(headers or {})}
        data = None if body is None else json.dumps(body)
        return self._pool.request(method, path, body=data, headers=headers, **options)

    def items(self, path: str) -> list[dict[str, Any]]:
        return list(self.request("GET", path).json()["items"])

    def kubectl(
        self, *arguments: str, stdin: str = "", check: bool = True
    ) -> subprocess.CompletedProcess[str]:
        own = [f"--kubeconfig={self.kubeconfig}", f"--cache-dir={self.directory / 'cache'}"]
        done = subprocess.run(["kubectl", *own, *arguments], input=stdin, capture_output=True, text=True)
        if check and done.returncode:
            raise RuntimeError(f"kubectl {' '.join(arguments)}: {done.stderr}")
        return done

    def version(self) -> str:
        return str(self.request("GET", "/version").json()["gitVersion"])

    def is_ready(self) -> bool:
        try:
            return self.request("GET", "/readyz").status == 200
        except urllib3.exceptions.HTTPError:
            return False

    def _write_credentials(self) -> None:
        certificate = (
            f"-subj /CN=differential -addext subjectAltName=IP:{LOOPBACK} -keyout key.pem -out cert.pem"
        )
        command = f"openssl req -x509 -newkey rsa:2048 -nodes -days 1 {certificate}"
        subprocess.run(command.split(), cwd=self.directory, check=True, capture_output=True)
        (self.directory / "tokens.csv").write_text(f"{self.token},admin,admin,system:masters\n")
        config = {
            "apiVersion": "v1",
            "kind": "Config",
            "current-context": "own",
            "contexts": [{"name": "own", "context": {"cluster": "own", "user": "admin"}}],
            "clusters": [
                {"name": "own", "cluster": {"server": self.url, "certificate-authority": "cert.pem"}}
            ],
            "users": [{"name": "admin", "user": {"token": self.token}}],
        }
        self.kubeconfig.write_text(json.dumps(config))


@contextmanager
def control_plane(
    controllers: bool = True, api_flags: str = "", node_grace: str = "240h"
) -> Iterator[ControlPlane]:
    """Run an empty control plane in a private directory. Without `controllers`, it has only etcd and the API server.

    By default the Kubernetes programs listen on every interface. Here the API server binds to loopback and the others
    open no port. Webhooks are off, so that no object can make the API server open a connection.
    """
    with ExitStack() as stack:
        directory = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="synod-differential-")))
        api_port, client_port, peer_port = free_ports(3)
        plane = ControlPlane(directory, api_port)
        store, peer = f"http://{LOOPBACK}:{client_port}", f"http://{LOOPBACK}:{peer_port}"
        stack.enter_context(running(directory, _etcd(store, peer)))
        check_alive = stack.enter_context(running(directory, f"{_api_server(plane, store)} {api_flags}"))
        wait_until(lambda: check_alive() or plane.is_ready(), "the API server is ready")
        if not controllers:
            yield plane
            return
        common = "--kubeconfig kubeconfig --secure-port 0 --leader-elect=false --kube-api-qps 200 --kube-api-burst 400"
        stack.enter_context(running(directory, f"kube-scheduler {common}"))
        # Unless the kubelets renew their leases, the grace period must outlast the comparison.
        nodes = f"--node-monitor-grace-period {node_grace} --flex-volume-plugin-dir flex"
        keys = "--service-account-private-key-file key.pem --root-ca-file cert.pem"
        stack.enter_context(running(directory, f"kube-controller-manager {common} {nodes} {keys}"))
        yield plane


def _etcd(store: str, peer: str) -> str:
    return (
        f"etcd --data-dir etcd --unsafe-no-fsync --listen-client-urls {store} --advertise-client-urls {store}"
        f" --listen-peer-urls {peer} --initial-advertise-peer-urls {peer} --initial-cluster default={peer}"
    )


def _api_server(plane: ControlPlane, store: str) -> str:
    return (
        f"kube-apiserver --etcd-servers {store} --bind-address {LOOPBACK} --secure-port {plane.port}"
        f" --advertise-address {LOOPBACK} --endpoint-reconciler-type none --service-cluster-ip-range 10.96.0.0/16"
        " --tls-cert-file cert.pem --tls-private-key-file key.pem --token-auth-file tokens.csv"
        f" --authorization-mode RBAC --service-account-issuer {plane.url} --service-account-key-file key.pem"
        " --service-account-signing-key-file key.pem --allow-privileged"
        " --disable-admission-plugins MutatingAdmissionWebhook,ValidatingAdmissionWebhook"
    )


@contextmanager
def running(directory: Path, command: str) -> Iterator[Callable[[], None]]:
    """Run a program, and yield a function that raises an error if it has exited."""
    name = command.partition(" ")[0]
    log = directory / f"{name}.log"
    with log.open("wb") as file:
        # An empty environment keeps ETCD_* and proxy variables from changing the addresses.
        arguments = [str(shutil.which(name)), *command.split()[1:]]
        process = subprocess.Popen(arguments, cwd=directory, stdout=file, stderr=file, env={})

    def check_alive() -> None:
        if process.poll() is not None:
            raise RuntimeError(f"{name} exited:\n{log.read_text()[-2_000:]}")

    try:
        yield check_alive
    finally:
        process.kill()
        process.wait()


def free_ports(count: int) -> list[int]:
    with ExitStack() as stack:
        return [
            stack.enter_context(socket.create_server((LOOPBACK, 0))).getsockname()[1] for _ in range(count)
        ]
