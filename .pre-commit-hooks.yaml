- id: tlaverify
  name: Check TLA+ proofs
  description: Compares all modules with their ledgers (verify ledger check); the cache keeps it quick.
  entry: verify ledger check --trust-cache --quiet
  language: python
  language_version: python3.15
  always_run: true  # pre-commit lists no deleted files
  pass_filenames: false
  require_serial: true
