# Builds the release files for a version tag, and attaches them to a draft release.
name: Release
on:
  push:
    tags: ["v[0-9]*"]
permissions:
  contents: read
jobs:
  build:
    runs-on: ubuntu-24.04
    container: swift:6.3-bookworm
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
        # The release notes list the commits since the previous tag.
        with: { fetch-depth: 0 }
      - run: git config --global --add safe.directory "$PWD"
      - run: apt-get update && apt-get install -y --no-install-recommends binutils python3 xz-utils
      - run: .ci/prepare release && .ci/package
      - name: Check that the tag is the program's version
        run: test "$GITHUB_REF_NAME" = "v$(.build-static/release/raftarium --version | awk '{print $2}')"
      - uses: actions/upload-artifact@v4
        with: { name: release, path: .build-static/archive, include-hidden-files: true }
  draft:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with: { name: release }
      - run: >
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file NOTES.md
          --title "Raftarium ${GITHUB_REF_NAME#v}" ./*.tar.gz ./*.deb SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
