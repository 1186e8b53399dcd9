"""Print the table of ``verify inductive`` as text, HTML or JSON."""
