# Runs the tests that are too long for .ci/run every week. One job builds the program once.
name: Soak
on:
  schedule:
    - cron: "17 2 * * 1"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  soak:
    runs-on: ubuntu-24.04
    container:
      image: swift:6.3.1-bookworm
      # The tests of the release packages mount /proc in a chroot.
      options: --init --privileged
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v6
      - run: git config --global --add safe.directory "$PWD"
      - run: apt-get update && apt-get install -y --no-install-recommends python3
      - uses: actions/setup-go@v6
        with: { go-version: stable, cache: false }
      # Only MIT's lab gets the new Go. The other adapters must work with Debian's.
      - run: RAFTARIUM_TEST_GO=$(command -v go) PATH=/usr/bin:$PATH .ci/soak
