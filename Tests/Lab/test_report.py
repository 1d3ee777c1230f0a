"""Reports on runs that sweeps, single commands and other machines have written."""

import json
import pathlib
import re
import xml.etree.ElementTree

import pytest

from laboratory import output, refusal, run

# The challenge's cluster, for which charts show the reference curve and the limits.
SWEEP = ["sweep", "--topology", "heap,tree4", "--batch-interval", "0ms,100ms", "--runs", "3"]


@pytest.fixture
def summary():
    """The summary of a sweep of twelve runs, whose lines are in runs.ndjson."""
    return output(*SWEEP, "--output", "runs.ndjson", "--svg", "sweep.svg")


@pytest.fixture
def lines(summary):
    """The lines of the runs, each with its line break."""
    return pathlib.Path("runs.ndjson").read_text().splitlines(keepends=True)


def write(path, lines):
    pathlib.Path(path).write_text("".join(lines))


def test_a_report_on_the_lines_is_the_summary_of_the_sweep_and_so_is_its_picture(summary):
    assert output("report", "runs.ndjson", "--svg", "report.svg") == summary
    picture = pathlib.Path("sweep.svg").read_bytes()
    assert pathlib.Path("report.svg").read_bytes() == picture
    xml.etree.ElementTree.fromstring(picture)


def test_lines_may_be_in_any_files_and_order_and_there_twice(summary, lines):
    write("a", lines[7:] + lines[:2])
    write("b", reversed(lines[1:7]))
    assert output("report", "a", "b") == summary + "1 line repeats a run and is not counted\n"


def test_lines_may_be_as_an_editor_or_another_version_leaves_them(summary, lines):
    whole = "".join(lines)
    for text in (
        whole[:-1], whole.replace("\n", "\n\n", 3), whole.replace("\n", "\r\n"),
    ):
        write("edited.ndjson", text)
        assert output("report", "edited.ndjson") == summary
    write("edited.ndjson", re.sub(r"\d+\.\d+\.\d+", "99.0.0", whole, count=1))
    ended = run("report", "edited.ndjson")
    assert (ended.returncode, ended.stdout) == (0, summary)
    assert " and 99.0.0: the simulation may have been corrected" in ended.stderr
    pathlib.Path("edited.ndjson").write_text(whole, "utf-8-sig")
    assert output("report", "edited.ndjson") == summary
    pathlib.Path("edited.ndjson").write_text(whole, "utf-16")
    refusal("report", "edited.ndjson", says=["line 1 is not UTF-8", "iconv"])


def test_an_empty_file_among_others_has_no_runs(summary):
    write("empty", "")
    write("blank", "\n\n")
    assert output("report", "empty", "runs.ndjson", "blank") == summary
    refusal("report", "empty", "blank", says=["'empty', 'blank' have no runs"])


def test_a_pipe_with_a_name_is_read_once(summary, shell):
    assert shell("gossip-lab report <(cat runs.ndjson)").stdout == summary


def test_a_line_without_end_is_refused_before_memory_runs_out(shell):
    ended = shell("ulimit -v 4000000; tr '\\0' x < /dev/zero | gossip-lab report -")
    assert (ended.returncode, ended.stdout) == (2, "")
    assert "'-' cannot be read: it has a line of more than 64 MiB" in ended.stderr
    refusal("report", "/dev/zero", says=["'/dev/zero' cannot be read: it is not text"])


def test_endless_short_lines_are_refused_at_the_first(shell):
    ended = shell("ulimit -v 4000000; yes | gossip-lab report -")
    assert ended.returncode == 2 and "'-', line 1: it is not JSON" in ended.stderr


def test_what_gnu_parallel_prints_is_reported_on_at_the_end_of_a_pipe(summary, shell):
    jobs = " ".join(["gossip-lab", *SWEEP, "--list-jobs"])
    assert shell(f"{jobs} | parallel | gossip-lab report -").stdout == summary


def test_the_table_has_the_means_of_the_lines(summary, lines):
    stored = [json.loads(line) for line in lines]
    for topology in ("heap", "tree4"):
        for interval in ("0ms", "100ms"):
            combination = {"topology": topology, "batch-interval": interval}
            chosen = [line for line in stored if combination.items() <= line["scenario"].items()]
            assert len(chosen) == 3
            messages = sum(line["net"]["servers"]["msgs-per-op"] for line in chosen) / 3
            slowest = sum(line["workload"]["stable-latencies"]["1"] for line in chosen) / 3
            row = re.search(rf"^[* ] {topology} +{interval} +(\S+).*$", summary, re.MULTILINE)
            assert float(row[1]) == pytest.approx(messages, abs=0.0051)
            assert f" {slowest:.0f} ± " in row[0]


