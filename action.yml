# In a workflow: `uses: PATH/tlaverify@COMMIT` after actions/checkout (docs/ci.md).
name: tlaverify
description: Checks TLA+ proofs against their committed ledgers, and reports them.
inputs:
  artifact-name:
    description: The name of the artifact with the reports. Each job of a workflow needs its own.
    default: ${{ strategy.job-total > 1 && format('proofs-{0}-{1}', github.job, strategy.job-index) || 'proofs' }}
runs:
  using: composite
  steps:
    - id: python
      uses: actions/setup-python@v7
      with:
        python-version: "3.15"
        update-environment: false  # later steps keep their own Python
    - name: Install verify
      shell: bash
      env:
        PYTHON: ${{ steps.python.outputs.python-path }}
      run: |
        cd "$GITHUB_ACTION_PATH"
        "$PYTHON" -m venv "$RUNNER_TEMP/tlaverify"
        pip="$RUNNER_TEMP/tlaverify/bin/pip --disable-pip-version-check --quiet"
        $pip install --require-hashes -r requirements/locked.txt
        $pip install -r requirements/build.txt
        $pip install --no-deps --no-build-isolation .
        mkdir -p "$RUNNER_TEMP/tlaverify/command"
        ln -sf ../bin/verify "$RUNNER_TEMP/tlaverify/command/verify"
        echo "$RUNNER_TEMP/tlaverify/command" >> "$GITHUB_PATH"
    - name: Check the proofs against their ledgers
      shell: bash
      run: >-
        verify ledger check --output-format github
        --report proofs.html --report proofs.xml --report proofs.sarif --report "$RUNNER_TEMP/proofs.md"
    - name: Report
      if: ${{ !cancelled() }}
      shell: bash
      # GitHub drops a summary of more than 1 MiB.  The last line that fits may be incomplete.
      run: |
        report="$RUNNER_TEMP/proofs.md"
        if [ ! -f "$report" ]; then
          echo "The gate wrote no report: see the log of this job."
        elif [ "$(wc -c < "$report")" -le 1000000 ]; then
          cat "$report"
        else
          printf 'This is the beginning of a long report. The artifact has all of it.\n\n'
          head -c 1000000 "$report" | LC_ALL=C sed '$d'
        fi >> "$GITHUB_STEP_SUMMARY"
    - uses: actions/upload-artifact@v7
      if: ${{ !cancelled() }}
      with:
        name: ${{ inputs.artifact-name }}
        path: |
          proofs.html
          proofs.xml
          proofs.sarif
