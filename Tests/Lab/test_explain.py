"""Explanations of values, from a scenario and from a trace."""

import json
import pathlib
import re

import pytest

from laboratory import output, refusal, run
from programs import ROOT

BESET = ["--topology", "tree4", "--loss", "0.02", "--time-limit", "2", "--recovery", "3s"]
GOSSIPSUB = ROOT / "docs/examples/protocols/gossipsub.py"


def test_a_trace_is_explained_as_its_scenario_is():
    output("trace", *BESET, "--output", "trace.ndjson")
    explanation = output("explain", "17", *BESET)
    assert "value 17 " in explanation
    assert output("explain", "17", "--trace", "trace.ndjson") == explanation
    trace = pathlib.Path("trace.ndjson").read_text()
    assert output("explain", "17", "--trace", "-", input=trace) == explanation


def test_values_that_the_report_calls_lost_or_incomplete_are_explained_as_such():
    report = json.loads(run("run", "--format", "json", *BESET).stdout)
    lost, incomplete = report["workload"]["lost"], report["propagation"]["incomplete"]
    assert lost and incomplete
    for value in range(0, report["workload"]["attempt-count"], 7):
        explanation = output("explain", str(value), *BESET)
        assert bool(re.search("^LOST", explanation, re.MULTILINE)) == (value in lost)
        assert bool(re.search("^missing", explanation, re.MULTILINE)) == (value in incomplete)


def test_an_edited_trace_is_not_explained():
    output("trace", *BESET, "--output", "trace.ndjson")
    trace = pathlib.Path("trace.ndjson")
    trace.write_text(trace.read_text().replace('"from":"n', '"from":"n9', 1))
    refusal("explain", "17", "--trace", "trace.ndjson", says=["'trace.ndjson', line ", "edited"])


@pytest.mark.parametrize("words, part", [
    (["--trace", "trace.ndjson", "--topology", "ring"], "leave its options out"),
    (["--trace", "missing.ndjson"], "missing.ndjson"),
])
def test_a_trace_that_cannot_be_explained_says_why(words, part):
    output("trace", *BESET, "--output", "trace.ndjson")
    refusal("explain", "17", *words, says=[part])


@pytest.mark.parametrize("protocol", [[], ["--protocol", GOSSIPSUB]])
def test_the_hops_in_a_trace_have_the_same_parts(protocol):
    options = ["--preset", "ethereum", "--node-count", "30", "--time-limit", "6", *protocol]
    output("trace", *options, "--output", "trace.ndjson")
    explanations = [
        output("explain", "0", *words) for words in (options, ["--trace", "trace.ndjson"])]
    assert not any("by anti-entropy" in text for text in explanations)
    direct, traced = (
        [list(map(float, row.split())) for row in re.findall(r"(?m)^n\d+>n\d+([ \d.]+)", text)]
        for text in explanations)
    assert direct and [row[-4:] for row in direct] == [row[-4:] for row in traced]
    for *parts, total in traced:
        # 128 kB at 50 Mbit/s, and the latency.
        assert parts[-2:] == [20.5, 50.0] and sum(parts) == pytest.approx(total, abs=0.25)


def test_the_wait_for_a_paused_node_is_no_flight():
    text = output("explain", "0", "--preset", "ethereum", "--node-count", "25",
                  "--fault", "pause n15 at 4.9s for 2s")
    assert "waiting for paused nodes" in " ".join(text.split())
    assert re.search(r"(?m)^n\d+>n15 .* 20\.5 +50\.0 +1\d{3}\.\d ", text)
