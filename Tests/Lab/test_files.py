"""Files that other programs change, that have several names, or that a killed program left."""

import os
import pathlib
import random
import signal
import time

import pytest

from laboratory import LONG_RUN, MANY_RUNS, contents, output, refusal, run, wait_for_lines
from programs import NODE, PATIENCE

SHORT_TRACE = ["--node-count", "5", "--time-limit", "1"]


@pytest.fixture
def start_trace(start):
    def start_trace(path):
        """Starts an endless trace into a file, and waits for its first line."""
        process = start("trace", *LONG_RUN, "--output", path)
        wait_for_lines(1, process, f"{path}.part")
        return process
    return start_trace


# A file that another program changes.


def assert_gives_up(process, *parts):
    """Checks that a program ends by itself, with an error that has these parts."""
    printed, errors = process.communicate(timeout=PATIENCE)
    assert (process.returncode, printed) == (2, "")
    for part in ("'--output ", *parts):
        assert part in errors


@pytest.mark.parametrize("path", ["runs.ndjson", "runs.csv"])
def test_a_sweep_ends_with_an_error_when_its_file_is_taken_away(start, path):
    process = start("sweep", *MANY_RUNS, "--output", path)
    wait_for_lines(3, process, path)
    os.rename(path, "elsewhere")
    assert_gives_up(process, "was deleted or moved", path, "repeat the command")


def test_a_sweep_does_not_wait_for_the_end_of_a_long_run_to_say_so(start):
    process = start("sweep", *LONG_RUN, "--output", "runs.csv")
    wait_for_lines(1, process, "runs.csv")
    os.unlink("runs.csv")
    assert_gives_up(process, "deleted")


def test_a_trace_ends_with_an_error_when_another_file_takes_its_place(start_trace):
    process = start_trace("trace.ndjson")
    pathlib.Path("other").write_text("mine\n")
    os.replace("other", "trace.ndjson.part")
    assert_gives_up(process, "another file replaced", "trace.ndjson.part", "repeat the command")
    assert contents() == {"trace.ndjson.part": b"mine\n"}


# One file with several names.


def test_two_outputs_are_never_one_file():
    os.symlink("runs.csv", "link.svg")
    refusal(
        "sweep", *MANY_RUNS, "--output", "runs.csv", "--svg", "link.svg",
        says=["are the same file"])


@pytest.mark.parametrize("words", [
    ("sweep", *MANY_RUNS, "--output", "./all.ndjson"),
    ("sweep", *MANY_RUNS, "--output", "all.ndjson", "--list-jobs"),
    ("sweep", *MANY_RUNS, "--svg", "all.ndjson"),
    ("report", "runs.ndjson", "--svg", "all.ndjson"),
    ("trace", *LONG_RUN, "--output", "all.ndjson"),
], ids=" ".join)
def test_an_output_is_never_the_file_that_standard_output_goes_to(words):
    output("sweep", "--time-limit", "1", "--runs", "2", "--output", "runs.ndjson")
    with open("all.ndjson", "a") as standard_output:
        refusal(*words, stdout=standard_output, says=["are the same file"])


@pytest.mark.parametrize("words", [
    ("report", "runs.ndjson", "--svg", "./runs.ndjson"),
    ("trace", "--latency-map", "near.map", "--output", "./near.map"),
    ("sweep", "--latency-map", "near.map", "--svg", "./near.map"),
], ids=" ".join)
def test_an_output_is_never_an_input(words):
    output("sweep", "--time-limit", "1", "--runs", "2", "--output", "runs.ndjson")
    pathlib.Path("near.map").write_text("all n0-n24\nall all 5\n")
    refusal(*words, says=["are the same file"])


@pytest.mark.parametrize("words", [
    ("report", "./lines"), ("replay", "lines"), ("explain", "3", "--trace", "lines"),
], ids=" ".join)
def test_standard_output_is_never_an_input(words):
    command = "sweep" if words[0] == "report" else "trace"
    output(command, *SHORT_TRACE, "--output", "lines.ndjson")
    os.rename("lines.ndjson", "lines")
    with open("lines", "a") as standard_output:
        refusal(*words, stdout=standard_output, says=["are the same file"])


