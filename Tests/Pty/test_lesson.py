"""The lesson."""

import pytest

from programs import DASHBOARD

ESCAPE, RIGHT, LEFT = "\x1b", "\x1b[C", "\x1b[D"
CHAPTER_COUNT = 11


@pytest.fixture
def lesson(start_in_terminal):
    def lesson(*words):
        session = start_in_terminal(DASHBOARD, "lesson", *words, columns=80, rows=24)
        session.wait_for(f"of {CHAPTER_COUNT}  ")
        return session
    return lesson


def test_every_chapter_is_told_to_its_end(lesson):
    session = lesson()
    for number in range(1, CHAPTER_COUNT + 1):
        session.wait_for(f"{number} of {CHAPTER_COUNT}  ")
        session.wait_for("continue")
        session.press(RIGHT)
        session.wait_for("1-3 choose")
        session.press("1" + RIGHT)
        session.wait_for("✓ ")
        if number < CHAPTER_COUNT:
            session.press(RIGHT)
    session.press(LEFT)
    session.wait_for(f"{CHAPTER_COUNT - 1} of {CHAPTER_COUNT}  ")


def test_nothing_moves_at_a_question_until_it_is_answered(lesson):
    session = lesson("grid", "--speed", "1")
    session.wait_for("When will n24 know the value")
    question = session.text
    session.wait_for_silence(1)
    assert session.text == question
    session.press("2")
    session.wait_for("✓ after 800 ms")
    assert "✗" not in session.text


@pytest.mark.long
def test_it_plays_itself_and_leaves_time_to_read(lesson):
    session = lesson("flood", "--auto", "--speed", "100")
    session.wait_for("1-3 choose")
    session.wait_for("✓ more than 500")
    session.wait_for(f"3 of {CHAPTER_COUNT}  ")


def test_escape_returns_to_the_cluster_before_the_lesson(start_in_terminal):
    session = start_in_terminal(DASHBOARD, "--topology", "tree4", "--speed", "1")
    session.wait_for("tree4")
    session.press("L")
    session.wait_for(f"1 of {CHAPTER_COUNT}  ")
    session.press(ESCAPE)
    session.wait_for("back to your cluster")
    session.wait_for("tree4")


def test_a_lesson_from_the_shell_is_left_for_the_usual_cluster(lesson):
    session = lesson("ring")
    session.press(ESCAPE)
    session.wait_for("Your turn: b broadcasts")
    assert "grid" in session.row(0)
