"""Time to the first frame, and CPU use while playing and paused. `pytest -s` shows the numbers."""

import time

import pytest
from support import GREETING, PtyProcess

pytestmark = [pytest.mark.screen, pytest.mark.serial]

STARTS = 30
# Generous, because the machine may be busy. The goal is 60 ms.
MAX_FIRST_FRAME_SECONDS = 0.5
# A pause this long ends the first frame. The second one follows after 33 ms.
FRAME_GAP_SECONDS = 0.02


def start(program, state):
    return PtyProcess([program, "--seed", "30"], state, columns=120, rows=40)


def seconds_to_first_frame(program, state):
    """From the start of the process to the last byte of the first frame."""
    with start(program, state) as process:
        end = process.started
        while process.read(quiet=FRAME_GAP_SECONDS if GREETING in process.output else 3, once=True):
            end = time.monotonic()
        assert GREETING in process.output
        return end - process.started


def read_for(process, seconds):
    deadline = time.monotonic() + seconds
    while (remaining := deadline - time.monotonic()) > 0:
        process.read(quiet=0.1, limit=remaining)


def test_first_frame_appears_quickly(program, folder):
    times = sorted(seconds_to_first_frame(program, folder) for _ in range(STARTS))
    median, p95 = times[STARTS // 2], times[int(0.95 * (STARTS - 1))]
    print(f"first frame: {median * 1000:.0f} ms (median of {STARTS}), {p95 * 1000:.0f} ms (p95)")
    assert median < MAX_FIRST_FRAME_SECONDS


def test_playing_uses_little_cpu_and_pausing_none(optimized_program, folder):
    with start(optimized_program, folder) as process:
        process.until(GREETING)
        process.send(" ")
        process.read(limit=1)
        playing = process.cpu_share(lambda: read_for(process, 5))
        process.send(" ")
        process.read(quiet=5)
        paused = process.cpu_share(lambda: read_for(process, 3))
    print(f"share of a core: {playing:.1%} while playing, {paused:.1%} while paused")
    assert playing < 0.25
    assert paused < 0.01
