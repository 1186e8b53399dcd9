"""Synthesise ranking functions for ``P ~> Q`` from the states of small instances.

Source: Podelski and Rybalchenko, "A complete method for the synthesis of linear ranking functions" (2004).
"""
