"""Look for faults in proofs: prove them again in another way, or evaluate their theorems."""
