"""Make a proof that a search has found shorter and easier to read.  The result is checked again.

steps         the premises and citations that each step needs
simplify      the form of a lemma
names         the names of lemmas
consequences  the conjuncts that others imply, and lemmas under the condition that others have
counting      lemmas about cardinalities that tlapm can instantiate
reasons       which action needs each lemma
"""