# Programs that are killed.


def test_what_a_killed_trace_left_is_cleared_by_the_next(start_trace):
    for _ in range(2):
        process = start_trace("trace.ndjson")
        process.kill()
        process.wait()
        assert list(contents()) == ["trace.ndjson.part"]
    output("trace", *SHORT_TRACE, "--output", "trace.ndjson")
    assert list(contents()) == ["trace.ndjson"]
    output("replay", "trace.ndjson")


def test_an_unfinished_file_that_is_in_use_is_left_alone(start_trace):
    process = start_trace("trace.ndjson")
    second = run("trace", *SHORT_TRACE, "--output", "./trace.ndjson")
    assert second.returncode == 2
    assert "a program is using it" in second.stderr
    assert process.poll() is None
    process.send_signal(signal.SIGINT)
    assert process.wait(PATIENCE) == 130
    assert contents() == {}


@pytest.mark.parametrize("seed", range(3))
def test_a_sweep_that_is_ended_at_random_moments_gives_the_same_bytes_in_the_end(start, seed):
    # Every third run takes much longer than the others, which wait for it.
    options = [
        "--node-count", "49,4,5", "--time-limit", "4", "--runs", "30", "--svg", "chart.svg",
        "--output", "runs.ndjson"]
    output("sweep", *options)
    expected = contents()
    whole = expected["runs.ndjson"]
    for name in expected:
        os.unlink(name)
    file = pathlib.Path("runs.ndjson")
    chance = random.Random(seed)
    for _ in range(8):
        length = file.stat().st_size if file.exists() else 0
        goal = length + chance.randrange(len(whole) // 6)
        process = start("sweep", *options)
        while process.poll() is None and (not file.exists() or file.stat().st_size <= goal):
            time.sleep(0.001)
        process.send_signal(chance.choice([signal.SIGKILL, signal.SIGINT]))
        process.communicate(timeout=PATIENCE)
        there = file.read_bytes()
        assert whole.startswith(there)
        assert process.returncode != 130 or there.endswith(b"\n")
    output("sweep", *options)
    assert contents() == expected


# The user's own files, which may begin like ours.

SHIVIZ_START = r"(?<host>\S+) (?<clock>{.*})\n(?<event>.*)" + "\n\n"
SHORT_SWEEP = ["sweep", "--runs", "1", *SHORT_TRACE]


@pytest.mark.parametrize("words, name, text", [
    (["trace", "--output", "mine"], "mine", '{"trace":"of my own program"}\n'),
    (["trace", "--output", "mine"], "mine", SHIVIZ_START + 'a {"a":1}\nInitialization Complete\n'),
    ([*SHORT_SWEEP, "--svg", "mine.svg"], "mine.svg", '<svg xmlns="http://www.w3.org/2000/svg"/>'),
    ([*SHORT_SWEEP, "--svg", "mine.svg"], "mine.svg.part", '<svg viewBox="0 0 1 1">'),
    ([*SHORT_SWEEP, "--output", "mine.ndjson"], "mine.ndjson", '{"version":"1.0","name":"mine"}'),
], ids=["trace", "shiviz", "svg", "part", "sweep"])
def test_a_file_that_only_begins_like_ours_stays(words, name, text):
    pathlib.Path(name).write_text(text)
    refusal(*words, says=[name])


def test_a_log_for_shiviz_replaces_an_earlier_one():
    words = ["trace", *SHORT_TRACE, "--format", "shiviz"]
    output(*words, "--output", "run.log")
    output(*words, "--seed", "7", "--output", "run.log")
    assert pathlib.Path("run.log").read_text() == output(*words, "--seed", "7")


def test_a_store_replaces_only_its_own_links():
    pathlib.Path("latest").write_text("mine\n")
    pathlib.Path("current").symlink_to("latest")
    for _ in range(2):
        run("test", "-w", "broadcast", "--seed", "5", "--bin", NODE, "--store", ".", *SHORT_TRACE)
    assert pathlib.Path("current").read_text() == "mine\n"
    assert os.readlink("broadcast/latest") == max(path.name for path in pathlib.Path().glob("*/2*"))
