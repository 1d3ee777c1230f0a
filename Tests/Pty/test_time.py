"""Changes in the past, long steps and races."""

import time

import pytest

from programs import PATIENCE

ESCAPE, ENTER, CTRL_C = "\x1b", "\r", "\x03"


def test_a_change_in_the_past_keeps_the_earlier_run(dashboard):
    session = dashboard("--preset", "maelstrom-grid", "--speed", "1000")
    session.wait_for("finished  0:30.00")
    session.press(":seek 5s" + ENTER)
    session.wait_for("0:05.00 of 0:30.00")
    session.press("i")
    session.wait_for("the earlier run stays")
    session.wait_for("▶ live")
    session.press(" ")
    session.wait_for("without batches")
    session.press(ESCAPE)
    session.wait_for("╭╮ earlier median")
    session.press(ESCAPE)
    session.wait_for_absence("╭╮ earlier median")


def test_a_step_that_takes_long_can_be_ended(dashboard):
    session = dashboard("--rate", "1000")
    session.press(":step 1000000s" + ENTER)
    session.wait_for("▶▶ to 1666")
    session.press(" ")
    session.wait_for("‖ x0.25")
    session.press(":step batch" + ENTER)
    session.wait_for("no batch in the next 30 s")
    session.press(":step 1000000s" + ENTER)
    session.wait_for("▶▶ to 1666")
    session.press(CTRL_C)
    session.assert_ends(0)


@pytest.mark.alone
def test_keys_do_not_wait_for_a_large_cluster(dashboard):
    session = dashboard("--node-count", "1000", "--topology", "total")
    start = time.monotonic()
    session.press(":seek 3s" + ENTER)
    session.press("?")
    session.wait_for("/ searches")
    answered = time.monotonic()
    session.press(ESCAPE)
    session.wait_for("0:03.00", limit=PATIENCE)
    assert answered - start < (time.monotonic() - start) / 3
    session.press(":seek 9s" + ENTER)
    session.assert_quits()


def test_two_clusters_race(dashboard):
    session = dashboard("race", "grid", "heap", "--speed", "1")
    session.wait_for("This value:")
    session.wait_for("The slowest took 500 ms in heap, 800 ms in grid.")
    session.press("P")
    session.wait_for("heap wins: it needs fewer messages and is faster")
    session.press("P")
    session.wait_for("All values:")
    session.press("r")
    session.wait_for("the race is over; grid continues")
    session.press("rhe\t" + ENTER)
    session.wait_for("heap ──")
    session.press(ESCAPE)
    session.wait_for("25 nodes, 40 links")
    # A race opens with the large picture, which stays.
    session.wait_for("statistics")
    session.press("P")
    session.wait_for("how it spread")


def test_the_figures_of_a_race_are_those_of_whole_runs(dashboard):
    session = dashboard(
        "race", "--topology grid --recovery 0s", "--topology line --recovery 10s",
        "--time-limit", "3")
    session.press("P")
    # Without a recovery, the last values of the grid are still under way at its end.
    session.wait_for("line wins: grid lacks values")


def test_a_race_heeds_keys_while_it_measures(dashboard):
    session = dashboard(
        "race", "line", "total", "--node-count", "200", "--rate", "200", "--time-limit", "1000")
    session.press("P")
    session.wait_for("statistics ──")
    session.press(" ")
    session.wait_for("‖ x")
    session.assert_quits()
