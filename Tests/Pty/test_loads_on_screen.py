"""Loads that could stop the dashboard's clock, or never start."""

import pathlib

from programs import DASHBOARD


def test_the_clock_runs_with_one_node_and_no_rest(dashboard):
    session = dashboard("--node-count", "1", "--rest", "0", "--speed", "1")
    session.wait_for("0:01.")
    session.assert_quits()


def test_a_pace_for_clients_that_are_off_gets_a_notice(dashboard):
    session = dashboard("--rate", "0")
    session.press(":value-interval 20ms\r")
    session.wait_for("the clients are off")


def test_a_chapter_says_that_its_clients_are_off(start_in_terminal):
    pathlib.Path("mine.md").write_text(
        "# Load\n\n## Steady\n\n"
        "```gossip\ndo: broadcast n0@0.1 rest 1s@0.2\nuntil: 1\n```\n\nText.\n")
    start_in_terminal(DASHBOARD, "lesson", "mine.md").wait_for("the clients are off")


def test_a_command_that_would_fill_the_memory_is_refused(dashboard):
    session = dashboard("--node-count", "1")
    session.press(":rest 1us\r")
    session.wait_for("GB of memory")
