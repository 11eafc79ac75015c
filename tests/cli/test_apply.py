"""`synod apply`: the line for each object, and the exit status."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path

import pytest
from click.testing import CliRunner, Result

from app import create_app
from app.cli.apply import apply
from app.cli.client import Server
from tests.cli.serving import serving
from tests.web.conftest import settings

SHOP = "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n"
CONFIG = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web, namespace: shop}\n"
INGRESS = "apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: {name: web}\nspec: {rules: [{host: shop.test}]}\n"


@pytest.fixture(scope="module")
def url(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Yield the URL of a server with a fast scenario."""
    with serving(create_app(settings(tmp_path_factory.mktemp("manifest"), scenario="datacenter"))) as served:
        yield served


def submit(url: str, tmp_path: Path, *documents: str) -> Result:
    file = tmp_path / "shop.yaml"
    file.write_text("---\n".join(documents), encoding="utf-8")
    return CliRunner().invoke(apply, [str(file), "--server", url])


@pytest.mark.slow
def test_prints_a_line_per_object_and_fails_on_a_rejection(url: str, tmp_path: Path) -> None:
    rejected = submit(url, tmp_path, CONFIG, INGRESS)
    assert rejected.exit_code == 1
    assert rejected.stderr.splitlines()[-1].startswith('submit-manifest failed in run "datacenter" (')
    assert rejected.stderr.splitlines()[:-1] == [
        'configmap/web refused: Error from server (NotFound): namespaces "shop" not found',
        "ingress.networking.k8s.io/web created",
        "2 objects processed. Stored but not simulated: Ingress.",
    ]
    accepted = submit(url, tmp_path, SHOP, CONFIG, INGRESS)
    assert accepted.exit_code == 0
    assert accepted.stderr.splitlines()[:3] == [
        "namespace/shop created",
        "configmap/web created",
        "ingress.networking.k8s.io/web unchanged",
    ]
    assert list(json.loads(accepted.stdout)) == ["at_us", "seq"], "scripts rely on these keys"


def test_does_not_wait_for_a_paused_run(url: str, tmp_path: Path) -> None:
    server = Server(url)
    playback = f"{server.run_path()}/pace"
    server.request("POST", playback, json={"playing": False})
    paused = submit(url, tmp_path, INGRESS.replace("web", "still"))
    server.request("POST", playback, json={"playing": True})
    assert paused.exit_code == 0
    assert "0 of 1 objects processed. The run is paused" in paused.stderr
