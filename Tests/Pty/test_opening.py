"""The story at the start."""

import pytest

from programs import DASHBOARD

HINT = "any key: try it yourself"


@pytest.fixture
def opening(start_in_terminal):
    # Without the configuration of the other tests, which skips the opening.
    session = start_in_terminal(DASHBOARD, environment={"XDG_CONFIG_HOME": None})
    session.wait_for(HINT)
    return session


def test_any_key_ends_it(opening):
    opening.press("b")
    opening.wait_for("Your turn: t turns the grid")
    opening.wait_for("25 nodes, 40 links")
    opening.assert_quits()


def test_one_key_says_why_the_heap_beats_the_grid(opening):
    opening.press("t")
    opening.wait_for("heap beats grid")
    opening.press("p")
    opening.wait_for("anti-entropy is now on")
    opening.assert_quits()


@pytest.mark.long
def test_it_ends_by_itself(opening):
    opening.wait_for("floods the cluster")
    opening.wait_for("spreads on one side only")
    opening.wait_for("gossip with random peers")
    opening.wait_for("That is gossip")
    opening.wait_for("Your turn")


@pytest.mark.parametrize(
    "option", ["--no-intro", "--seed=42", "--speed=1", "--preset=maelstrom-grid"])
def test_a_scenario_a_speed_and_no_intro_skip_it(start_in_terminal, option):
    session = start_in_terminal(DASHBOARD, option, environment={"XDG_CONFIG_HOME": None})
    session.wait_for("25 nodes")
    assert HINT.encode() not in session.output


def test_the_wave_can_be_had_again(start_in_terminal):
    session = start_in_terminal(DASHBOARD, "wave")
    session.wait_for("1,024 nodes")
    session.wait_for("2 parts")
