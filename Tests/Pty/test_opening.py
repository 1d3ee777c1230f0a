"""The story at the start."""

import pathlib
import subprocess

import pytest

from programs import DASHBOARD, PATIENCE

HINT = "any key: try it yourself"


@pytest.fixture
def opening(start_in_terminal):
    session = start_in_terminal(DASHBOARD, "--intro")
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


def test_without_options_the_dashboard_opens_at_once(start_in_terminal):
    session = start_in_terminal(DASHBOARD, environment={"XDG_CONFIG_HOME": None})
    session.wait_for("next: t turns the grid")
    assert HINT.encode() not in session.output


@pytest.fixture
def configured(start_in_terminal):
    path = pathlib.Path("intro.toml").absolute()
    path.write_text("intro = true\n")
    return lambda *options: start_in_terminal(DASHBOARD, "--config", str(path), *options)


def test_the_configuration_can_ask_for_it(configured):
    configured().wait_for(HINT)


def test_it_does_not_replace_a_scenario():
    ended = subprocess.run(
        [DASHBOARD, "--intro", "heap"], capture_output=True, text=True, timeout=PATIENCE)
    assert ended.returncode == 2 and "ends in the default cluster" in ended.stderr


@pytest.mark.parametrize(
    "option", ["--no-intro", "--seed=42", "--speed=1", "--preset=maelstrom-grid"])
def test_a_scenario_a_speed_and_no_intro_skip_it(configured, option):
    session = configured(option)
    session.wait_for("25 nodes")
    assert HINT.encode() not in session.output


def test_the_wave_can_be_had_again(start_in_terminal):
    session = start_in_terminal(DASHBOARD, "wave")
    session.wait_for("1,024 nodes")
    session.wait_for("2 parts")
