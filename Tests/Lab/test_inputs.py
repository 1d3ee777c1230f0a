"""No output of gossip-lab replaces an input, and a failed write leaves the earlier file."""

import os
import pathlib

import pytest

from laboratory import limit_files, output, refusal
from programs import ROOT

SHORT = ["--node-count", "3", "--time-limit", "1", "--rate", "5"]
SAME = ["are the same file"]


@pytest.mark.parametrize("name", ["t.ndjson", "./t.ndjson", "soft", "hard"])
def test_a_trace_never_replaces_its_scenario(name):
    output("trace", *SHORT, "--output", "t.ndjson")
    os.symlink("t.ndjson", "soft")
    os.link("t.ndjson", "hard")
    refusal("trace", "--scenario", "t.ndjson", "--format", "shiviz", "--output", name, says=SAME)
    refusal("trace", name, "--output", "t.ndjson", says=SAME)


def test_a_scenario_on_standard_input_is_an_input_too():
    output("trace", *SHORT, "--output", "t.ndjson")
    with open("t.ndjson") as scenario:
        refusal("trace", "--scenario", "-", "--output", "t.ndjson", stdin=scenario, says=SAME)


def test_an_input_is_not_taken_for_the_unfinished_output():
    output("trace", *SHORT, "--output", "t.ndjson.part")
    refusal("trace", "--scenario", "t.ndjson.part", "--output", "t.ndjson", says=SAME)


def test_a_sweep_never_writes_into_its_graph():
    pathlib.Path("g.csv").write_text("a,b\nb,c\n")
    refusal("sweep", "--topology", "g.csv", "--output", "g.csv", says=SAME)


@pytest.mark.parametrize("words", [
    ("run", "--topology", "input"), ("topology", "input"), ("race", "./input", "heap"),
    ("lesson", "input"), ("run", "--scenario", "input"),
], ids=" ".join)
def test_nothing_is_appended_to_an_input(words):
    pathlib.Path("input").write_text("a b\nb c\n")
    with open("input", "a") as standard_output:
        refusal(*words, stdout=standard_output, says=SAME)


def test_the_grades_may_go_into_the_folder_that_is_graded():
    pathlib.Path("ada.txt").write_text("link n0 n6\n")
    with open("grades.txt", "w") as grades:
        output("lesson", ROOT / "docs/examples/lesson.md", "--grade", ".", stdout=grades)
    assert "Students: 1 of 1 solved" in pathlib.Path("grades.txt").read_text()


def test_a_trace_replaces_another_trace_unless_the_write_fails():
    output("trace", *SHORT, "--output", "t.ndjson")
    output("trace", *SHORT, "--seed", "2", "--output", "t.ndjson")
    refusal(
        "trace", *SHORT, "--output", "t.ndjson", preexec_fn=limit_files(100),
        says=["File too large"])
