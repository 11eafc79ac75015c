"""Repeat a run with a change, and compare the two over many seeds."""
