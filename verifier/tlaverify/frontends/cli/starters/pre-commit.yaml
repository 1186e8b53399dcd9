repos:
  - repo: local
    hooks:
      - id: tlaverify
        name: Check TLA+ proofs
        entry: verify ledger check --trust-cache --quiet
        language: system
        always_run: true  # pre-commit lists no deleted files
        pass_filenames: false
        require_serial: true
