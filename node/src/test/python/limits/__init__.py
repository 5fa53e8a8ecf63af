"""Every limit that the manual states, tried from both sides on a small node."""
