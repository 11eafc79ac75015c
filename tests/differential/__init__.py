"""Compare Synod with a real Kubernetes control plane. See README.md."""
