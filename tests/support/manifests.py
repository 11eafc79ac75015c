"""The error message for an invalid manifest."""

from __future__ import annotations

from typing import Any

import pytest

from app.i18n import translate_code
from app.orchestration.manifests import objects_of
from app.orchestration.objects.fields import ManifestError
from tests.catalog import sections


def error_message(document: Any) -> str:
    with pytest.raises(ManifestError) as caught:
        objects_of(document)
    refused = caught.value.refused
    assert refused.code in sections()["refused"]
    return translate_code("refused", refused.code, refused.fields)
