"""The metrics of a run over time. See the README of `app/world/report`."""
