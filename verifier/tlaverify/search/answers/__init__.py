"""Answer a question about a specification: ``modelcheck`` explores it, and ``infer`` proves invariants.

run       the order in which a question is answered
jobs      lets the exploration and the searches take turns
findings  what is known about each check meanwhile
ask       searches for one proof
answer    the results
"""
