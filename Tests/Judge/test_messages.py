"""The sequence diagram that a test writes into its store."""

import pathlib
from xml.etree import ElementTree

from judge import judge, keeper_command, run


def texts():
    root = ElementTree.parse("store/latest/messages.svg").getroot()
    return [element.text or "" for element in root.iter("{http://www.w3.org/2000/svg}text")]


def test_the_store_has_a_diagram_with_clients_nodes_and_types():
    judge("echo")
    found = texts()
    assert {"client", "n0"} <= set(found)
    assert any(text.startswith("echo_ok") for text in found)


def test_a_long_run_has_a_small_diagram_that_says_what_is_left_out():
    run(*keeper_command("lin-kv", "1", "--time-limit", "5"))
    assert any(text.startswith("The first 500 of ") for text in texts())
    assert pathlib.Path("store/latest/messages.svg").stat().st_size < 1_000_000
