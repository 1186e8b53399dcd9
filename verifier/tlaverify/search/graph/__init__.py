"""The proof graph of a model: its conjuncts, and the cells that prove them (ADR 071).

Nothing here is trusted: the text that the writer returns is checked and certified.

    cells         a step of an induction as data, and its text
    graph         the conjuncts, their cells, and what each depends on
    outline       the assumptions and theorems around the induction
    writer        the module for a graph and an outline
    trials        quick attempts at changed cells
    minimise      the premises and citations that each step needs
    reasons       which action needs each lemma
    consequences  the conjuncts that others imply
    guards        lemmas under the condition that other lemmas have
    counting      lemmas about cardinalities that tlapm can instantiate
    nesting       quantifiers in the form that tlapm can instantiate
    names         the names of lemmas
    facts/        the auxiliary theorems that cells cite
"""
