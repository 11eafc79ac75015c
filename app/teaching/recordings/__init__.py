"""Lessons and demos with their complete logs, for the server and the static site."""
