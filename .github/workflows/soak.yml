# Runs the tests that are too long for .ci/run every night, each section on a machine of its own.
name: Soak
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  soak:
    strategy:
      fail-fast: false
      matrix:
        section: [attach, fixtures, simulator, audit, screens, etcd, swift]
    runs-on: ubuntu-24.04
    container:
      image: swift:6.3-bookworm
      # The tests of the release packages mount /proc in a chroot.
      options: --init --privileged
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$PWD"
      - uses: actions/setup-go@v5
        with: { go-version: stable, cache: false }
      # Only MIT's lab gets the new Go. The other adapters must work with Debian's.
      - run: RAFTARIUM_TEST_GO=$(command -v go) PATH=/usr/bin:$PATH .ci/soak ${{ matrix.section }}
