# Builds the release files for a version tag, and attaches them to a draft release.
name: Release
on:
  push:
    tags: ["v[0-9]*"]
permissions:
  contents: read
jobs:
  extended-tests:
    runs-on: ubuntu-24.04
    container:
      image: swift:6.3.1-bookworm
      # The tests of the release packages mount /proc in a chroot.
      options: --init --privileged
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
      - run: git config --global --add safe.directory "$PWD"
      - run: apt-get update && apt-get install -y --no-install-recommends python3
      - uses: actions/setup-go@v6
        with: { go-version: stable, cache: false }
      # Only MIT's lab gets the new Go. The other adapters must work with Debian's.
      - run: RAFTARIUM_TEST_GO=$(command -v go) PATH=/usr/bin:$PATH .ci/soak swift
  build:
    runs-on: ubuntu-24.04
    container: swift:6.3.1-bookworm
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
        # The release notes list the commits since the previous tag.
        with: { fetch-depth: 0 }
      - run: git config --global --add safe.directory "$PWD"
      - run: apt-get update && apt-get install -y --no-install-recommends binutils python3 xz-utils
      - run: .ci/prepare release && .ci/package
      - name: Check that the tag is the program's version
        run: test "$GITHUB_REF_NAME" = "v$(.build-static/release/raftarium --version | awk '{print $2}')"
      - uses: actions/upload-artifact@v7
        with: { name: release, path: .build-static/archive, include-hidden-files: true }
  draft:
    needs: [build, extended-tests]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with: { name: release }
      - run: >
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file NOTES.md
          --title "Raftarium ${GITHUB_REF_NAME#v}" ./*.tar.gz ./*.deb SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
