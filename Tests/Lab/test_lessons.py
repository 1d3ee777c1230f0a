"""`gossip-lab lesson`: checking a file, and grading a class."""

import csv
import io
import pathlib

from laboratory import output, refusal, run
from programs import ROOT

EXAMPLE = ROOT / "docs/examples/lesson.md"
COMMAND = "gossip-tui lesson lesson.md shortcut --solution"
CLASS = (
    "name,answer\r\n"
    f"A,\"{COMMAND} 'link n0 n6'\"\r\n"
    f"=B,\"{COMMAND} 'link n0 n4, link n0 n8'\"\r\n"
    f"C,\"{COMMAND} 'link n0 n2'\"\r\n"
    f"D,\"{COMMAND} 'latency 1'\"\r\n"
    "E,no idea\r\n"
    "F,gossip-tui lesson lesson.md shortct --solution 'link n0 n6'\r\n")


def test_a_lesson_is_checked_in_utf_16():
    pathlib.Path("mine.md").write_text(EXAMPLE.read_text(), encoding="utf-16", newline="\r\n")
    text = output("lesson", "mine.md")
    assert "answer: after 600 ms" in text
    assert "puzzle: added-links 1, best known" in text
    assert text.endswith("No mistakes in 3 chapters.\n")


def test_each_mistake_has_its_line():
    text = EXAMPLE.read_text().replace("= 600ms", "= 500ms").replace("n0 n6", "n0 n5")
    pathlib.Path("mine.md").write_text(text)
    ended = run("lesson", "mine.md")
    assert ended.returncode == 1
    assert ended.stdout.count("WRONG") == 2
    first, second = ended.stderr.splitlines()
    assert first == "mine.md:18: the marked answer is wrong: the run has max 600 ms, not 500 ms"
    assert second.startswith("mine.md:47: the solution misses the goal: max 400 ms")


def test_a_class_is_graded_into_csv():
    text = output("lesson", EXAMPLE, "--grade", "-", "--format", "csv", input=CLASS)
    rows = list(csv.DictReader(io.StringIO(text)))
    assert [(row["student"], row["result"], row["score"]) for row in rows] == [
        ("A", "solved", "1"), ("'=B", "solved", "2"), ("C", "not solved", ""),
        ("D", "invalid", ""), ("E", "no solution", ""), ("F", "invalid", "")]
    assert rows[0]["remark"] == "best known"
    assert "only links, not latency" in rows[3]["remark"]
    assert "did you mean 'shortcut'?" in rows[5]["remark"]
    table = output("lesson", EXAMPLE, "--grade", "-", input=CLASS)
    assert table.endswith("2 of 5 solved; 1 line without a solution.\n")


def test_nobody_is_graded_against_a_wrong_sample_solution():
    pathlib.Path("mine.md").write_text(EXAMPLE.read_text().replace("n0 n6", "n0 n5"))
    ended = run("lesson", "mine.md", "--grade", "-", input=CLASS)
    assert (ended.returncode, ended.stdout) == (1, "")
    assert "the solution misses the goal" in ended.stderr


def test_wrong_arguments_are_refused():
    refusal("lesson", "missing.md", says=["missing.md"])
    refusal("lesson", "puzzle", says=["did you mean 'puzzles'?"])
    refusal("lesson", "basics", "--grade", EXAMPLE, says=["has no puzzles"])
    refusal("lesson", EXAMPLE, "--format", "csv", says=["add '--grade FILE'"])
    refusal("lesson", EXAMPLE, "--grade", "-", input="", says=["has no solutions"])


def test_markdown_that_cannot_be_shown_is_a_remark():
    text = EXAMPLE.read_text().replace("A hop takes 100 ms.", "![A ring](ring.png)")
    pathlib.Path("mine.md").write_text(text)
    assert output("lesson", "mine.md").splitlines()[-2:] == [
        "mine.md:13: remark: an image cannot be shown: its description stands in its place",
        "No mistakes in 3 chapters, but 1 remark on the Markdown.",
    ]


def test_no_accent_vanishes_silently():
    text = EXAMPLE.read_text().replace("after 600 ms", "$2\\bar{x} - \\dot s$ cafe\u0301")
    pathlib.Path("mine.md").write_text(text.replace("A hop takes", "x\u0304 is"))
    text = output("lesson", "mine.md")
    assert "answer: 2 bar(x) - dot(s) caf\u00e9" in text
    assert "mine.md:13: remark: the combining mark U+0304 is not shown" in text
    assert "but 1 remark" in text
