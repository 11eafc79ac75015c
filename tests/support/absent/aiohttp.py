"""Hides a development package from test servers. Engine.IO imports it if it is installed."""

raise ModuleNotFoundError(f"No module named {__name__!r}", name=__name__)
