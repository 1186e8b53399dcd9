"""The atoms that lemmas consist of. They come from the types and from the text of the specification.

Types: a source of atoms yields ``Formula`` values; the ``Vocabulary`` admits the distinct ones as atoms.

Source: Fedyukovich, Kaufman and Bodik, "Sampling invariants from frequency distributions" (FMCAD 2017).
"""
