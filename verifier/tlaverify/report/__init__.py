"""Print results: as text, JSON, JUnit, SARIF or HTML.  Nothing here decides a verdict.

The reports of a run read only its ``Transcript``.  ``answers`` and ``inductive`` print the
results of the packages with these names.  ``schemas`` has the JSON schemas.
"""
