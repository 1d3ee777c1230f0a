"""The lesson."""

import pytest

from programs import DASHBOARD, PATIENCE, ROOT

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
        session.wait_for("Esc leave")
        session.press(RIGHT)
        session.wait_for("1-3 choose")
        session.press("1" + RIGHT)
        session.wait_for("✓ ")
        if number < CHAPTER_COUNT:
            session.press(RIGHT)
        if number in (3, 5, 7, 9):
            session.wait_for(f"Puzzle for chapter {number}  ")
            session.press(RIGHT)
    for words in ("1-3 choose", "→ question"):
        session.press(LEFT)
        session.wait_for(words)
    session.press(LEFT)
    session.wait_for(f"{CHAPTER_COUNT - 1} of {CHAPTER_COUNT}  ")


def test_nothing_moves_at_a_question_until_it_is_answered(lesson):
    session = lesson("grid", "--speed", "1")
    session.wait_for("→ question")
    session.press(RIGHT)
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
    session.wait_for(f"3 of {CHAPTER_COUNT}  ", limit=PATIENCE)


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
    session.wait_for("Your turn: t turns the grid")
    assert "grid" in session.row(0)


def test_a_file_is_reloaded_when_it_is_saved(start_in_terminal, folder):
    text = (ROOT / "docs/examples/lesson.md").read_text()
    lesson, new = folder / "mine.md", folder / "new.md"

    def save(text):
        new.write_text(text)
        new.rename(lesson)

    save(text)
    session = start_in_terminal(DASHBOARD, "lesson", "mine.md", "--speed", "4", columns=80, rows=24)
    session.wait_for("→ question")
    session.press(RIGHT)
    session.wait_for("When will all 12 nodes have it?")
    save(text.replace("--node-count 12", "--node-cuont 12"))
    session.wait_for("mine.md:8: Unknown option '--node-cuont'")
    session.wait_for("When will all 12 nodes have it?")
    save(text.replace("--node-count 12", "--node-count 14"))
    session.wait_for("When will all 14 nodes have it?")
    session.wait_for("the marked answer is wrong")
    session.assert_quits()


def test_a_solution_is_printed_opened_and_remembered(start_in_terminal, folder):
    def start(*words):
        return start_in_terminal(
            DASHBOARD, "lesson", "puzzles", "two-links", *words,
            environment={"XDG_STATE_HOME": str(folder / "state")})

    session = start()
    session.wait_for("Not solved")
    session.press(":link n0 n24\r:link n4 n20\r")
    session.wait_for("Solved")
    session.assert_quits()
    assert "lesson puzzles two-links --solution 'link n0 n24, link n4 n20'" in session.text
    session = start("--solution", "link n0 n24")
    session.wait_for("Not solved")
    session.wait_for("your best is 2")
    session.assert_quits()
    start().wait_for("Solved")
