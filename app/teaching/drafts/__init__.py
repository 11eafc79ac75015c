"""Draft a talk from a run: collect facts from its report and its log, and group them into steps."""
