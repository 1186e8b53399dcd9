"""Check the model that a TLC configuration describes."""
