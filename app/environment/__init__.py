"""What a process knows about its settings and its installation."""
