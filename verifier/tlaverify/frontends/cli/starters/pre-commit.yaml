repos:
  - repo: local
    hooks:
      - id: tlaverify
        name: Check TLA+ proofs
        entry: verify ledger check --trust-cache --quiet
        language: system
        files: '\.tla$|\.cfg$|tlaverify\.toml$|pyproject\.toml$|\.json$'
        pass_filenames: false
        require_serial: true
