"""Turn the proofs that the searches have found into one module for people to read (ADR 056).

A search keeps the names and numbers of its steps, so that their results stay cached. The work here is done
only when a proof is written. Nothing of it is trusted: ``run`` checks the resulting text.

    found      the proof of one check, and its simplified lemmas
    invariant  an inductive invariant with a step for each conjunct
    join       one module from several proofs
    needs      which action needs each lemma; the other lemmas are dropped
    run        all of these, and the check of the result
"""
