"""The claims of the example protocols, and the steps of their guide."""

import json
import pathlib
import re
import shlex
import subprocess
import sys

import pytest

from laboratory import output, run
from programs import DASHBOARD, NODE, PATIENCE, ROOT

EXAMPLES = ROOT / "docs/examples/protocols"
GUIDE = (ROOT / "docs/guides/write-a-protocol.md").read_text(encoding="utf-8")
REFERENCE = (ROOT / "docs/reference/python-kit.md").read_text(encoding="utf-8")
CHALLENGE_3C = ["--node-count", "5", "--rate", "10", "--latency", "0", "--nemesis", "partition"]


def example(name):
    return ["--protocol", EXAMPLES / f"{name}.py"]


def report(*words):
    ended = run("run", *words, "--format", "json")
    assert ended.stderr == ""
    return json.loads(ended.stdout)


# The examples.


@pytest.mark.smoke
def test_the_flood_is_the_built_in_flood():
    load = ["--time-limit", "2", "--rate", "10", "--loss", "0.1"]
    assert report(*example("flood"), *load)["digest"] == report(*load)["digest"]


def test_a_larger_fanout_misses_fewer_nodes():
    load = ["--topology", "random-regular:8", "--time-limit", "1", "--rate", "40"]
    one, two, eight = (
        report(*example("fanout"), *load, "--set", f"fanout={fanout}")["propagation"]
        for fanout in (1, 2, 8))
    assert one["reached-share"] < 0.5 < two["reached-share"] < 1
    assert eight["incomplete-count"] == 0


@pytest.mark.parametrize("faults", [[], ["--loss", "0.3"]], ids=["partitions", "and loss"])
def test_retries_deliver_what_a_flood_loses(faults):
    assert not report(*example("flood"), *CHALLENGE_3C, *faults)["valid?"]
    assert report(*example("retry"), *CHALLENGE_3C, *faults)["valid?"]


@pytest.mark.long
def test_retries_pass_challenge_3c_as_a_maelstrom_node():
    ended = run(
        "test", "--challenge", "3c", "--time-limit", "3", "--fault", "cut n0|* at 0.5s for 2s",
        "--seed", "5", "--bin", NODE, "--", *example("retry"))
    # The run is too short to be judged, and the added run with partitions is valid too.
    assert ended.returncode == 2 and "\nVALID" in ended.stdout, ended
    assert re.search(r"\d+ messages cut", ended.stdout)


def test_the_tree_passes_challenge_3d_and_survives_a_partition():
    assert "challenge 3d passed" in output("run", *example("tree"))
    cut = ["--fault", "cut n0|* at 0s for 3s", "--time-limit", "3", "--rate", "10"]
    assert report(*example("tree"), *cut)["valid?"]


def test_the_heap_needs_16_messages_per_operation_as_in_the_article():
    ours, built_in = report(*example("heap")), report("--preset", "blog-heap-batched")
    assert ours["valid?"]
    cost = ours["net"]["servers"]["msgs-per-op"]
    assert round(cost) == 16
    assert cost == pytest.approx(built_in["net"]["servers"]["msgs-per-op"], rel=0.01)


def test_cyclon_forgets_the_dead_and_reaches_all_survivors():
    trace = run(
        "trace", *example("cyclon"), "--rate", "8", "--time-limit", "25", "--recovery", "1s",
        "--fault", "kill n10-n24 at 10s").stdout
    events = [json.loads(line) for line in trace.splitlines()[1:]]

    def during(start, end, kind):
        return [
            event for event in events
            if event.get("event") == kind and start <= event["at-us"] / 1e6 < end]

    survivors = {f"n{number}" for number in range(10)}
    assert {event["to"] for event in during(10, 11, "sent")} - survivors
    assert {event["to"] for event in during(20, 25, "sent")} == survivors
    values = {event["value"] for event in during(20, 24, "learned") if event["from"] is None}
    assert values
    for value in values:
        learned = [event for event in during(20, 25, "learned") if event["value"] == value]
        assert {event["node"] for event in learned} == survivors


# The guide.


def blocks(language, page=GUIDE):
    return re.findall(rf"^```{language}\n(.*?)^```", page, re.MULTILINE | re.DOTALL)


def save_step(number):
    """Writes mine.py as it is after a step of the guide."""
    flood, retry, _ = blocks("python")
    (change,) = blocks("diff")
    before, after = (
        "\n".join(line[1:] for line in change.splitlines() if not line.startswith(other))
        for other in "+-")
    assert before in retry
    versions = {1: flood, 3: retry, 4: retry.replace(before, after)}
    pathlib.Path("mine.py").write_text(versions[number])


def console(words):
    """Returns the guide's command that has `words`, and the lines that it shows below it."""
    texts = (block.replace("\\\n", "").splitlines() for block in blocks("console"))
    ((command, *shown),) = (lines for lines in texts if words in lines[0])
    return command.removeprefix("$ "), shown


def test_the_guide_finds_a_lost_value_and_fixes_it_by_saving(start_in_terminal):
    save_step(1)
    command, _ = console("--do")
    session = start_in_terminal(DASHBOARD, *shlex.split(command)[1:])
    session.wait_for("mine.py")
    session.press("]]]]")
    session.wait_for("10 of 25 have it")
    session.press("1")
    session.wait_for("n9→n14")
    session.press("k")
    session.wait_for("sent at 1.499 s, lost: the link is cut")
    session.press(":seek 1.5\r")
    session.wait_for("0:01.50 of")
    session.press_escape()
    session.press("0\x1b[Z")
    session.wait_for("10 of 25 have it")
    save_step(3)
    session.wait_for("All 25 nodes have value 1")
    session.assert_quits()


@pytest.mark.parametrize("words", ["sweep --protocol", "gossip-lab run", "sweep average.py"])
def test_a_command_of_the_guide_prints_the_lines_that_it_shows(words):
    save_step(4)
    pathlib.Path("average.py").write_text(blocks("python")[-1])
    command, shown = console(words)
    printed = output(*shlex.split(command)[1:])
    assert shown and set(shown) <= set(printed.splitlines()), printed


@pytest.mark.long
def test_the_protocol_of_the_guide_is_a_maelstrom_node(shell):
    save_step(4)
    command, _ = console("gossip-lab test")
    # The challenge's limits on latency would need an idle machine.
    small = "-w broadcast --node-count 5 --time-limit 2 --rate 10 --seed 5"
    command = command.replace("--challenge 3d", small)
    ended = shell(f"{command} --bin {NODE}")
    assert (ended.returncode, ended.stdout.split()[0]) == (0, "VALID"), ended


@pytest.mark.smoke
def test_the_unit_test_of_the_guide_passes(monkeypatch):
    save_step(4)
    pathlib.Path("test_mine.py").write_text(blocks("python", REFERENCE)[-1])
    monkeypatch.setenv("PYTHONPATH", str(ROOT / "Sources/ProtocolFiles/Kit"))
    ended = subprocess.run(
        [sys.executable, "-B", "-m", "pytest"], capture_output=True, text=True, timeout=PATIENCE)
    assert "1 passed" in ended.stdout, ended
