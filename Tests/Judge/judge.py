"""Runs `gossip-lab test` with real programs as nodes. The results are in the current folder.

Tests/HarnessTests has the verdicts and the mistakes, on a virtual clock.
"""

import os
import pathlib
import subprocess
import sys
import time

from programs import LABORATORY, PATIENCE, ROOT

MISTAKEN = ROOT / "Tests/Judge/nodes/mistaken.py"
KEEPER = ROOT / "Tests/Judge/nodes/keeper.py"


def command(workload, *options, mistake="none"):
    """Returns the command that judges two nodes with this mistake."""
    # A node must be ready in 10 s. On a busy machine, `env python3` may take longer.
    node = ["--bin", os.path.realpath(sys.executable),
            "--", "-I", "-S", str(MISTAKEN), mistake, workload]
    return [
        LABORATORY, "test", "-w", workload, "--node-count", "2", "--rate", "10", "--seed", "5",
        *options, *node]


def run(*words):
    """Returns the ended process of a command."""
    return subprocess.run(words, capture_output=True, text=True, timeout=PATIENCE, check=False)


def unwrapped(report):
    """Returns a report with each of its facts in one line."""
    return report.replace("\n" + " " * 13, " ")


def judge(workload, mistake="none"):
    """Returns the ended process of a run with two seconds of requests."""
    return run(*command(workload, "--time-limit", "2", "--recovery", "3s", mistake=mistake))


def keeper_command(workload, node_count, *options):
    """Returns the command that judges nodes for a workload with keys, each with data of its own."""
    return [
        LABORATORY, "test", "-w", workload, "--node-count", node_count, "--concurrency", "2n",
        "--rate", "100", "--time-limit", "2", "--recovery", "1s", "--seed", "5", *options,
        "--bin", os.path.realpath(sys.executable), "--", "-I", "-S", str(KEEPER)]


def judge_keeper(workload):
    """Returns the ended process of a run of one right node."""
    return run(*keeper_command(workload, "1"))


def processes(mark=None):
    """Returns the processes with `mark` in their environment: without it, those of the runs here."""
    mark = (mark or f"GOSSIP_RUN={os.path.realpath('store')}").encode()
    found = []
    for folder in pathlib.Path("/proc").iterdir():
        try:
            if folder.name.isdigit() and mark in (folder / "environ").read_bytes():
                found.append(int(folder.name))
        except OSError:
            continue
    return found


def wait_until(condition):
    deadline = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.05)
