"""The codes of the operations that read keys. A code is the first part of an operation's label."""

LOCAL_READ = "get-as-is"
"""A read from one replica's own state, which may be stale."""
KEY_READS = ("get", LOCAL_READ)
READS = (*KEY_READS, "range")
