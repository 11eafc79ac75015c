"""What the components exchange: commands, log operations, messages, effects and events."""
