"""The proof graph of a model: its conjuncts, and the cells that prove them.

Nothing here is trusted: the text that the writer returns is checked and certified.

    cells         a step of an induction as data, and its text
    graph         the conjuncts, the plans of their cells, and what each depends on
    written       a graph of finished steps, and the edits that shorten it
    outline       the assumptions and theorems around the induction
    scope         the definitions, assumptions and auxiliary theorems that a step can name
    sizes         the first choice of theorems about finite sets
    builder       the step for the plan of a cell
    attempts      the efforts and assumptions of an attempt
    plans         tries plans for cells
    prover        remembers the attempts at all graphs of a system
    writer        the module for a graph and an outline
    trials        the obligations of a text, and their results
    minimise      the citations that a step needs
    facts/        the auxiliary theorems that cells cite
"""
