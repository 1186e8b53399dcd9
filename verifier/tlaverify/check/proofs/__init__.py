"""Proofs as values. ``verify infer`` and ``verify prove`` both build a ``Draft`` and print it at the end.

``draft`` has the tree of steps, ``elaborate`` makes its obligations, and ``write`` inserts it into a module.

Source: Lamport, "How to write a 21st century proof" (2012).
"""
