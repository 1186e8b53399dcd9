"""Read modules as they change, with their TLC models and the formulas of the command line."""
