"""Mutation testing of the bug search."""
