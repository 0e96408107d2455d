# shellcheck shell=bash
# What .ci/run and .ci/soak share: timed sections, the tools, and the builds.

work=$(mktemp -d)
cleanup() {
    # Each background section has a process group of its own.
    for job in $(jobs -p); do kill -- "-$job" 2> /dev/null || true; done
    rm -rf "$work"
}
trap cleanup EXIT
declare -A background_jobs

# With CI set, a test whose tool is missing fails instead of being skipped.
export CI=true
# These allocator settings save the compiler about 7% of its time.
export GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864:glibc.malloc.tcache_count=1000

fail() { echo "${0##*/}: $1" >&2; exit 1; }

# section TITLE COMMAND...: runs the command, and records its result and its times for `finish`.
# The exit code goes to $status, because bash ignores `set -e` inside a command that is tested.
section() {
    local title=$1 usage=$work/usage.$BASHPID start=$SECONDS result=ok cpu
    shift
    printf '\n== %s (started at %s s)\n' "$title" "$start"
    set +e
    (
        trap 'times > "$usage"' EXIT
        set -e
        "$@" 2>&1
    )
    status=$?
    set -e
    [ "$status" = 0 ] || result=FAILED
    # Each line has a user time and a system time, such as 1m2.345s.
    cpu=$(awk -F '[ms]' '{sum += 60 * ($1 + $3) + $2 + $4} END {print int(sum)}' "$usage")
    printf '%-6s %5d s %5d s CPU  %s\n' "$result" "$((SECONDS - start))" "$cpu" "$title" |
        tee -a "$work/summary"
}

# A section without which the later ones cannot run.
required_section() {
    section "$@"
    [ "$status" = 0 ] || finish
}

# background_section NICENESS TITLE COMMAND...: `wait_for_sections` prints its output.
background_section() {
    set -m
    (
        set +m
        renice "$1" -p "$BASHPID" > /dev/null || true
        section "${@:2}"
    ) < /dev/null > "$work/$2.log" 2>&1 &
    set +m
    background_jobs[$2]=$!
}

# wait_for_sections TITLE...
wait_for_sections() {
    local title
    for title; do
        wait "${background_jobs[$title]}" || echo "FAILED to finish: $title" >> "$work/summary"
        cat "$work/$title.log"
        unset 'background_jobs[$title]'
    done
}

# Prints all results, and exits with 1 if a section has failed.
finish() {
    wait_for_sections "${!background_jobs[@]}"
    printf '\n== Summary (%s s in all)\n' "$SECONDS"
    cat "$work/summary"
    if grep -q '^FAILED' "$work/summary"; then exit 1; fi
}

apt_get() {
    local sudo=() attempt
    [ "$(id -u)" = 0 ] || sudo=(sudo)
    for attempt in 1 2 3; do
        "${sudo[@]}" env DEBIAN_FRONTEND=noninteractive \
            apt-get -q -o DPkg::Lock::Timeout=600 "$@" > /dev/null && return
        echo "apt-get $1 failed (attempt $attempt)"
        sleep 5
    done
    return 1
}

# Where `install_tools` puts the tools that are not Debian packages.
export ETCD=${ETCD:-$work/etcd/usr/bin/etcd}
export RAFTARIUM_TEST_GO=${RAFTARIUM_TEST_GO:-$work/go/bin/go}
PATH=$work/venv/bin:$PATH

install_tools() {
    apt_get update
    apt_get install -y --no-install-recommends \
        python3-venv shellcheck golang-go golang-etcd-server-dev \
        asciinema binutils bzip2 chromium fish fonts-dejavu-core git man-db mandoc ncurses-term nodejs \
        ffmpeg fonts-wqy-microhei librsvg2-bin \
        cmark-gfm procps tmux unzip valgrind xz-utils zip zsh zstd
    # etcd is only unpacked, because installing its package would start a service.
    (cd "$work" && apt-get download -q etcd-server > /dev/null && dpkg-deb -x etcd-server_*.deb etcd)
    # Attaching MIT's lab needs a newer Go than Debian's.
    if [ "$RAFTARIUM_TEST_GO" = "$work/go/bin/go" ]; then
        command -v micromamba > /dev/null ||
            fail "install micromamba, or set RAFTARIUM_TEST_GO to the path of Go 1.25 or later"
        micromamba create -q -y -p "$work/go" -c conda-forge 'go-nocgo>=1.25' > /dev/null
    fi
    "$RAFTARIUM_TEST_GO" list testing/synctest > /dev/null ||
        fail "RAFTARIUM_TEST_GO must be the path of Go 1.25 or later"
    python3 -m venv "$work/venv"
    pip install -q --disable-pip-version-check -r .ci/requirements.txt
    .ci/prepare release > /dev/null
}

without_progress() { sed -uE '/^\[[0-9]+\/[0-9]+\]/d'; }

program=.build-static/release/raftarium

build_release() {
    SOURCES_DIGEST=$(.ci/engine --digest) \
        swift build --build-system native -c release --product raftarium -debug-info-format none 2>&1 | without_progress
    .ci/build --link-only
}

# end_to_end PYTEST-ARGUMENT...: the allocator settings would distort the limits on memory.
end_to_end() {
    env -u GLIBC_TUNABLES pytest -q --durations=15 --program="$program" "$@"
}
