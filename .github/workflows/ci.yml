# Runs .ci/run with Swift 6.3, the only version that has been tried.
name: CI
on: [push, pull_request]
permissions:
  contents: read
jobs:
  run:
    runs-on: ubuntu-24.04
    container:
      image: swift:6.3-bookworm
      # The tests of the release packages mount /proc in a chroot.
      options: --init --privileged
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$PWD"
      - run: apt-get update && apt-get install -y --no-install-recommends python3
      - uses: actions/setup-go@v5
        with: { go-version: stable, cache: false }
      # Only MIT's lab gets the new Go. The other adapters must work with Debian's.
      - run: RAFTARIUM_TEST_GO=$(command -v go) PATH=/usr/bin:$PATH .ci/run
  # README's two commands on other systems. There is no terminal here, so the first command runs a
  # lesson as text, and an end-to-end test then checks the UI in tmux.
  untried:
    name: "Untried, may fail: ${{ matrix.name }}"
    continue-on-error: true
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: Swift 6.1, machine: ubuntu-24.04, image: "swift:6.1-noble" }
          - { name: Arm, machine: ubuntu-24.04-arm, image: "swift:6.3-noble" }
          - { name: macOS, machine: macos-15, image: "" }
    runs-on: ${{ matrix.machine }}
    container: ${{ matrix.image }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
      - run: .ci/prepare && swift run raftarium run split-vote
      - run: .ci/prepare && swift build --build-tests && swift test -q
      - if: runner.os == 'Linux'
        run: apt-get update && apt-get install -y --no-install-recommends python3-pytest tmux
      - if: runner.os == 'macOS'
        run: brew install pytest tmux
      - run: pytest Tests/EndToEnd/test_first_run.py --program .build/debug/raftarium
