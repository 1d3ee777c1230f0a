"""The preset ethereum as a first experience."""

import pytest

OPTIONS = ("--preset", "ethereum", "--node-count", "25", "--warm-up", "2s")


@pytest.mark.parametrize("environment", [{}, {"NO_COLOR": "1"}])
def test_the_first_screen_says_why_the_last_node_was_late(dashboard, environment):
    session = dashboard(*OPTIONS, columns=80, rows=24, environment=environment)
    session.wait_for("Warm-up: the mesh forms")
    session.wait_for("x0.1 speed")
    session.wait_for("was last")
    session.wait_for("▒ queue")
    session.wait_for("Next in")
    session.wait_for("x1 speed")
    session.assert_quits()


def test_a_given_speed_stays(dashboard):
    session = dashboard(*OPTIONS, "--speed", "2")
    session.wait_for("was last")
    # On a busy machine, the actual speed takes the place of the word "speed".
    assert "▶ x2 " in session.row(0)
    assert b"slow motion" not in session.output
    session.assert_quits()
