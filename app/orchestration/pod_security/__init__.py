"""The Pod Security Standards: `policy` reads a namespace's labels, and `checks` evaluates a pod.

Source: kubernetes.io, "Pod Security Standards"; kubernetes/pod-security-admission for the messages.
"""
