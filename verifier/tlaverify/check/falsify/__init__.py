"""Test the statement of a theorem in small interpretations, independently of its proof (ADR 051).

``claim`` splits a statement into premises and a conclusion.  ``guide`` makes random interpretations that are
likely to satisfy the premises, with values from ``draw``.  ``search`` lets the evaluator judge each of them.
"""
