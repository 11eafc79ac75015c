"""Decoding files that the dashboard cannot read itself. tests/formats/test_text.py covers every format."""

from __future__ import annotations

import gzip

import pytest
from flask.testing import FlaskClient

API = "/api/v1/texts"
TEXT = "name: Zoë\n"


@pytest.mark.slow
@pytest.mark.parametrize(
    "data", [TEXT.encode("utf-16"), gzip.compress(TEXT.encode())], ids=["UTF-16", "gzip"]
)
def test_file_is_decoded_to_text(client: FlaskClient, data: bytes) -> None:
    response = client.post(API, data=data)
    assert (response.status_code, response.mimetype, response.text) == (200, "text/plain", TEXT)


def test_binary_file_error_is_translated(client: FlaskClient) -> None:
    for language, message in {
        "en": "The file is a PDF, not text.",
        "zh": "该文件是 PDF，不是文本。",
    }.items():
        response = client.post(API, data=b"%PDF-1.7", headers={"Accept-Language": language})
        assert response.status_code == 422
        assert response.get_json()["error"] == {"code": "file-malformed", "fields": {}, "sentence": message}
