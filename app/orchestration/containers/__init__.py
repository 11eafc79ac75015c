"""What a container does, predicted from its pod's spec and annotations."""
