"""Sweeps: their lines and tables, their interruption, and what they show in a terminal."""

import csv
import json
import os
import pathlib
import re
import signal
import subprocess
import time

import pytest

from laboratory import MANY_RUNS, contents, limit_files, output, refusal, run, wait_for_lines
from programs import LABORATORY, PATIENCE

CTRL_C = "\x03"
# Twelve short runs.
COMMON = ["--time-limit", "1", "--fault", "cut n0|n1,n5 at 0.2s for 0.3s"]
SMALL = ["--topology", "grid,heap", "--batch-interval", "0ms,100ms", "--runs", "3", *COMMON]


def sweep(*options, **settings):
    """Returns the output of a sweep, which must succeed."""
    return output("sweep", *options, **settings)


def read(path):
    return pathlib.Path(path).read_text()


# Lines and tables.


def test_the_lines_are_what_single_runs_print_in_the_order_of_the_plan():
    expected = "".join(
        run("run", "--format", "ndjson", "--topology", topology, "--batch-interval", interval,
            "--seed", str(seed), *COMMON).stdout
        for seed in (42, 43, 44) for topology in ("grid", "heap") for interval in ("0ms", "100ms"))
    assert expected.count("\n") == 12
    lines = sweep(*SMALL)
    assert re.sub(r',"sweep":.*', "}", lines) == expected
    assert [json.loads(line)["sweep"]["run"] for line in lines.splitlines()] == [*range(1, 13)]
    sweep(*SMALL, "--output", "runs.ndjson")
    assert read("runs.ndjson") == lines


def test_any_number_of_workers_gives_the_same_bytes():
    assert len({sweep(*SMALL, "--parallel", workers) for workers in ("1", "2", "7")}) == 1


def test_the_table_has_the_same_figures_as_the_lines():
    sweep(*SMALL, "--output", "runs.csv")
    rows = list(csv.DictReader(read("runs.csv").splitlines()))
    runs = [json.loads(line) for line in sweep(*SMALL).splitlines()]
    assert len(rows) == len(runs)
    for row, line in zip(rows, runs):
        scenario, workload = line["scenario"], line["workload"]
        assert row["fault"] == "; ".join(scenario["fault"])
        for name in ("topology", "batch-interval", "recovery"):
            assert row[name] == scenario[name]
        for name in ("seed", "node-count", "rate"):
            assert float(row[name]) == scenario[name]
        assert (row["version"], row["digest"]) == (line["version"], line["digest"])
        assert row["valid"] == json.dumps(line["valid?"])
        for name, figure in (
            ("servers.msgs-per-op", line["net"]["servers"]["msgs-per-op"]),
            ("workload.stable-latencies.1", workload["stable-latencies"]["1"]),
            ("propagation.latencies.0.5", line["propagation"]["latencies"]["0.5"]),
        ):
            assert float(row[name]) == figure


def test_a_share_that_is_never_reached_is_called_so_in_goals_axes_and_tables():
    options = ["--loss", "0,1", "--time-limit", "1", "--runs", "2"]
    text = sweep(*options, "--goal", "messages-to-95 < 100", "--y-axis", "time-to-90",
                 "--format", "text")
    assert re.search(r"^  1 .* never .* never ", text, re.MULTILINE)
    rows = list(csv.DictReader(sweep(*options, "--format", "csv").splitlines()))
    times = [float(row["propagation.until-90-percent-of-nodes.time"]) for row in rows]
    assert [value < 1000 for value in times] == [True, False, True, False]
    assert times[1] == float("inf")


def test_a_sweep_with_runs_that_are_not_valid_ends_well():
    assert '"valid?":false,"sweep"' in sweep("--time-limit", "1", "--loss", "1", "--runs", "2")


def test_the_lines_that_gnu_parallel_makes_are_those_of_the_sweep(shell):
    jobs = sweep(*SMALL, "--list-jobs", "--output", "runs.ndjson")
    assert jobs.count("\n") == 12
    assert contents() == {}
    made = shell("parallel --keep-order --jobs 4", input=jobs)
    assert (made.returncode, made.stdout) == (0, sweep(*SMALL))


def test_a_sweep_goes_on_from_the_lines_of_another_machine():
    lines = sweep(*SMALL).splitlines(keepends=True)
    pathlib.Path("runs.ndjson").write_text("".join(lines[7:9] + lines[:2]))
    assert sweep(*SMALL, "--list-jobs", "--output", "runs.ndjson").count("\n") == 8
    sweep(*SMALL, "--output", "runs.ndjson")
    assert sorted(read("runs.ndjson").splitlines(keepends=True)) == sorted(lines)
    assert sweep(*SMALL, "--list-jobs", "--output", "runs.ndjson") == ""


