"""Print the answers as text for a terminal, or as JSON."""
