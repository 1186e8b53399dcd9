"""The kernel: terms, sequents and verdicts, and the plumbing that all layers share.

It imports nothing else of tlaverify.
"""
