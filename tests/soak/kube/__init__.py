"""Concurrent Kubernetes clients whose history is checked for linearizability. Used by a property test and by the soak."""
