- id: tlaverify
  name: Check TLA+ proofs
  description: Compares all modules with their ledgers (verify ledger check); the cache keeps it quick.
  entry: verify ledger check --trust-cache --quiet
  language: python
  files: '\.tla$|\.cfg$|tlaverify\.toml$|pyproject\.toml$|\.json$'
  pass_filenames: false
  require_serial: true
