"""Each program starts, does its main job and ends. scripts/test --all runs these on a debug build.

They wait only for states that last, since a slow machine may skip a notice or a frame.
"""

import json
import pathlib
import re

import pytest

from node import broadcast, init, packet
from programs import DASHBOARD, LABORATORY, NODE

pytestmark = pytest.mark.smoke

# With a single node, no value is in flight when the run ends, so the verdict needs no timing.
TEST = ["test", "-w", "broadcast", "--node-count", "1", "--time-limit", "1", "--recovery", "100ms",
        "--rate", "20", "--seed", "7", "--bin", NODE]


def printed(session):
    """Returns the text in the terminal, with wrapped lines joined."""
    return "".join(session.emulator.display)


def test_the_intro_opens_the_dashboard_and_a_key_ends_it(start_in_terminal):
    session = start_in_terminal(DASHBOARD, "--intro", environment={"XDG_CONFIG_HOME": None})
    session.wait_for("any key: try it yourself")
    session.press("t")
    session.wait_for("25 nodes, 48 one-way links")
    session.assert_quits()


def test_keys_switch_the_topology_partition_the_cluster_and_broadcast(dashboard):
    session = dashboard()
    for keys, answer in [
        (" ", "space resume"), ("t", "25 nodes, 48 one-way links"), ("p", "2 parts of "),
        (":select n3\r", "n3 has "),
    ]:
        session.press(keys)
        session.wait_for(answer)
    session.press("b")
    session.assert_quits()
    assert re.search(r"heap@.* cut .* broadcast n3@", printed(session))


def test_a_key_adds_a_node(dashboard):
    session = dashboard()
    session.wait_for("25 nodes, 40 links")
    session.press("A")
    session.wait_for("26 nodes, 41 links")
    session.assert_quits()


def test_the_dashboard_tests_a_real_node(start_in_terminal):
    session = start_in_terminal(DASHBOARD, *TEST)
    session.wait_for("R runs the program again")
    session.assert_quits()
    assert re.search(r"\bVALID", session.text)
    assert json.loads(pathlib.Path("store/latest/results.json").read_text())["valid?"] is True


def test_the_laboratory_floods_a_grid(start_in_terminal):
    session = start_in_terminal(LABORATORY, "run", "--time-limit", "1", columns=150)
    session.assert_ends(0)
    # Each of 40 links carries a value both ways, except back to where 24 nodes got it from.
    assert f"{2 * 40 - 24}.00 per broadcast" in session.text


def test_the_laboratory_tests_a_real_node(start_in_terminal):
    session = start_in_terminal(LABORATORY, *TEST)
    session.assert_ends(0)
    assert re.search(r"\bVALID", session.text)


def test_the_node_answers_what_is_typed(start_in_terminal):
    session = start_in_terminal(NODE, columns=200)
    for body in (init(node_count=1), broadcast(17, msg_id=2), {"type": "read", "msg_id": 3}):
        session.press(packet(body).decode())
        session.wait_for(f'"{body["type"]}_ok"')
    # The end of the input.
    session.press("\x04")
    session.assert_ends(0)
    assert '"messages":[17]' in session.text
