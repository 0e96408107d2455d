# Runs .ci/run, and README's commands with Swift 6.2. The versions are exact, because a new warning
# or instruction count fails the run.
name: CI
on: [push, pull_request, workflow_dispatch]
permissions:
  contents: read
jobs:
  run:
    runs-on: ubuntu-24.04
    container:
      image: swift:6.3.1-bookworm
      # The tests of the release packages mount /proc in a chroot.
      options: --init --privileged
    timeout-minutes: 75
    steps:
      - uses: actions/checkout@v6
      - run: git config --global --add safe.directory "$PWD"
      - run: apt-get update && apt-get install -y --no-install-recommends python3
      - uses: actions/setup-go@v6
        with: { go-version: stable, cache: false }
      # Only MIT's lab gets the new Go. The other adapters must work with Debian's.
      - run: RAFTARIUM_TEST_GO=$(command -v go) PATH=/usr/bin:$PATH .ci/run
  # README's two commands. There is no terminal here, so the first command runs a lesson as text.
  oldest:
    name: Swift 6.2
    runs-on: ubuntu-24.04
    container: swift:6.2.3-bookworm
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
      - run: .ci/prepare && swift run raftarium run split-vote
      - run: .ci/prepare && swift build --build-tests && swift test -q
  # The same on other systems, where an end-to-end test also checks the UI in tmux. These run only
  # on request, because a failure would mark the commit as broken.
  untried:
    name: "Untried: ${{ matrix.name }}"
    if: github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: Arm, machine: ubuntu-24.04-arm, image: "swift:6.3.1-noble" }
          - { name: macOS, machine: macos-15, image: "" }
    runs-on: ${{ matrix.machine }}
    container: ${{ matrix.image }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
      - run: .ci/prepare && swift run raftarium run split-vote
      - run: .ci/prepare && swift build --build-tests && swift test -q
      - if: runner.os == 'Linux'
        run: apt-get update && apt-get install -y --no-install-recommends python3-pytest tmux
      - if: runner.os == 'macOS'
        run: brew install pytest tmux
      - run: pytest Tests/EndToEnd/test_first_run.py --program .build/debug/raftarium
