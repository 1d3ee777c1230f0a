"""Moving pictures of the screen, as a browser plays them."""

import pathlib
import subprocess
import time

import pytest

import browser
from programs import DASHBOARD, PATIENCE

pytestmark = pytest.mark.long


def printed(*options):
    return subprocess.run(
        [DASHBOARD, "--print", "110x32", *options], capture_output=True, text=True,
        timeout=PATIENCE, check=True).stdout


def test_each_moment_has_the_characters_and_colours_of_the_screen():
    moments = [2, 6.3, 10.5]
    animation = printed("--intro", "--at", "14s", "--format", "animation")
    played = browser.screens(animation, [moment + 0.05 for moment in moments])
    for moment, screen in zip(moments, played):
        assert browser.text(screen) == printed("--intro", "--at", f"{moment}s").rstrip()
    still = printed("--intro", "--at", f"{moments[-1]}s", "--format", "svg")
    # Not compared by assert, which would take hours to describe a difference.
    is_same = played[-1] == browser.screens(still, [0])[0]
    assert is_same


def test_a_recorded_session_plays_the_screens_of_the_terminal(dashboard):
    beginning = time.monotonic()
    session = dashboard("--preset", "maelstrom-grid", "--record", "session.svg")
    stills = []
    for word in ("n12", "challenge", "median"):
        session.wait_for(word)
        session.press(" ")
        session.wait_for("‖")
        # So there is a whole second in which nothing changes.
        session.wait_for_silence(1)
        stills.append("\n".join(line.rstrip() for line in session.text.split("\n")).rstrip())
        session.press(" ")
        session.wait_for_absence("‖")
    session.assert_quits()
    picture = pathlib.Path("session.svg").read_text(encoding="utf-8")
    assert "<script" not in picture
    step_count = 1 + int((time.monotonic() - beginning) / 0.9)
    played = browser.screens(picture, [0.9 * step for step in range(step_count)])
    texts = iter([browser.text(screen) for screen in played])
    # Each is found after the one before it.
    assert all(still in texts for still in stills)
