"""Shrinking tells the truth about a program that is slow to start, or does not always start."""

import itertools
import os
import re
import sys

import pytest

from judge import MISTAKEN, run, unwrapped
from programs import LABORATORY

# Answers every echo wrongly. The file `starts` gets a `+` when it begins, and a `-` before it
# answers `init`. `number` counts the starts of all runs.
NODE = """#!{python} -IS
import os, runpy, sys

def append(text, path):
    file = os.open(os.path.join({folder!r}, path), os.O_WRONLY | os.O_CREAT | os.O_APPEND)
    os.write(file, text)
    return os.lseek(file, 0, os.SEEK_CUR)

append(b"+", "starts")
number = append(b".", "count")
if {is_start_failing}:
    sys.exit("no licence")
sum(range(3_000_000))
append(b"-", "starts")
sys.argv[1:] = ["wrong-echo", "echo"]
runpy.run_path({mistaken!r})
"""


@pytest.fixture
def shrink(folder):
    """Shrinks a run that has failed in real time, which makes the new runs take real time, too."""
    def shrink(is_start_failing):
        node = folder / "node.py"
        node.write_text(NODE.format(
            python=os.path.realpath(sys.executable), folder=str(folder), mistaken=str(MISTAKEN),
            is_start_failing=is_start_failing))
        node.chmod(0o755)
        tested = run(
            LABORATORY, "test", "-w", "echo", "--node-count", "1", "--rate", "20", "--time-limit",
            "0.1", "--seed", "5", "--stress", "--real-time", "--bin", node)
        assert tested.stdout.startswith("INVALID")
        return run(LABORATORY, "shrink", "store/latest")
    return shrink


def test_only_one_run_for_each_processor_starts_at_a_time(shrink, folder):
    assert "fails in 10 of 10 runs" in unwrapped(shrink("False").stdout)
    changes = [1 if mark == "+" else -1 for mark in (folder / "starts").read_text()]
    assert max(itertools.accumulate(changes)) <= os.cpu_count()


def test_a_run_that_never_began_does_not_count_as_passed(shrink):
    report = unwrapped(shrink("number % 5 == 0").stdout)
    assert re.search(r"fails in \d+ of \d+ runs", report)[0] == "fails in 8 of 8 runs"


def test_a_program_that_does_not_start_again_is_not_cleared(shrink):
    ended = shrink("number > 1")
    assert (ended.returncode, ended.stdout) == (2, "")
    assert "the nodes did not get ready" in ended.stderr
    folder = re.search(r"report (\S+)", ended.stderr)[1]
    assert "no licence" in run(LABORATORY, "report", folder).stdout
