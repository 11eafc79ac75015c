"""A run's summary: what the user did, leaders, outages, unanswered requests, tasks and violations."""
