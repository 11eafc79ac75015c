"""The names of environment variables, apart from `app.environment.config` because that is slow to import."""

PREFIX = "SYNOD_"
CLIENT_VARIABLES = ("SYNOD_SERVER", "SYNOD_TOKEN", "SYNOD_LANG")
"""Variables that only the command line reads; see `app.cli.client` and `app.i18n.language`."""
