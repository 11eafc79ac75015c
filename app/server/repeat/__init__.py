"""Repeat stored runs with a change, and compare two runs over many seeds."""
