"""Real programs: where their messages went, and the guide's way to a pass."""

import json
import re
from pathlib import Path

import pytest

from judge import run
from programs import LABORATORY, NODE

DOCS = Path(__file__).resolve().parents[2] / "docs"


def report_on(program):
    options = "--challenge 3d --topology tree4 --seed 1 --bin".split()
    return run(LABORATORY, "test", *options, str(program)).stdout


@pytest.mark.alone
def test_the_change_in_the_guide_saves_what_the_advice_predicts(tmp_path):
    example = DOCS / "examples/flood.py"
    advice = re.search(r"go back to their sender\. .* about (.*) msgs/op", report_on(example))

    guide = (DOCS / "guides/test-a-node.md").read_text()
    old, new = re.search(r"```diff\n-(.*)\n\+(.*)\n", guide).groups()
    fixed = tmp_path / "flood.py"
    fixed.write_text(example.read_text().replace(old, new))
    fixed.chmod(0o755)

    measured = re.search(r"\nmessages +(\S+) msgs/op", report_on(fixed))
    assert float(measured[1]) == pytest.approx(float(advice[1]), rel=0.1)


@pytest.mark.parametrize("protocol, outcomes", [
    ("flood", {"useful", "redundant"}), ("acked-flood", {"useful", "redundant", "control"})])
def test_our_node_has_the_outcomes_of_its_simulation(protocol, outcomes):
    cluster = "--node-count 9 --rate 10 --time-limit 3 --latency 10 --seed 1 --format json".split()
    design = ["--protocol", protocol, "--gossip-mode", "none"]
    for command in ["run", *cluster], ["test", "-w", "broadcast", *cluster, "--bin", NODE, "--"]:
        servers = json.loads(run(LABORATORY, *command, *design).stdout)["net"]["servers"]
        counts = servers["by-outcome"]
        assert {name for name in counts if counts[name] > 0} == outcomes
        assert sum(counts.values()) == servers["send-count"]
