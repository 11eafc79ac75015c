"""User requests through a Service. Start reading at `balancer.py`."""
