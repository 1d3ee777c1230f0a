"""Runs Swift tests that are built already, and names a test that exceeds its time limit.

usage: limit_swift_tests.py swift test --skip-build [OPTION…]

Swift Testing's own limit only cancels a task, which a blocked thread never notices. So this script
watches the event stream from outside. All tests report their start at once and then wait for a
thread, so the limit counts from the last start or end of any test.

With --no-parallel, it also prints the time of each test of a second or more, as pytest does.
"""

from __future__ import annotations

import json
import os
import re
import select
import sys
import tempfile

from time_limit import POLL_INTERVAL, TEST_LIMIT, TIMED_OUT, Countdown, run


class Progress:
    """The state of a run, read from the event stream of Swift Testing."""

    def __init__(self, stream: int) -> None:
        self.stream = stream
        self.partial_line = b""
        self.countdown = Countdown(TEST_LIMIT)
        # The IDs of test functions, such as `Module.Suite/name()/File.swift:5:6`.
        self.functions: set[str] = set()
        # The instants at which the unfinished tests started, and the seconds that the others took.
        self.unfinished: dict[str, float] = {}
        self.durations: dict[str, float] = {}

    def wait_and_check(self) -> bool:
        self.read(POLL_INTERVAL)
        return self.countdown.has_expired()

    def read(self, timeout: float) -> None:
        """Records the events that are there, or that arrive within `timeout` seconds."""
        if select.select([self.stream], [], [], timeout)[0]:
            text = self.partial_line + os.read(self.stream, 1 << 20)
            *lines, self.partial_line = text.split(b"\n")
            for line in lines:
                self.record(line)

    def record(self, line: bytes) -> None:
        payload = json.loads(line)["payload"]
        kind, test = payload.get("kind"), payload.get("testID")
        if kind == "function":
            self.functions.add(payload["id"])
        elif kind == "testStarted" and test in self.functions:
            self.unfinished[test] = payload["instant"]["absolute"]
        elif kind == "testEnded" and test in self.unfinished:
            self.durations[test] = payload["instant"]["absolute"] - self.unfinished.pop(test)
        if kind in ("testStarted", "testEnded", "testCaseEnded"):
            self.countdown.restart()


def watch(command: list[str]) -> tuple[int | None, list[str]]:
    """Returns the exit status, which is None after a time-out, and the unfinished tests."""
    with tempfile.TemporaryDirectory() as folder:
        path = f"{folder}/events"
        os.mkfifo(path)
        # With a writer of our own, opening does not block and reading finds no end.
        with open(path, "r+b", buffering=0) as stream:
            progress = Progress(stream.fileno())
            options = ["--event-stream-output-path", path, "--event-stream-version", "0"]
            status = run(command + options, progress.wait_and_check)
            progress.read(0)

    if "--no-parallel" in command:
        for test, seconds in progress.durations.items():
            if seconds >= 1:
                print(f"{seconds:.2f}s call     {test.rsplit('/', 1)[0]}", flush=True)
    return status, list(progress.unfinished)


def one_by_one(command: list[str], tests: list[str]) -> list[str]:
    """Returns a command that runs only `tests`, serially."""
    others = [word for before, word in zip(["", *command], command)
              if "--filter" not in (before, word)]
    names = "|".join(re.escape(test.rsplit("/", 1)[0]) for test in tests)
    return [*others, "--no-parallel", "--filter", f"^({names})"]


def main() -> int:
    command = sys.argv[1:]
    if not command:
        sys.exit(__doc__)
    status, unfinished = watch(command)
    if status is not None:
        return status
    limit = f"time limit of {TEST_LIMIT:g} s"
    if len(unfinished) > 1:
        # Once all threads are blocked, the tests that wait for a thread are unfinished, too.
        print(f"\nerror: a test exceeded its {limit}. These are unfinished:",
              *sorted(unfinished), sep="\n  ", file=sys.stderr)
        print("Running them one by one.", file=sys.stderr, flush=True)
        status, unfinished = watch(one_by_one(command, unfinished))
        if status is not None:
            print("\nerror: the unfinished tests hang only when run in parallel", file=sys.stderr)
            return TIMED_OUT
    name = unfinished[0] if unfinished else "the test runner, outside any test,"
    print(f"\nerror: {name} exceeded its {limit}", file=sys.stderr)
    return TIMED_OUT


if __name__ == "__main__":
    sys.exit(main())
