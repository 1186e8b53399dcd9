"""Check the proofs that a project has, and compare the results with its ledgers.

audit      the assumptions and open proofs under each theorem
falsify    tests of a theorem's statement in small interpretations (ADR 051)
session    changing modules, selection, runs, certificates and exit codes
proofs     proofs as trees (``Draft``), with their text and their obligations
ledger     the committed record of meanings and verdicts, and regressions against it
"""
