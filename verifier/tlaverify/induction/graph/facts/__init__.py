"""The auxiliary theorems that cells cite: about finite sets, folds, choices, SelectSeq and large helpers."""
