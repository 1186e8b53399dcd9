"""Turn the proofs that the searches have found into one module for people to read (ADR 056).

A search keeps the names and numbers of its steps, so that their results stay cached. The work here is done
only when a proof is written. Nothing of it is trusted: ``run`` checks the resulting text.

    found         the proof of one check, and its simplified lemmas
    invariant     an inductive invariant with a step for each conjunct
    join          one module from several proofs
    nesting       quantifiers in the form that tlapm can instantiate
    titles        names for the simplified lemmas
    trim          the premises and citations that each step needs
    needs         which action needs each lemma; the other lemmas are dropped
    guards        lemmas under the condition that other lemmas have
    consequences  the conjuncts that others imply
    counting      lemmas about cardinalities that tlapm can instantiate
    run           all of these, and the check of the result
"""
