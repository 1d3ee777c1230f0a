"""The README's figures are those on which its commands end, in the first build of scripts/run."""

import re

import pytest

from programs import PATIENCE, ROOT

QUICK = str(ROOT / ".build/programs/gossip-tui-quick")
README = " ".join((ROOT / "README.md").read_text(encoding="utf-8").split())
# The figures before each command, in the table or in a sentence.
CLAIMS = {
    command: figures for figures, command in re.findall(
        r"((?:median [\d,]+ ms, max [\d,]+ ms, )?[\d.]+ msgs/op|all \d+ values[^|]+ s)"
        r"(?: \||:) `scripts/run ([^`]+)`", README)}


@pytest.fixture
def last_screen(start_in_terminal):
    def last_screen(command):
        session = start_in_terminal(QUICK, *command.split(), "--speed", "50", columns=120, rows=40)
        session.wait_for("finished", limit=PATIENCE)
        session.wait_for_silence(0.5)
        return session.text
    return last_screen


PASSED_CHALLENGES = {
    "maelstrom-grid": [], "maelstrom-grid ring": ["3e"], "blog-heap": ["3d"],
    "blog-heap-batched": ["3e"], "blog-heap-batched --no-send-empty-batches": ["3e"],
    "default-node": ["3d", "3e"]}


def test_every_command_with_figures_is_checked():
    assert list(CLAIMS) == ["blog-fault-tolerant", *PASSED_CHALLENGES]
    assert README.count("| `scripts/run") == 5


@pytest.mark.parametrize("command", PASSED_CHALLENGES)
def test_a_run_under_load_ends_on_its_figures(last_screen, command):
    screen = last_screen(command)
    median, maximum = re.search(r"median ([\d,]+) .*max ([\d,]+) ms +│", screen).groups()
    cost = re.search(r"([\d.]+) messages per operation", screen)[1] + " msgs/op"
    assert CLAIMS[command] in (cost, f"median {median} ms, max {maximum} ms, {cost}")
    assert re.findall(r"(3.) PASSED", screen) == PASSED_CHALLENGES[command]


def test_the_run_with_a_partition_ends_with_all_values_at_all_nodes(last_screen):
    screen = last_screen("blog-fault-tolerant")
    count = int(re.search(r"All 5 nodes have value (\d+)", screen)[1]) + 1
    seconds = int(re.search(r"max ([\d,]+) ms", screen)[1].replace(",", "")) / 1000
    figures = f"all {count} values arrive, the slowest in {seconds:.1f} s"
    assert CLAIMS["blog-fault-tolerant"] == figures
    assert screen.count("   all   ") == 5


@pytest.mark.parametrize(("command", "words"), [
    ("race grid heap", "All values:"), ("lesson article", "→ question")])
def test_the_race_and_the_lesson_need_no_other_build(start_in_terminal, command, words):
    assert f"scripts/run {command}" in README
    session = start_in_terminal(QUICK, *command.split(), "--speed", "10")
    session.wait_for(words)
    session.assert_quits()


def test_it_is_short():
    assert len(README.split()) <= 900
