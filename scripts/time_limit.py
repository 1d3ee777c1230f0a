"""Runs a command with a time limit, and ends all processes that it leaves behind.

usage: time_limit.py NAME SECONDS COMMAND…

The exit status is that of the command, or 124 after a time-out.
"""

# The program `timeout` is no alternative, because macOS lacks it.

from __future__ import annotations

import ctypes
import os
import pathlib
import signal
import subprocess
import sys
import time
from typing import Callable

# The limit of a single test in seconds, in Swift and in Python. It is above the time that a test of
# the programs waits for one condition, because that failure says more.
TEST_LIMIT = float(os.environ.get("GOSSIP_TEST_TIME_LIMIT", "360"))
TIMED_OUT = 124
POLL_INTERVAL = 0.05


class Countdown:
    """A time limit in seconds of an idle machine. Call `has_expired` at least once a second."""

    def __init__(self, seconds: float) -> None:
        self.seconds = seconds
        self.restart()

    def restart(self) -> None:
        self.remaining = self.seconds
        self.last_check = time.monotonic()

    def has_expired(self) -> bool:
        now = time.monotonic()
        # A longer gap means that the processes were suspended.
        elapsed = min(now - self.last_check, 2)
        slowdown = min(max(os.getloadavg()[0] / (os.cpu_count() or 1), 1), 10)
        self.remaining -= elapsed / slowdown
        self.last_check = now
        return self.remaining <= 0


def end_descendants() -> None:
    script = pathlib.Path(__file__).resolve().with_name("end-descendants")
    subprocess.run([script, str(os.getpid())], check=True)


def run(command: list[str], wait_and_check: Callable[[], bool]) -> int | None:
    """Returns the exit status of a command, or None if it timed out. Ends all its processes.

    `wait_and_check` is called repeatedly. It waits a moment, and returns true after a time-out.
    """
    if sys.platform == "linux":
        # Orphans become our children, so `end_descendants` finds them.
        set_child_subreaper = 36
        ctypes.CDLL(None).prctl(set_child_subreaper, 1, 0, 0, 0)
    received: list[int] = []
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        # nohup ignores the signal so that it has no effect.
        if number != signal.SIGHUP or signal.getsignal(number) != signal.SIG_IGN:
            signal.signal(number, lambda number, _: received.append(number))
    process = subprocess.Popen(command)
    try:
        while not received:
            ended, status = os.waitpid(-1, os.WNOHANG)
            if ended == process.pid:
                process.returncode = code = os.waitstatus_to_exitcode(status)
                return code if code >= 0 else 128 - code
            if not ended and wait_and_check():
                return None
        sys.exit(128 + received[0])
    finally:
        end_descendants()


def main() -> int:
    if len(sys.argv) < 4:
        sys.exit(__doc__)
    name, seconds, *command = sys.argv[1:]
    countdown = Countdown(float(seconds))

    def wait_and_check() -> bool:
        time.sleep(POLL_INTERVAL)
        return countdown.has_expired()

    status = run(command, wait_and_check)
    if status is None:
        print(f"\nerror: {name} exceeded its time limit of {seconds} s", file=sys.stderr)
    return TIMED_OUT if status is None else status


if __name__ == "__main__":
    sys.exit(main())
