"""The proof file of a table, which the user and the command both edit, and the user's own theorems."""
