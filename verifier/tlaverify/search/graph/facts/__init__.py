"""The auxiliary theorems that cells cite: about finite sets, sums, SelectSeq and large helpers."""
