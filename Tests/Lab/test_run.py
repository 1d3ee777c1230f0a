"""Long runs in a terminal: their progress, and Ctrl-C; and names that a terminal would obey."""

import pathlib
import re
import time

import pytest

from laboratory import LONG_RUN, output
from programs import LABORATORY

CTRL_C = "\x03"


@pytest.fixture
def run(start_in_terminal):
    return lambda *options: start_in_terminal(LABORATORY, "run", *options, columns=150)


def test_a_run_shows_its_progress_and_ctrl_c_ends_it_with_the_figures_so_far(run):
    session = run(*LONG_RUN)
    # After so many, the figures are near those of the whole run.
    session.wait_until(
        lambda: re.match(r"\d+ %, (?!0\.0)\d+\.\d million events", session.text), "the progress")
    session.press(CTRL_C)
    session.assert_ends(130)
    assert "million events" not in session.text
    assert session.row(0).startswith("PARTIAL")
    assert re.search(r"msgs/op, 5[56]\.\d\d per broadcast", session.text)
    assert re.search(r"PARTIAL      ended after \d+\.\d+ simulated seconds", session.text)


def test_a_run_of_a_million_nodes_can_be_ended_with_the_figures_so_far(run):
    session = run("--node-count", "1000000", "--rate", "1", "--recovery", "250s")
    session.wait_for("million events")
    session.press(CTRL_C)
    session.assert_ends(130)
    assert re.search(r"counts       \d+ messages between nodes", session.text)
    assert re.search(r"0 of \d+ values at every node so far", session.text)
    assert "PARTIAL" in session.text


def test_a_series_shows_its_progress_and_ctrl_c_ends_it_with_the_runs_so_far(run):
    session = run("--runs", "100000", "--time-limit", "1")
    # Of these, only the first without a gap are reported.
    session.wait_until(lambda: re.search(r"\d{3} of 100000 runs", session.text), "100 runs")
    session.press(CTRL_C)
    session.assert_ends(130)
    count = int(re.search(r"PARTIAL      ended after (\d+) of 100000 runs", session.text)[1])
    assert f"seeds        {count}, from 42 to {41 + count}" in session.text


@pytest.mark.alone
def test_a_run_of_less_than_half_a_second_shows_no_progress(run):
    session = run("--time-limit", "1")
    session.assert_ends(0)
    assert b"million events" not in session.output


@pytest.mark.alone
def test_a_long_run_shows_no_progress_in_its_first_half_second(run):
    beginning = time.monotonic()
    run(*LONG_RUN).wait_for("million events")
    assert time.monotonic() - beginning >= 0.5


def test_escape_sequences_in_a_name_are_shown_and_not_sent():
    path = "\x1b[31m東京.map"
    pathlib.Path(path).write_text("all n0-n24\nall all 5\n")
    printed = output("run", "--time-limit", "1", "--latency-map", path)
    assert "\x1b" not in printed
    assert r"\u{1b}[31m東京.map" in printed


@pytest.mark.parametrize("table", [
    "to,from,ms\na,b,10\nb,a,200\n", "Target;Source;latency\n;;ms\na;b;10\nb;a;200\n"])
def test_the_header_of_a_latency_table_gives_the_directions(table):
    pathlib.Path("map.csv").write_text(table)
    report = output("run", "--latency-map", "map.csv", "--node-count", "2", "--format", "json")
    assert "a b 200" in report and "b a 10" in report


@pytest.mark.parametrize("count", [2, 20])
def test_the_times_after_a_crash_have_a_p95_only_from_20_crashes(count):
    options = ["--node-count", "5", "--rate", "0", "--time-limit", "20", "--fault", "kill n3 at 1s"]
    lines = output("run", "swim", *options, "--runs", str(count)).splitlines()
    assert ["p95" in line for line in lines if line.startswith("after a crash")] == [count == 20]


@pytest.mark.parametrize("first", ["hub", "acked-flood", "direct"])
def test_plumtree_takes_the_values_that_another_protocol_has_in_flight(first):
    options = "--preset maelstrom-grid --node-count 2 --rate 0 --time-limit 2".split()
    text = output("run", first, *options, "--do", "broadcast n0@1s protocol plumtree@1.05s")
    assert text.startswith("valid")