def test_a_sweep_goes_on_from_the_lines_of_another_version():
    lines = sweep(*SMALL).splitlines(keepends=True)
    old = [re.sub(r"\d+\.\d+\.\d+", "0.4.0", line, count=1) for line in lines[:5]]
    pathlib.Path("runs.ndjson").write_text("".join(old))
    ended = run("sweep", *SMALL, "--output", "runs.ndjson")
    assert ended.returncode == 0
    assert "may have been corrected after version 0.4.0" in ended.stderr
    assert read("runs.ndjson") == "".join(old + lines[5:])


# Sweeps that are ended.


def interrupt(process):
    """Ends a sweep by Ctrl-C, and returns its last line of output."""
    process.send_signal(signal.SIGINT)
    printed, errors = process.communicate(timeout=PATIENCE)
    assert (process.returncode, errors) == (130, "")
    return printed.splitlines()[-1]


def test_a_sweep_that_ctrl_c_ended_goes_on_where_it_was(start):
    options = ["--topology", "grid,heap,tree4", "--runs", "40", "--time-limit", "10"]
    process = start("sweep", *options, "--output", "runs.ndjson")
    wait_for_lines(3, process, "runs.ndjson")
    count = int(re.fullmatch(
        r"PARTIAL  ended after (\d+) of 120 runs; repeat the command to resume",
        interrupt(process))[1])
    assert read("runs.ndjson").count("\n") == count
    printed = sweep(*options, "--output", "runs.ndjson")
    # The summary covers all runs, old and new.
    summary = sweep(*options, "--output", "whole.ndjson")
    assert printed == f"{summary}{count} of 120 runs were in runs.ndjson before\n"
    assert read("runs.ndjson") == read("whole.ndjson")


def test_a_table_is_not_continued(start):
    process = start("sweep", *MANY_RUNS, "--output", "runs.csv")
    wait_for_lines(3, process, "runs.csv")
    count = int(re.fullmatch(
        r"PARTIAL  ended after (\d+) of 200000 runs", interrupt(process))[1])
    assert len(list(csv.DictReader(read("runs.csv").splitlines()))) == count
    refusal("sweep", *MANY_RUNS, "--output", "runs.csv", says=[
        "--output runs.csv", "only continues .ndjson files", "delete it, or name another file"])


def test_without_a_terminal_there_is_no_progress(start):
    process = start("sweep", *MANY_RUNS, "--output", "runs.ndjson")
    wait_for_lines(1, process, "runs.ndjson")
    # A terminal shows it after half a second.
    with pytest.raises(subprocess.TimeoutExpired):
        process.wait(1)
    wait_for_lines(read("runs.ndjson").count("\n") + 3, process, "runs.ndjson")
    interrupt(process)


def test_an_interrupted_sweep_leaves_the_picture_that_was_there(start):
    output("sweep", "--runs", "1", "--time-limit", "1", "--svg", "picture.svg")
    picture = read("picture.svg")
    process = start("sweep", *MANY_RUNS, "--output", "runs.ndjson", "--svg", "picture.svg")
    wait_for_lines(1, process, "runs.ndjson")
    process.send_signal(signal.SIGINT)
    printed, _ = process.communicate(timeout=PATIENCE)
    assert process.returncode == 130
    assert "picture.svg is drawn only for a complete sweep" in printed
    assert read("picture.svg") == picture
    assert sorted(contents()) == ["picture.svg", "runs.ndjson"]


def test_a_second_sweep_on_the_same_file_is_refused(start):
    process = start("sweep", *MANY_RUNS, "--output", "runs.ndjson")
    wait_for_lines(1, process, "runs.ndjson")
    for options in (MANY_RUNS, [*MANY_RUNS, "--list-jobs"]):
        second = run("sweep", *options, "--output", "runs.ndjson")
        assert (second.returncode, second.stdout) == (2, "")
        assert "--output runs.ndjson" in second.stderr
        assert "a program is using it" in second.stderr
    assert process.poll() is None


# Files that cannot be written or continued.


