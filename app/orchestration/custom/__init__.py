"""CustomResourceDefinitions and their objects, as pure functions of documents.

Source: kubernetes.io, "Extend the Kubernetes API with CustomResourceDefinitions".
"""
