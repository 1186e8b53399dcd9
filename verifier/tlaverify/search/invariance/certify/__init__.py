"""Prove an invariant for all values of the constants: plan a proof, check it, and repair failed steps.

The ordinary obligation generator and solver portfolio check the proof. Types: ``Checker``, ``Checked``.

Source: Cousineau et al., "TLA+ proofs" (FM 2012), for the shape of an invariance proof.
"""
