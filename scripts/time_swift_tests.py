"""Runs a program of Swift tests so that the time of each test is known.

usage: time_swift_tests.py PROGRAM [OPTION…]

Tests that run in parallel all start at once and then wait for a thread, so Swift Testing reports
nearly the same time for all of them. This script runs the tests serially instead, in one process
for each CPU. The time limits and the times come from limit_swift_tests.py.
"""

from __future__ import annotations

import concurrent.futures
import os
import pathlib
import re
import subprocess
import sys

LIMITER = str(pathlib.Path(__file__).with_name("limit_swift_tests.py"))
# With more batches, the last one leaves the other CPUs idle for less time. Each start takes 0.5 s.
BATCHES_PER_CPU = 12


def filters_for(tests: list[str], batch_count: int) -> list[str]:
    """Deals the suites of `tests` out to batches, and returns the filter of each batch."""
    suites = sorted({re.escape(test.split("/")[0]) for test in tests})
    batches = [suites[first::batch_count] for first in range(batch_count)]
    return [f"^({'|'.join(batch)})/" for batch in batches if batch]


def run_batch(command: list[str], pattern: str) -> subprocess.CompletedProcess[bytes]:
    ended = subprocess.run(
        [sys.executable, LIMITER, *command, "--no-parallel", "--filter", pattern],
        env={**os.environ, "NO_COLOR": "1"}, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
        check=False)
    # In one piece, so that the lines of two batches do not mix.
    sys.stdout.buffer.write(ended.stdout)
    sys.stdout.buffer.flush()
    return ended


def main() -> int:
    command = sys.argv[1:]
    if not command:
        sys.exit(__doc__)
    tests = subprocess.check_output([*command, "--list-tests"], encoding="utf-8").splitlines()

    cpu_count = os.cpu_count() or 1
    patterns = filters_for(tests, BATCHES_PER_CPU * cpu_count)
    with concurrent.futures.ThreadPoolExecutor(cpu_count) as pool:
        batches = list(pool.map(lambda pattern: run_batch(command, pattern), patterns))
    if any(batch.returncode for batch in batches):
        return 1

    # A filter that missed a suite would otherwise go unnoticed.
    output = b"".join(batch.stdout for batch in batches)
    count = sum(int(number) for number in re.findall(rb"Test run with (\d+) test", output))
    if not tests or count != len(tests):
        sys.exit(f"error: the program lists {len(tests)} tests, but {count} have run")
    return 0


if __name__ == "__main__":
    sys.exit(main())
