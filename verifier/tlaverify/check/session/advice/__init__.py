"""Say why a step fails, and what it could cite."""
