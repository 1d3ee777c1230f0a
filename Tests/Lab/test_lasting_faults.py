"""What the laboratory says about the hub, and about faults that last until the clients stop."""

import json
import shutil

import pytest

from laboratory import output, refusal, run
from programs import ROOT

QUIET = ["--node-count", "5", "--rate", "0", "--batch-interval", "100ms", "--time-limit", "300"]
CUT = "cut n0|n3@0.5 broadcast n1@1"
DEAD_HUB = CUT + " kill n0@2 heal n0|n3@2.1"


@pytest.mark.parametrize("commands", [
    CUT, DEAD_HUB, CUT + " heal@200 cut n0|n3@280 broadcast n1@281"])
def test_a_valid_run_says_that_a_value_waited_for_the_end_of_the_faults(commands):
    text = " ".join(output("run", "hub", *QUIET, "--do", commands).split())
    assert text.startswith("valid")
    assert "1 value reached all nodes only after the run had ended the faults, at 300 s" in text
    assert "stable not measured" in text


@pytest.mark.parametrize("commands", [CUT, DEAD_HUB])
@pytest.mark.parametrize("design", ["default-node", "hub --gossip-mode push"])
def test_with_anti_entropy_the_value_takes_a_few_seconds(design, commands):
    words = ["run", *design.split(), *QUIET, "--do", commands]
    assert "caution" not in output(*words)
    report = json.loads(output(*words, "--format", "json"))
    assert report["propagation"]["latencies"]["1"] < 5_000


def test_values_that_are_merely_in_flight_at_the_end_get_no_caution():
    assert "caution" not in output("run", "default-node", "--fault", "cut n3|n4 at 1s")
    assert "caution" not in output("run", "hub", *QUIET, "--do", "cut n2|n3@1 broadcast n1@299.9")


def test_the_passing_faults_of_the_nemesis_get_no_caution():
    assert "caution" not in output("run", "blog-fault-tolerant", "--runs", "100")


def test_a_series_has_the_same_caution():
    text = " ".join(output("run", "hub", *QUIET, "--do", CUT, "--runs", "3").split())
    assert "in 3 of 3 runs, values reached all nodes only after" in text
    assert "stable not measured" in text


def test_the_default_node_is_never_taken_for_an_earlier_model():
    ended = run("run", "default-node", *QUIET, "--do", DEAD_HUB + " restart n0@3 end@20")
    assert ended.stderr == "" and "missing" not in ended.stdout


def test_a_stored_sweep_whose_hub_skipped_anti_entropy_is_reported_but_not_continued():
    shutil.copy(ROOT / "Tests/PromisesTests/Stored/0.10.0/sweep-hub-skipping.ndjson", "runs.ndjson")
    assert len(run("report", "runs.ndjson", "--format", "csv").stdout.splitlines()) == 1 + 10
    refusal(
        "sweep", "--protocol", "flood,hub,direct", "--gossip-mode", "push,pull",
        "--time-limit", "1", "--runs", "3", "--output", "runs.ndjson",
        says=["--gossip-mode none", "version 0.10.0", "name another file"])
