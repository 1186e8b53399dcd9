"""Rankings: arguments that no fair behaviour stays in a set of states for ever."""
