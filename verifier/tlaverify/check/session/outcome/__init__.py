"""The results of a run, and the transcript from which every report is made."""