@pytest.mark.parametrize("path", ["runs.ndjson", "runs.csv"])
def test_a_full_disk_leaves_whole_lines_and_the_error_says_how_to_go_on(path):
    sweep(*SMALL, "--output", f"whole-{path}")
    whole = read(f"whole-{path}")
    limit = len(whole.encode()) // 2
    ended = run("sweep", *SMALL, "--output", path, preexec_fn=limit_files(limit))
    assert (ended.returncode, ended.stdout) == (2, "")
    there = read(path)
    assert whole.startswith(there) and there.endswith("\n")
    count = there.count("\n") - path.endswith(".csv")
    assert count > 0
    for part in (f"--output {path}", "File too large", "make room", f"{count} of 12 runs"):
        assert part in ended.stderr
    if path.endswith(".csv"):
        assert "delete it" in ended.stderr
        os.unlink(path)
    sweep(*SMALL, "--output", path)
    assert read(path) == whole


def test_a_disk_without_any_room_is_an_error(small_disk):
    ended = run("sweep", *SMALL, "--output", f"{small_disk}/runs.ndjson")
    assert ended.returncode == 2
    assert "No space left on device" in ended.stderr
    there = read(small_disk / "runs.ndjson")
    assert sweep(*SMALL).startswith(there) and there.endswith("}\n")


@pytest.mark.parametrize("path, part", [
    ("folder.ndjson", "it is a directory"),
    ("no/runs.ndjson", "its directory does not exist"), ("runs.json", ".csv"),
])
def test_a_file_that_cannot_be_is_refused_before_anything_runs(path, part):
    os.mkdir("folder.ndjson")
    refusal("sweep", *MANY_RUNS, "--output", path, says=[f"--output {path}", part])


@pytest.mark.parametrize("path", ["folder", "no/picture.svg"])
def test_a_picture_that_cannot_be_is_refused_before_anything_runs(path):
    os.mkdir("folder")
    refusal("sweep", *MANY_RUNS, "--output", "runs.ndjson", "--svg", path, says=[f"--svg {path}"])


def test_a_file_with_anything_but_runs_of_the_sweep_is_refused_and_left_as_it_is():
    pathlib.Path("runs.ndjson").write_text(sweep("--time-limit", "1", "--runs", "1"))
    refusal("sweep", *SMALL, "--output", "runs.ndjson", "--svg", "picture.svg", says=[
        "--output runs.ndjson", "line 1", "another sweep, with --", "name another file"])


# Terminals.


def test_a_bar_shows_how_far_it_is_and_ctrl_c_ends_it_with_a_summary(start_in_terminal):
    session = start_in_terminal(
        LABORATORY, "sweep", *MANY_RUNS, "--output", "runs.ndjson", columns=100)
    session.wait_for(" left")
    assert re.match(
        r"\[[█░]{40}\] \d+ of 200000 runs, 0 %, (\d+ h )?\d+ min( \d+ s)? left", session.text)
    session.press(CTRL_C)
    session.assert_ends(130)
    assert "of 200000 runs, " not in session.text
    count = int(re.search(
        r"PARTIAL  ended after (\d+) of 200000 runs; repeat the command to resume", session.text)[1])
    assert read("runs.ndjson").count("\n") == count


def test_a_narrow_terminal_without_utf_8_has_a_short_bar_in_ascii(start_in_terminal):
    session = start_in_terminal(
        LABORATORY, "sweep", *MANY_RUNS, columns=60, environment={"LC_ALL": "C"})
    session.wait_for(" left")
    assert re.fullmatch(r"\[[#-]+\] \d+ of 200000 runs.* left", session.row(0))
    assert session.row(1) == ""


@pytest.mark.alone
def test_a_short_sweep_shows_a_summary_and_neither_a_bar_nor_lines(start_in_terminal):
    session = start_in_terminal(LABORATORY, "sweep", "--time-limit", "1", "--runs", "2")
    session.assert_ends(0)
    assert "msgs/op" in session.text
    assert b"of 2 runs, " not in session.output
    assert b'{"version"' not in session.output


def test_lines_on_a_terminal_are_not_disturbed_by_a_bar(start_in_terminal):
    session = start_in_terminal(LABORATORY, "sweep", *MANY_RUNS, "--format", "ndjson", columns=100)
    session.wait_until(lambda: b"\n" in session.output, "the first line")
    # The bar would come after half a second.
    end = time.monotonic() + 1
    session.wait_until(lambda: time.monotonic() > end, "a second")
    count = session.output.count(b"\n")
    session.wait_until(lambda: session.output.count(b"\n") > count + 3, "lines after that second")
    assert b"of 200000 runs, " not in session.output
