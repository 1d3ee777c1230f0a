"""`gossip-lab lesson --runs`: the claims that depend on the seed."""

import csv
import io
import pathlib

import pytest

from laboratory import output, refusal, run

LESSON = """\
# Mine

## Rumour

```gossip
scenario: --preset epidemic --gossip-peers all --node-count 144 --seed 7 \\
  --dissemination rumor --rumor-counter 1
check: nodes = 144
```

A rumour dies out.

### How many nodes will never hear it?

- [ ] none `unreached = 0`
- [x] about 25 `unreached >= 20 and unreached <= 30`

{unreached} nodes.
"""


@pytest.mark.long
@pytest.mark.parametrize(
    "course", ["basics", "article", "epidemics", "failure-detection", "gossipsub", "puzzles"]
)
def test_no_claim_of_a_course_depends_on_the_seed_without_saying_so(course):
    assert "Every claim holds" in output("lesson", course, "--runs", "100")


def test_an_answer_that_depends_on_the_seed_is_a_mistake_unless_it_says_so():
    lesson = pathlib.Path("mine.md")
    lesson.write_text(LESSON)
    assert "No mistakes" in output("lesson", lesson)
    ended = run("lesson", lesson, "--runs", "20")
    assert ended.returncode == 1
    assert "20 of 20  check: nodes = 144\n" in ended.stdout
    assert ended.stdout.count("DEPENDS ON THE SEED") == 1
    assert ended.stderr.startswith("mine.md:16: the marked answer holds with ")
    lesson.write_text(LESSON.replace("hear it?", "hear it in this run?"))
    text = output("lesson", lesson, "--runs", "20", "--format", "csv")
    assert [(row["kind"], row["result"]) for row in csv.DictReader(io.StringIO(text))] == [
        ("check", "ok"),
        ("answer", "in this run"),
        ("number", "ok"),
    ]


def test_wrong_arguments_are_refused():
    refusal("lesson", "basics", "--runs", "0", says=["--runs"])
    refusal("lesson", "puzzles", "--runs", "5", "--grade", "-", input="", says=["'seeds: 10'"])
