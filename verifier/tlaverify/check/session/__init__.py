"""What commands, editors and searches share: modules that change, and a prover for many small questions.

``Workspace.change`` takes the new text of a file, saved or not, and returns a frozen ``Snapshot``, which
generates obligations on demand.  ``Prover.results`` yields results as they arrive, and any thread may cancel
a ``Goal``.  A session knows no flags and prints nothing.  It guarantees the following:

- An edit inside a proof leaves the obligations of all other theorems identical.
- A half-typed theorem is an error and does not affect the others (``syntax/recover.py``).
- Lower layers read module files only through the ``Files`` that they receive.

``run`` proves a project.  Before it come ``modules`` and ``selection``, and ``vacuity`` is a part of it.  Its
results are in ``outcome``; ``advice`` and ``second_opinion`` work on them.
"""
