"""The theorems that derive a property from its premises. They use PTL and the library's induction rules."""
