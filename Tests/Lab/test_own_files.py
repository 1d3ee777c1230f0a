"""What the laboratory writes opens again as a run, and is never taken for a graph."""

import json

import pytest
from laboratory import output, refusal, run

SHORT = ["--node-count", "3", "--time-limit", "1", "--rate", "5"]


@pytest.mark.parametrize(
    "command", [["sweep", "--topology", "ring,star", "--runs", "2"], ["explain", "0"]]
)
def test_a_table_of_results_is_no_graph(folder, command):
    (folder / "results.csv").write_text(run(*command, *SHORT, "--format", "csv").stdout)
    refusal("topology", "results.csv", says=["table of results"])
    refusal("run", "results.csv", says=["table of results"])


def test_a_report_is_no_latency_map(folder):
    (folder / "report.json").write_text(output("run", *SHORT, "--format", "json"))
    refusal("run", "--latency-map", "report.json", says=["the results of a run"])


@pytest.mark.parametrize(
    "command",
    [["run", "--format", "json"], ["trace"], ["sweep", "--runs", "1", "--format", "ndjson"]],
)
def test_a_run_opens_although_a_filled_gap_exceeds_the_longest_latency(folder, command):
    (folder / "far.csv").write_text("a,b,600000\nb,c,600000\n")
    (folder / "stored").write_text(run(*command, *SHORT, "--latency-map", "far.csv").stdout)
    (folder / "far.csv").unlink()
    assert "as in the file" in output("replay", "stored")
    assert "0 to 1200000 ms" in run("run", "--scenario", "stored").stdout


@pytest.mark.parametrize("form", ["json", "ndjson"])
def test_a_report_of_more_than_64_mib_opens(folder, form):
    # A map of 1,000 groups gives such a report too, but takes much longer than spaces.
    report = run("run", *SHORT, "--format", form).stdout
    padding = " " * (65 << 20)
    (folder / "stored").write_text(report.replace('"digest"', padding + '"digest"', 1))

    assert json.loads(report)["digest"] in output("run", "--scenario", "stored", "--format", form)
    # A replay compares the text, so it gets as far as the spaces.
    assert "it was edited" in run("replay", "stored").stderr
