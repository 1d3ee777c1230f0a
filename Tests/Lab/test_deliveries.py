"""Sweeps under a bandwidth limit, and stored runs without deliveries."""

import json
import pathlib

import pytest

import laboratory
from laboratory import output, refusal

SWEEP = (
    "sweep --preset ethereum --node-count 30 --time-limit 6 --recovery 3s --d 4..6 --idontwant "
    "--no-idontwant --value-size 2kB,128kB --runs 1 --output runs.ndjson"
).split()


def test_a_report_draws_the_same_chart_as_the_sweep():
    summary = output(*SWEEP, "--svg", "sweep.svg")
    assert "128kB: mean delivery latency, ms" in summary and "duplicates per node" in summary
    assert output("report", "runs.ndjson", "--svg", "report.svg") == summary
    assert pathlib.Path("report.svg").read_bytes() == pathlib.Path("sweep.svg").read_bytes()
    chosen = output("report", "runs.ndjson", "--x-axis", "d", "--y-axis", "ihave-bytes")
    assert "2kB: ihave bytes" in chosen


@pytest.mark.parametrize("options, headings", [
    (["--latency", "50,100", "--time-limit", "1", "--x-axis=--latency"],
     "latency messages msgs/op ms ms ms"),
    # Without dashes, it is the metric: the maximum latency.
    (["--latency", "50,100", "--time-limit", "1", "--x-axis", "latency"],
     "latency messages ms msgs/op ms ms"),
    (["--preset", "epidemic", "--fanout", "2,3", "--x-axis", "fanout"],
     "fanout rounds % messages per node"),
])
def test_an_axis_has_exactly_one_column(options, headings):
    text = output("sweep", *options, "--y-axis", "messages", "--runs", "1", "--format", "text")
    assert headings.split() in [line.split() for line in text.splitlines()]


def test_only_a_sweep_measures_an_axis_that_reports_lack():
    summary = output(*SWEEP, "--x-axis", "redundant")
    assert "redundant" in summary and "unmeasured" not in summary
    assert output("report", "runs.ndjson") == summary
    refusal("report", "runs.ndjson", "--x-axis", "missing", says=["'gossip-lab sweep'"])


def test_runs_without_deliveries_are_replayed_reported_and_continued():
    output(*SWEEP)
    path = pathlib.Path("runs.ndjson")
    runs = [json.loads(line) for line in path.read_text().splitlines()[:3]]
    for old in runs:
        old["version"] = "0.7.0"
        del old["net"]["servers"]["by-kind"]
        del old["propagation"]["delivery-latencies"], old["propagation"]["duplicates-per-node"]
    path.write_text("".join(json.dumps(run, separators=(",", ":")) + "\n" for run in runs))
    assert "3, all as in the file" in output("replay", path)
    assert "longest latency" in output("report", path)
    assert "3 of 12 runs were in" in laboratory.run(*SWEEP).stdout


def test_full_uplinks_get_more_time_and_not_more_traffic():
    options = "run --preset ethereum --node-count 25 --bandwidth 1Mbit".split()
    report = " ".join(laboratory.run(*options).stdout.split())
    assert "raise '--recovery'" in report and "--gossip-mode" not in report
    assert "every value is at every node" in output(*options, "--recovery", "60s")
