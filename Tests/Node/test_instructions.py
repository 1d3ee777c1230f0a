"""The instructions that frequent work takes, which are the same however busy the machine is.

The known numbers are in instructions.json. They are for the release build on x86-64.
"""

import json
import pathlib
import platform
import re
import subprocess
import sys

import pytest

from node import broadcast, init, packet
from programs import LABORATORY, NODE, PATIENCE

pytestmark = pytest.mark.skipif(
    (sys.platform, platform.machine()) != ("linux", "x86_64"),
    reason="needs valgrind, and the numbers are those of x86-64")

KNOWN = pathlib.Path(__file__).with_name("instructions.json")


def count(*command, lines=b""):
    """Returns the instructions of a program that reads `lines`, and its output."""
    counter = ["valgrind", "--tool=cachegrind", "--cache-sim=no", "--cachegrind-out-file=/dev/null"]
    ended = subprocess.run(
        [*counter, "--log-file=count", *command], input=lines, capture_output=True,
        timeout=PATIENCE, check=False)
    log = pathlib.Path("count").read_text(errors="replace")
    assert ended.returncode == 0, f"valgrind could not run {command[0]}:\n{log}"
    return int(re.search(r"I +refs: +([\d,]+)", log)[1].replace(",", "")), ended.stdout


def flood(node_count, value_count):
    """Returns the instructions and deliveries of values that flood a grid."""
    sizes = [f"--node-count={node_count}", f"--value-count={value_count}"]
    instructions, report = count(LABORATORY, "bench", "--format=json", *sizes)
    return instructions, json.loads(report)["floods"][0]["delivery-count"]


def preset(seconds):
    """Returns the instructions and deliveries of a run on Maelstrom's network."""
    options = ["--preset=maelstrom-grid", f"--time-limit={seconds}", "--format=json"]
    instructions, report = count(LABORATORY, "run", *options)
    return instructions, json.loads(report)["net"]["servers"]["recv-count"]


def node(request_count):
    """Returns the instructions and the lines, read or written, of a node that gets broadcasts."""
    lines = [packet(init(3))]
    lines += [packet(broadcast(value, msg_id=value)) for value in range(request_count)]
    instructions, output = count(NODE, "--dissemination=flood", lines=b"".join(lines))
    return instructions, len(lines) + output.count(b"\n")


@pytest.mark.parametrize("work, measure, less, more", [
    ("a delivery among 25 nodes", lambda values: flood(25, values), 100, 1_100),
    ("a delivery among 1000 nodes", lambda values: flood(1_000, values), 10, 60),
    ("a delivery on Maelstrom's network", preset, 5, 15),
    ("a line of a node", node, 2_000, 12_000),
])
def test_frequent_work_takes_no_more_instructions_than_before(work, measure, less, more):
    # The difference of two runs is without the start and the end of the program.
    (few, few_times), (many, many_times) = measure(less), measure(more)
    instructions = round((many - few) / (many_times - few_times))
    known = json.loads(KNOWN.read_text())[work]
    assert instructions <= 1.1 * known, (
        f"{work} takes {instructions} instructions, and not {known} as before. Make it faster or, "
        f"if the change is worth that, write {instructions} into Tests/Node/{KNOWN.name}")


def test_the_work_for_the_default_node_grows_no_faster_than_its_bytes():
    def instructions_per_byte(node_count):
        instructions, report = count(
            LABORATORY, "run", "default-node", f"--node-count={node_count}", "--format=json")
        return instructions / json.loads(report)["net"]["servers"]["byte-count"]

    assert instructions_per_byte(200) <= instructions_per_byte(50)
