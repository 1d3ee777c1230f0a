"""The README's figures are those of the commands beside them."""

import json
import re

import pytest

from laboratory import output
from programs import ROOT

README = (ROOT / "README.md").read_text(encoding="utf-8")
ROWS = re.findall(r"^\| ([^|]+) \| [^|]+ \| ([^|]+) \| `gossip-lab (.+)` \|$", README, re.MULTILINE)


def figures(command):
    if runs := re.search(r"--runs (\d+)", command):
        assert output(*command.split()).split()[:3] == ["valid", "every", "run"]
        return f"all values arrive in {runs[1]} of {runs[1]} runs"

    report = json.loads(output(*command.split(), "--format", "json"))
    stable = report["workload"]["stable-latencies"]
    messages = report["net"]["servers"]["msgs-per-op"]
    return f"median {stable['0.5']:,} ms, max {stable['1']:,} ms, {messages:.1f} msgs/op"


@pytest.mark.smoke
def test_each_step_of_the_article_has_its_measured_figures():
    assert [row[0] for row in ROWS] == ["random gossip", "grid", "ring", "heap", "50 ms batches"]
    for step, stated, command in ROWS:
        assert stated == figures(command), step


def test_the_default_node_has_its_measured_figures():
    assert figures("run default-node") in " ".join(README.split())


@pytest.mark.parametrize(("preset", "challenges"), [
    ("blog-heap", ["3d"]), ("blog-heap-batched", ["3e"]), ("default-node", ["3d", "3e"])])
def test_only_the_default_node_is_within_both_sets_of_limits(preset, challenges):
    assert re.findall(r"challenge (3.) passed", output("run", preset)) == challenges


def test_it_is_short():
    assert len(README.split()) <= 800
