"""Topologies from files in the laboratory's commands."""

import json
import pathlib

import pytest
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
    sweep = ["sweep", "--topology", "./=net.dot,=net.dot+n0-n2", "--runs", "2", *SHORT]
    output(*sweep, "--output", "runs.ndjson")
    output(*sweep, "--output", "runs.csv")
    assert ",'=net.dot+n0-n2," in pathlib.Path("runs.csv").read_text(encoding="utf-8")
    path.unlink()
    assert "=net.dot+n0-n2" in output("report", "runs.ndjson")


def test_a_file_is_a_contender():
    graph_file()
    race = output("race", "net.dot", "line", "--node-count", "4", "--runs", "2", *SHORT)
    assert "4 nodes, net" in race


def test_a_conflicting_size_is_refused():
    graph_file()
    assert "has 4 nodes, not 5" in refusal("run", "--topology", "net.dot", "--node-count", "5")


def test_a_graph_in_two_parts_gets_one_warning_and_an_invalid_run():
    graph_file("islands.txt", "a b\nc d\n")
    ended = run("run", "--topology", "islands.txt", *SHORT)
    assert ended.returncode == 1
    assert ended.stderr.count("2 parts that are not connected") == 1


def described(text, *options):
    """Returns the numbers of nodes and links, and the warnings."""
    graph_file("net.csv", text)
    ended = run("topology", "net.csv", *options, "--format", "json")
    report = json.loads(ended.stdout)
    return report["nodes"], report["links"], ended.stderr


LINKS = "source,target\na,b\nb,c\n"
PLACES = "a,0,0\nb,0,100\nc,100,100\nd,5,5\n"


@pytest.mark.parametrize(
    "text",
    [
        f"id,x,y\n{PLACES}\n{LINKS}",
        f"{PLACES}{LINKS}",
        f"{LINKS}\nid,x,y\n{PLACES}",
        f"id,x,y\n{PLACES}a,b\nb,c\n",
        f"Nodes\nid,label\na,A\nb,B\nc,C\nd,D\nEdges\n{LINKS}",
        f"id,name\n1,a\n2,b\n3,c\n4,d\n{LINKS}",
        f"a\nb\nc\nd\n{LINKS}",
    ],
)
def test_a_table_of_nodes_beside_the_links_keeps_a_node_without_links(text):
    nodes, links, warnings = described(text)
    assert (nodes, links) == (4, 2)
    assert "2 parts" in warnings and warnings.count("net.csv") == 1


def test_a_table_of_nodes_may_be_long():
    nodes = "".join(f"v{node},{node},7\n" for node in range(50))
    links = "".join(f"v{node},v{node + 1}\n" for node in range(49))
    assert described(f"id,x,y\n{nodes}from_node,to_node\n{links}") == (50, 49, "")


@pytest.mark.parametrize(
    ("text", "counts", "cause"),
    [
        ("a,b\nb,c\nsource,target\nc,d\nd,e\n", (5, 4), "above this header seem to be links"),
        (f"x,y\ny,z\n{LINKS}", (3, 2), "2 rows from this line on belong to no table"),
        (f"id,label\na,A\nb,B\n{LINKS}", (3, 2), "'c', which is not among the nodes"),
    ],
)
def test_doubtful_rows_above_a_header_need_a_format(text, counts, cause):
    assert described(text, "--topology-format", "edge-list")[:2] == counts
    refusal("topology", "net.csv", says=[cause, "'--topology-format edge-list'"])


def test_a_title_above_a_header_is_not_lost_silently():
    nodes, links, warnings = described(f"Date,2024\n{LINKS}")
    assert (nodes, links) == (3, 2) and "'Date 2024' is taken for a title" in warnings


def test_nodes_may_be_called_like_headings():
    assert described("source,a\na,sink\nsource,sink\n") == (3, 3, "")


def test_a_large_entry_of_a_matrix_can_be_a_weight():
    far = ",a,b,c,d\na,0,10,12,100\nb,10,0,15,100\nc,12,15,0,100\nd,100,100,100,0\n"
    gap = ",a,b,c\na,0,10,100\nb,10,0,15\nc,100,15,0\n"
    for text, links in [(far, 6), (gap, 3)]:
        assert described(text, "--topology-format", "matrix")[1:] == (links, "")
        refusal("topology", "net.csv", says=["write 0", "'--topology-format matrix'"])


@pytest.mark.parametrize("links, origin, position", [
    ("r a\nr b\na b\nb c\n", "r", "n0"), ("r a\nr b\na b\nb c\n", "c", "n3"),
    ('graph { Bern -- Genf -- "New York" }', '"New York"', "n2"),
    ("n1 n2\nn2 n3\nn3 n4\n", '"n1"', "n0"), ("n1 n2\nn2 n3\nn3 n4\n", "n4", "n3"),
])
def test_the_origin_is_a_name_of_the_graph_or_a_position(folder, links, origin, position):
    (folder / "graph").write_text(links)
    line = ["run", "--topology", "graph", "--format", "json", "--do"]
    by_name, by_position, by_other = (
        json.loads(run(*line, f"origin={node} end@2s").stdout)["digest"]
        for node in (origin, position, "n1"))
    assert by_name == by_position != by_other


def test_an_unknown_origin_gets_the_names_of_the_graph(folder):
    (folder / "graph").write_text("r a\nr b\na b\nb c\n")
    line = ["run", "--topology", "graph", "--do"]
    refusal(*line, "origin=nobody end@2s", says=["nodes are called r, a, b, c"])
    refusal(*line, "origin= end@2s", says=["'origin=' must name a node"])
