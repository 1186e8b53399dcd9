"""The operators that TLC implements itself, in place of their definitions.  It calls them overrides.

``table``       the one list of them.  An ``Instance`` drops their definitions, so nothing can unfold them.
``functions``   the implementations that only compute; ``graphs`` has those for graphs.
``run``         what a specification can see of a run: registers, statistics and printed lines.
``draw``        random choices.
``files``       the files that a specification reads and writes; ``formats`` has JSON and CSV.
``warnings``    the uses for which a proof and a model may disagree.

Sources: the behaviour of TLC of April 2026 and of the CommunityModules of July 2026, which
``python -m bench compare_values`` compares with this package.
"""
