"""Find the citations that a BY proof lacks, and the citations that it does not need.

    additions   the search for citations to add, and their minimisation; ``search`` uses both, too
    missing     the suggestions of ``verify explain`` and of the editor
    needed      the citations of written proofs that can go
    stuttering  cited facts that leave out the stuttering steps

Types: ``MissingCitations``, ``NeededCitations``.

Source: Blanchette, Boehme and Paulson, "Extending Sledgehammer with SMT solvers" (CADE 2011).
"""
