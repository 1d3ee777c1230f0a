"""Topologies from files in the laboratory's commands."""

import json
import pathlib

from laboratory import output, refusal, run

GRAPH = 'graph { "New York" -- Zürich -- 7 -- "=1+1" -- "New York" }\n'
SHORT = ["--time-limit", "1"]


def graph_file(name="net.dot", text=GRAPH):
    path = pathlib.Path(name)
    path.write_text(text, encoding="utf-8")
    return path


def test_a_report_and_a_trace_need_no_file():
    path = graph_file()
    options = ["--topology", "net.dot", "--fault", 'cut "New York"|Zürich at 0.2s', *SHORT]
    report = output("run", *options, "--format", "json")
    pathlib.Path("run.json").write_text(report, encoding="utf-8")
    output("trace", *options, "--output", "trace.ndjson")
    path.unlink()
    assert json.loads(report)["scenario"]["node-count"] == 4
    assert output("run", "--scenario", "run.json", "--format", "json") == report
    assert json.loads(report)["digest"] in output("replay", "trace.ndjson")
    assert "Zürich" in output("explain", "0", "--trace", "trace.ndjson")


def test_a_sweep_is_reported_without_the_file():
    path = graph_file("=net.dot")
    sweep = ["sweep", "--topology", "./=net.dot,=net.dot+n0-n2", "--seeds", "2", *SHORT]
    output(*sweep, "--output", "runs.ndjson")
    output(*sweep, "--output", "runs.csv")
    assert ",'=net.dot+n0-n2," in pathlib.Path("runs.csv").read_text(encoding="utf-8")
    path.unlink()
    assert "=net.dot+n0-n2" in output("report", "runs.ndjson")


def test_a_file_is_a_contender():
    graph_file()
    race = output("race", "net.dot", "line", "--node-count", "4", "--seeds", "2", *SHORT)
    assert "4 nodes, net" in race


def test_a_conflicting_size_is_refused():
    graph_file()
    assert "has 4 nodes, not 5" in refusal("run", "--topology", "net.dot", "--node-count", "5")


def test_a_graph_in_two_parts_gets_one_warning_and_an_invalid_run():
    graph_file("islands.txt", "a b\nc d\n")
    ended = run("run", "--topology", "islands.txt", *SHORT)
    assert ended.returncode == 1
    assert ended.stderr.count("2 parts that are not connected") == 1
