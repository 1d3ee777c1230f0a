"""`gossip-lab lesson --handout`: the copy of a lesson for students."""

import pathlib

import pytest
from laboratory import output, refusal, run
from programs import ROOT

EXAMPLE = ROOT / "docs/examples/lesson.md"
SOLUTION = "Ada: gossip-tui lesson copy.md shortcut --solution 'link n0 n6'"
LESSON = """\
---
answers: SECRET
---
# Rings
<!-- SECRET: a comment
over two lines -->
[//]: # (SECRET)

## A question

```gossip
# SECRET
scenario: --topology ring \\
  --node-count 12
do: broadcast n0@0.3  # SECRET
check: max = 600ms
```

Write `<!--` to begin a comment. <!-- SECRET -->

### When?

* [ ] after 300 ms `max = 300ms`
* [X] after {max},
  or so `max = 600ms`.

<details><summary>Why</summary>

SECRET

</details>

### More

SECRET

## A puzzle

Add a link.

### Answer

SECRET

```gossip
scenario: --topology ring --node-count 12
do: broadcast n0@0.3
change: links
goal: max <= 300ms
minimize: added-links
Solution: link n0 \\
  n6
optimal: SECRET
```

### Hint

Look across.
"""


def test_the_copy_has_no_answers_and_keeps_the_rest():
    pathlib.Path("mine.md").write_text(LESSON)
    copy = output("lesson", "mine.md", "--handout")
    for secret in ("SECRET", "[X]", "max = ", "{max}", "n6", "details"):
        assert secret not in copy
    for part in ("`<!--`", "* [ ] after 300 ms\n* [ ] after 600 ms, or so\n", "Look across."):
        assert part in copy
    pathlib.Path("copy.md").write_text(copy)
    assert "No mistakes in 2 chapters." in output("lesson", "copy.md")
    assert output("lesson", "copy.md", "--handout") == copy


@pytest.mark.parametrize("line", ["[//]: # (SECRET) <!-- x -->", "<!-- x -->[//]: # (SECRET)"])
def test_two_kinds_of_comment_in_one_line_are_both_removed(line):
    pathlib.Path("mine.md").write_text(LESSON.replace("[//]: # (SECRET)", line))
    assert "SECRET" not in output("lesson", "mine.md", "--handout")


@pytest.mark.parametrize("line", ["<!-- x --> [//]: # (SECRET)", "  [//]: # (SECRET)"])
def test_a_link_to_nowhere_after_spaces_is_removed(line):
    pathlib.Path("mine.md").write_text(LESSON.replace("[//]: # (SECRET)", line))
    assert "SECRET" not in output("lesson", "mine.md", "--handout")


def test_a_solution_from_the_copy_is_graded_with_either_file():
    ended = run("lesson", EXAMPLE, "--handout")
    assert "stays, because its chapter has no question" in ended.stderr
    pathlib.Path("copy.md").write_text(ended.stdout)
    for lesson in (EXAMPLE, "copy.md"):
        assert output("lesson", lesson, "--grade", "-", input=SOLUTION).endswith("1 of 1 solved.\n")


@pytest.mark.parametrize("style", ["**{}**", "_{}_", "<b>{}</b>", "`{}`", "[{}](a.md)"])
def test_no_style_shows_the_right_answer(style):
    words = "after 600 ms"
    pathlib.Path("mine.md").write_text(EXAMPLE.read_text().replace(words, style.format(words)))
    assert f"\n- [ ] {words}\n" in run("lesson", "mine.md", "--handout").stdout


@pytest.mark.parametrize("old, new, error", [
    ("after 600 ms", "after 600 ms ✓", "mine.md:18: the handout would show"),
    ("# Rings\n", "# Rings\n**Answer key:** B\n", "mine.md:2: the handout would keep"),
    ("# Rings\n", "# Rings\nThe correct answer: B\n", "looks like an answer"),
    ("A hop takes 100 ms.", "The answer is about 600 ms.", "looks like an answer"),
    ("value last?", "value last? Try `Link n0  n6`.", "the solution of shortcut")])
def test_a_copy_with_an_answer_is_not_written(old, new, error):
    pathlib.Path("mine.md").write_text(EXAMPLE.read_text().replace(old, new))
    ended = run("lesson", "mine.md", "--handout")
    assert (ended.returncode, ended.stdout) == (1, "")
    assert error in ended.stderr


@pytest.mark.parametrize("line", [
    "<!-- Answer key: B -->", "Your answer: ______", "Send your solution to: me",
    "The answer is not obvious.", "Try link n0 n60."])
def test_text_that_gives_nothing_away_is_handed_out(line):
    pathlib.Path("mine.md").write_text(EXAMPLE.read_text().replace("A hop takes 100 ms.", line))
    ended = run("lesson", "mine.md", "--handout")
    assert ended.returncode == 0 and "Answer key" not in ended.stdout


def test_a_lesson_with_mistakes_is_not_handed_out():
    pathlib.Path("mine.md").write_text(EXAMPLE.read_text().replace("n0 n6", "n0 n5"))
    ended = run("lesson", "mine.md", "--handout")
    assert (ended.returncode, ended.stdout) == (1, "")
    assert "the solution misses the goal" in ended.stderr
    refusal("lesson", EXAMPLE, "--handout", "--grade", "-", says=["--handout"])
