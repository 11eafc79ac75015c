"""Generate the kubeconfig file with which clients connect to a run.

Source: kubernetes.io, "Organizing Cluster Access Using kubeconfig Files".
"""

from __future__ import annotations

import json


def kubeconfig(server: str, run: str) -> str:
    """Return the file as JSON, which is valid YAML."""
    name = f"synod-{run}"
    is_https = server.startswith("https")
    # Some clients reject plain HTTP unless certificate verification is disabled.
    cluster = {"server": server, **({} if is_https else {"insecure-skip-tls-verify": True})}
    # The URL has the secret. Over HTTPS, kubectl would prompt for a user name if it had no credentials.
    user = {"token": "unused"} if is_https else {}
    config = {
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [{"name": name, "cluster": cluster}],
        "users": [{"name": name, "user": user}],
        "contexts": [{"name": name, "context": {"cluster": name, "user": name, "namespace": "default"}}],
        "current-context": name,
    }
    return json.dumps(config, indent=2) + "\n"
