"""The number of memory allocations per message, counted by the debugger as calls of malloc."""

import json
import pathlib
import re
import subprocess
import sys

import pytest

from node import broadcast, init, packet
from programs import DASHBOARD, LABORATORY, NODE, PATIENCE

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="needs gdb")


def count(program, arguments="", lines=b""):
    """Returns the number of allocations of a program that reads `lines`, and its output."""
    pathlib.Path("input").write_bytes(lines)
    commands = [
        "set debuginfod enabled off", "set breakpoint pending on", "break malloc",
        "ignore 1 1000000000", f"run {arguments} < input > output", "info breakpoints"]
    debugger = ["gdb", "-nx", "-batch", "-readnever", *(f"-ex={command}" for command in commands)]
    session = subprocess.run(
        [*debugger, program], capture_output=True, text=True, timeout=PATIENCE, check=True).stdout
    assert "exited normally" in session, session
    hits = re.search(r"breakpoint already hit (\d+) times", session)[1]
    return int(hits), pathlib.Path("output").read_text()


def flood(value_count):
    """Returns the allocations and deliveries of a run with `value_count` values in a grid."""
    allocations, report = count(
        LABORATORY, f"bench --format json --node-count 25 --value-count {value_count}")
    return allocations, json.loads(report)["floods"][0]["delivery-count"]


def broadcasts(value_count):
    """Returns the allocations and lines of a node that gets `value_count` broadcasts."""
    lines = [packet(init(3))]
    lines += [packet(broadcast(value, msg_id=value)) for value in range(value_count)]
    allocations, output = count(NODE, "--dissemination flood", b"".join(lines))
    return allocations, output.count("\n")


def test_a_value_takes_one_allocation_however_often_it_is_delivered():
    fewer, few_deliveries = flood(2_000)
    more, many_deliveries = flood(12_000)
    assert many_deliveries - few_deliveries == 10_000 * 56
    # The record of who learned which value sometimes doubles its storage, too.
    assert more - fewer < 11_000


def test_the_dashboard_does_not_allocate_for_each_delivery():
    # Since a partition, each delivery also counts in the histogram of that partition.
    words = "maelstrom-grid --node-count 100 --do 'cut n0|n1@0.1 heal@0.2' --print 80x24 --at"
    fewer, _ = count(DASHBOARD, f"{words} 3s")
    more, screen = count(DASHBOARD, f"{words} 7s")
    assert "healed" in screen and "│ since " in screen
    # In four seconds, about 200 values reach 99 nodes each.
    assert more - fewer < 200 * 99 / 2


def test_answering_a_broadcast_and_passing_it_on_allocates_nothing():
    fewer, few_lines = broadcasts(2_000)
    more, many_lines = broadcasts(52_000)
    assert many_lines - few_lines == 50_000 * 3
    # The buffers and the table of values sometimes double their storage.
    assert more - fewer < 100
