name: proofs
on: [push, pull_request]
permissions: {contents: read}
jobs:
  proofs:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: PATH/tlaverify@COMMIT  # PATH: the owner of tlaverify's repository on GitHub; COMMIT: the commit to use
