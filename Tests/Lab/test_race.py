"""`gossip-lab race`: the table of the differences between the contenders."""

import pathlib

from laboratory import output


def test_a_race_of_two_versions_of_a_graph_says_that_the_topology_differs():
    for path, links in (("a.json", "a--b; b--c"), ("b.json", "a--b; b--c; a--c")):
        pathlib.Path("g.dot").write_text(f"graph {{ {links} }}")
        pathlib.Path(path).write_text(output("run", "--topology", "g.dot", "--format", "json"))
    text = output("race", "a.json", "b.json", "--runs", "2")
    assert "topology              the file's contents differ" in text
    assert "latency-map" not in text
