"""The exit status of the commands, and what they print with it."""

import signal
import subprocess
import time

import pytest

from laboratory import LONG_RUN, output, refusal, run
from programs import LABORATORY

CTRL_C = "\x03"
SHORT = ["--time-limit", "1"]


@pytest.mark.parametrize("words", [
    ["--version"], ["run", "--help"], ["run", *SHORT], ["run", *SHORT, "--runs", "3"],
], ids=" ".join)
def test_what_goes_well_ends_with_status_0(words):
    assert output(*words)


@pytest.mark.parametrize("words", [[], ["--runs", "3"]], ids=["run", "series"])
def test_lost_values_end_with_status_1(words):
    ended = run("run", *SHORT, "--loss", "1", *words)
    assert (ended.returncode, ended.stderr) == (1, "")
    assert "invalid" in ended.stdout.lower()


def test_a_link_called_maelstrom_takes_its_commands(folder):
    (folder / "maelstrom").symlink_to(LABORATORY)
    ended = subprocess.run(
        ["./maelstrom", "serve", "-p", "8080"], capture_output=True, text=True, check=True)
    assert "gossip-tui --replay store/latest" in ended.stdout


@pytest.mark.parametrize("words, says", [
    (["run", "--format", "json", "--topology", "labyrinth"], ["--topology", "heap"]),
    (["run", "--gossip-fanout", "3"], ["--gossip-mode"]),
    (["run", "--fault", "cut n30|* at 2s"], ["--fault 'cut n30|* at 2s' names n30"]),
    (["race", "grid", "labyrinth"], ["labyrinth", "heap"]),
    (["explain", "5000", *SHORT], ["broadcast value 5000: the values are 0 to "]),
], ids=lambda words: words[0] if len(words) == 1 else " ".join(words[:3]))
def test_wrong_words_end_with_status_2_and_no_report(words, says):
    refusal(*words, says=says)


def test_a_race_ends_well_be_its_runs_valid_or_not():
    race = ["race", "grid", "heap", *SHORT, "--runs", "2"]
    assert "both leave values missing" not in output(*race)
    assert "both leave values missing" in output(*race, "--loss", "1")


def test_an_explanation_ends_well_be_the_value_lost_or_not():
    assert output("explain", "3", *SHORT).startswith("arrived ")
    assert output("explain", "3", *SHORT, "--loss", "1").startswith("missing      24 nodes ")


def test_one_flood_is_measured_alone():
    measured = output("bench", "--node-count", "100", "--value-count", "7")
    assert "100 nodes   1827 deliveries" in measured
    assert "maelstrom-grid" not in measured


@pytest.mark.parametrize("words, progress, result", [
    (["race", "grid", "heap", "--runs", "100000", *SHORT], " of 200000 runs",
     " of 100000 seeds"),
    (["explain", "3", *LONG_RUN], "million events", "PARTIAL      ended after "),
], ids=["race", "explain"])
def test_ctrl_c_ends_a_command_with_what_it_has_so_far(
        start_in_terminal, words, progress, result):
    session = start_in_terminal(LABORATORY, *words, columns=150, rows=60)
    session.wait_for(progress)
    session.press(CTRL_C)
    session.assert_ends(130)
    assert result in session.text and "PARTIAL" in session.text


def test_another_ctrl_c_ends_a_program_whose_output_nobody_reads(start):
    process = start("trace", *LONG_RUN)
    while process.poll() is None:
        # The first one is caught, and two that come together count as one.
        process.send_signal(signal.SIGINT)
        time.sleep(0.01)
    assert process.returncode == -signal.SIGINT
