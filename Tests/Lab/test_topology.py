"""`gossip-lab topology`, on files in the forms of other tools, with the numbers of networkx."""

import itertools
import json
import pathlib
import re

import pytest

from laboratory import output, refusal, run

GRAPHS = pathlib.Path(__file__).parent / "graphs"
EXPECTED = json.loads((GRAPHS / "expected.json").read_text())


def report(*words, **settings):
    return json.loads(output("topology", *words, "--format", "json", **settings))


@pytest.mark.parametrize("name", EXPECTED)
def test_a_file_has_the_numbers_of_networkx(name):
    ended = run("topology", GRAPHS / name, "--format", "json")
    expected = {key: value for key, value in EXPECTED[name].items() if key != "neato-crossings"}
    assert json.loads(ended.stdout).items() >= expected.items()
    assert ("not connected" in ended.stderr) == (not expected["connected"])


@pytest.mark.parametrize("name", [name for name in EXPECTED if "neato-crossings" in EXPECTED[name]])
def test_a_layout_has_few_more_crossings_than_that_of_neato(name):
    without_positions = (GRAPHS / name).read_text().replace("pos=", "xlp=")
    dot = output("topology", "-", "--format", "dot", input=without_positions)
    places = {node: complex(float(x), float(y))
              for node, x, y in re.findall(r'^  (.*) \[.*pos="(.*),(.*)"', dot, re.MULTILINE)}
    links = [(places[a], places[b]) for a, b in re.findall(r"  ([^=\n]*) -- (.*);", dot)]

    def separates(link, other):
        sides = [((end - link[0]) * (link[1] - link[0]).conjugate()).imag for end in other]
        return sides[0] * sides[1] < -1e-6

    pairs = itertools.combinations(links, 2)
    crossings = sum(separates(a, b) and separates(b, a) for a, b in pairs)
    assert len(set(places.values())) == EXPECTED[name]["nodes"]
    assert crossings <= 1.25 * EXPECTED[name]["neato-crossings"] + 2
    assert report("-", input=dot)["links"] == len(links) == EXPECTED[name]["links"]


def test_the_weak_points_of_a_heap_follow_its_directions():
    heap = report("heap")
    assert heap["cut-node-names"] == ["n0", "n11", "n22"]
    assert ["n11", "n23"] in heap["bridge-names"]


def test_both_self_loops_of_a_single_node_carry_a_message():
    assert report("heap", "--node-count", "1")["flood-messages"] == 2


def test_names_survive_utf_16():
    assert "Łódź" in output("topology", GRAPHS / "utf-16.csv", "--format", "dot")


@pytest.mark.parametrize("name", ["windows-1250.csv", "latin2.graphml"])
def test_another_encoding_is_refused(name):
    refusal("topology", GRAPHS / name, says=[name, "it is not UTF-8", "'CSV UTF-8'", "iconv"])


def test_another_format_is_named_with_a_conversion():
    pathlib.Path("net.gexf").write_text('<?xml version="1.0"?><gexf version="1.2"/>')
    refusal("topology", "net.gexf", says=["it is GEXF", "read_gexf"])


def test_positions_of_the_file_are_kept():
    dot = output("topology", GRAPHS / "laid-out.gv", "--format", "dot")
    assert '"Accra" [pos="140.91,141.9"];' in dot


def test_wrong_arguments_are_refused():
    refusal("topology", "gird", says=["grid"])
    refusal("topology", GRAPHS / "heap.dot", "--node-count", "9", says=["7 nodes"])


def test_the_text_has_the_known_numbers_of_the_grid():
    text = output("topology", "grid")
    for line in ["links        40", "diameter     8 hops", "flood        56 messages"]:
        assert line in text


def test_a_generator_follows_the_seed():
    one, again, other = (report("scale-free:2", "--seed", seed) for seed in "112")
    assert one == again
    assert one["mean-hops"] != other["mean-hops"]


@pytest.mark.parametrize("children", [1, 5, 10, 24, 1000])
def test_a_tree_has_any_number_of_children(children):
    links = "".join(f"n{(node - 1) // children} n{node}\n" for node in range(1, 25))
    pathlib.Path("links.txt").write_text(links)
    reports = [
        output("run", name, "--time-limit", "1", "--format", "json")
        for name in ("links.txt", f"tree{children}", f"tree:{children}")]
    assert len({json.loads(report)["digest"] for report in reports}) == 1


def test_a_file_with_the_name_of_such_a_tree_is_still_read():
    pathlib.Path("tree10").write_text("a b\nb c\n")
    assert "nodes        3\n" in output("topology", "tree10")


@pytest.mark.parametrize("separator", [" ", "\t", ","])
def test_a_second_table_is_refused(separator):
    text = "Routers: ( 3 )\n0|15|40|1\n1|52|71|2\n2|88|19|1\n\nLinks: ( 2 )\n0|0|1|4.5\n1|1|2|6.1\n"
    pathlib.Path("tables.txt").write_text(text.replace("|", separator))
    refusal("topology", "tables.txt", says=["tables.txt:6: a second table"])
