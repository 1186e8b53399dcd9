"""Look for proofs that are about nothing: contradictory assumptions, and actions that never happen."""