def test_a_report_says_when_the_seeds_of_combinations_differ(lines):
    write("runs.ndjson", lines[:4] + [line for line in lines[4:] if '"topology":"heap"' in line])
    differing = " ".join(output("report", "runs.ndjson").split())
    assert "1 to 3 for each, from 42 to 44; they differ, so not all are compared" in differing
    write("runs.ndjson", lines[:4] + lines[8:])
    equal = output("report", "runs.ndjson")
    assert "2 for each, between 42 and 44\n" in equal
    assert "repeat" not in equal


def test_combinations_with_different_tasks_are_not_compared():
    words = ["run", "--time-limit", "2", "--format", "ndjson", "--latency"]
    write("runs.ndjson", [output(*words, "10"), output(*words, "100")])
    report = output("report", "runs.ndjson")
    assert "latency" in report and not re.search(r"^(\*|fastest|cheapest)", report, re.MULTILINE)


def test_runs_that_differ_in_the_same_scenario_are_refused(lines):
    digest = json.loads(lines[0])["digest"]
    another = digest[:-1] + ("0" if digest[-1] != "0" else "1")
    write("other.ndjson", lines[0].replace(digest, another))
    refusal("report", "runs.ndjson", "other.ndjson", says=[
        "'other.ndjson', line 1", "the same run as line 1 of runs.ndjson", "another result"])


def test_a_line_that_cannot_be_read_is_named_with_what_helps(lines):
    for text, parts in (
        (lines[0][:-40], ["line 1", "cut off"]),
        (lines[0] + '{"name":1}\n', ["line 2", "'version'", "sed -i.bak '2d' runs.ndjson"]),
        (lines[0].replace('"seeds":"42..44"', '"seeds":"44..42"'), ["line 1", "'sweep'"]),
        (re.sub(r'"msgs-per-op":[0-9.]+', '"msgs-per-op":1e300', lines[0]),
         ["line 1", "net.servers.msgs-per-op"]),
    ):
        write("runs.ndjson", text)
        refusal("report", "runs.ndjson", says=parts)


def test_torn_lines_and_other_text_are_skipped_and_named(lines):
    for text, number, missing in (
        ("".join(lines)[:-40], 12, "1 of 12 runs is"), (lines[0] + "nonsense\n", 2, "11 of 12 runs"),
    ):
        write("runs.ndjson", text)
        report = output("report", "runs.ndjson")
        assert report.startswith(f"PARTIAL      {missing}")
        assert f"caution      line {number} of runs.ndjson is not a whole run" in report


def test_other_text_beside_all_runs_is_only_a_notice(summary, lines):
    write("log", ["module loaded\n", *lines[:3], lines[3][:200], *lines[3:], "CANCELLED"])
    ended = run("report", "log")
    assert (ended.returncode, ended.stdout) == (0, summary)
    assert ended.stderr == (
        "gossip-lab: 3 lines are not whole runs, and were skipped; the first is line 1 of log\n")


def test_what_comes_in_at_a_pipe_has_no_line_to_delete():
    refusal("report", "-", input="nonsense\n", says=[
        "'-', line 1: it is not JSON", "correct what writes the lines"])


def test_a_file_of_another_kind_is_called_what_it_is():
    small = ("--node-count", "3", "--time-limit", "1")
    for path, text, parts in (
        ("trace.ndjson", output("trace", *small), ["begins a trace", "give lines of runs"]),
        ("run.json", output("run", *small, "--format", "json"), ["several lines", "--format ndjson"]),
        ("notes.txt", "nonsense\n", ["line 1", "name a file of lines"]),
        ("runs.csv", "version\n", ["runs.csv", "--output FILE.ndjson"]),
        ("empty", "", ["is empty"]),
    ):
        write(path, text)
        refusal("report", path, says=parts)


def test_a_file_that_is_not_there_or_not_named_is_an_error():
    refusal("report", "missing.ndjson", says=["No such file"])
    refusal("report", ".", says=["directory"])
    refusal("report", says=["file"])


def test_a_picture_takes_the_place_of_a_picture_only(summary):
    write("notes.txt", "mine\n")
    refusal("report", "runs.ndjson", "--svg", "notes.txt", says=["another kind"])
    refusal("report", "runs.ndjson", "--svg", "no/picture.svg", says=["--svg no/picture.svg"])
    output("report", "runs.ndjson", "--svg", "sweep.svg")


def test_the_outcomes_come_from_the_stored_counts():
    sweep = ["sweep", "--preset", "blog-heap,blog-heap-batched", "--runs", "2", "--time-limit", "2"]
    question = ["--goal", "empty/op <= 1", "--x-axis", "useful/op"]
    counted = output("report", "-", *question, input=output(*sweep))
    assert counted == output("report", "-", *question, input=output(*sweep, *question))
