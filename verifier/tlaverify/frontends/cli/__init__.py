"""The command line.  A command with several files has a folder, in which ``command`` is its entry."""
