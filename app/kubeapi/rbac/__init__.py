"""Role-based access control for impersonated users (`kubectl --as`).

Source: kubernetes.io, "Using RBAC Authorization" and "User impersonation".
"""
