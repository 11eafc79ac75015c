"""A Secret, and the command that submits it."""

from __future__ import annotations

import base64
import json

VALUE = "made-up-value-7f3a"
ENCODED = base64.b64encode(VALUE.encode()).decode()
SECRET = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "login"}, "stringData": {"word": VALUE}}
SUBMIT = {"type": "submit-manifest", "manifest": json.dumps([SECRET])}
