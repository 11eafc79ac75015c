"""The data of earlier releases, in `shared/compat`."""

from tests.support.server import ROOT


def releases_with(file: str) -> list[str]:
    """Return the names of the releases that have a file.

    If there is none, return a placeholder, because pytest would skip a test without cases even in CI.
    """
    found = (ROOT.parent / "shared/compat").glob(f"*/{file}")
    return sorted((path.parent.name for path in found), key=int) or ["missing"]
