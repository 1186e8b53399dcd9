"""Find the citations that a BY proof lacks, and the citations that it does not need.

Types: ``MissingCitations``, ``NeededCitations``.

Source: Blanchette, Boehme and Paulson, "Extending Sledgehammer with SMT solvers" (CADE 2011).
"""
