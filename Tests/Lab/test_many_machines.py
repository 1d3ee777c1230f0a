"""A sweep in shards or jobs gives the report of the local sweep, or says what is missing."""

import csv
import json
import pathlib
import re
import shlex
import shutil
import signal

import pytest

from laboratory import MANY_RUNS, output, refusal, run, wait_for_lines
from programs import PATIENCE, ROOT

SHORT = ["--node-count", "9", "--time-limit", "2"]
SWEEP = ["sweep", "--topology", "grid,heap,tree4", "--runs", "4", *SHORT]
SCRIPT = ROOT / "docs/examples/sweep.sbatch"
GUIDE = (ROOT / "docs/guides/long-sweeps.md").read_text(encoding="utf-8")
DETECTION = ["--protocol", "swim", "--fault", "kill n3 at 1s", "--loss", "0,10%"]


def summary(words):
    return output(*words, "--format", "text")


def write(path, lines):
    pathlib.Path(path).write_text("".join(lines))


def read(path):
    return pathlib.Path(path).read_text()


def lines_of(*words):
    return output(*words).splitlines(keepends=True)


def advice(report):
    """Returns the command that makes the missing runs."""
    return re.search(r"^to finish +(.*)$", report, re.MULTILINE)[1]


# The same report.


@pytest.mark.parametrize("options", [
    ["--topology", "heap,tree4", "--batch-interval", "0ms,100ms"],
    ["--challenge", "3c", "--protocol", "flood,acked-flood"],
    ["--challenge", "3b,3c"],
    ["--preset", "blog-heap,default-node", *SHORT],
    [*DETECTION, "--node-count", "6", "--rate", "5", "--goal", "detect <= 30s",
     "--goal", "false-deaths = 0"],
    ["--loss", "0,30%", *SHORT, "--goal", "missing = 0, redundant-share < 90%, delivery-p95 < 1s"],
    ["--topology", "grid,ring", *SHORT, "--x-axis", "links", "--y-axis", "reached at 1.5"],
    ["--preset", "epidemic", "--node-count", "8,16", "--goal", "detect < 1s"],
    ["--topology", "grid,heap", "--node-count", "9", "--do", "kill 20%@1 loss 10%@2 end@4"],
    ["--protocol", str(ROOT / "docs/examples/protocols/cyclon.py"), "--node-count", "6,8",
     "--time-limit", "1"],
], ids=" ".join)
def test_shards_and_jobs_give_the_summary_and_the_table_of_the_local_sweep(options, shell):
    words = ["sweep", *options, "--runs", "2"]
    for number in (1, 2, 3):
        assert run(*words, "--shard", f"{number}/3", "--output", f"{number}.ndjson").returncode == 0
    jobs = shell("sort -r | sh -e > jobs.ndjson", input=run(*words, "--list-jobs").stdout)
    assert (jobs.returncode, jobs.stderr) == (0, "")

    for form in ("text", "csv"):
        local = run(*words, "--format", form).stdout
        assert output("report", "3.ndjson", "1.ndjson", "2.ndjson", "--format", form) == local
        assert output("report", "jobs.ndjson", "--format", form) == local
        assert run(*words, "--output", "jobs.ndjson", "--format", form).stdout.startswith(local)


def test_the_line_of_a_sweep_is_replayed_with_its_readings():
    lines = output("sweep", *DETECTION, *SHORT, "--runs", "1", "--goal", "missing = 0")
    assert "all as in the file" in output("replay", "-", input=lines)
    refusal("replay", "-", input=lines.replace('"missing":', '"missing":1'), says=["line 1"])


def test_stored_readings_are_not_measured_again():
    words = ["sweep", *DETECTION, "--runs", "1", "--goal", "detect <= 30s", "--output", "a.ndjson"]
    output(*words)
    write("a.ndjson", re.sub(r'"detect":[0-9.]+', '"detect":12345', read("a.ndjson")))
    assert "detect 12345" in output(*words)
    table = csv.DictReader(output("report", "a.ndjson", "--format", "csv").splitlines())
    assert [row["detect"] for row in table] == ["12345", "12345"]


def test_a_goal_of_the_report_replaces_the_stored_goals():
    write("a", output(*SWEEP, "--goal", "p99 <= 1s"))
    goal = ["--goal", "msgs/op < 5"]
    assert output("report", "a", *goal) == summary([*SWEEP, *goal])
    refusal("report", "a", "--goal", "missing = 0", says=["no stored run has 'missing'"])


def test_runs_without_the_reading_of_a_later_goal_are_counted():
    write("a.ndjson", lines_of(*SWEEP)[:5])
    output(*SWEEP, "--goal", "missing = 0", "--output", "a.ndjson")
    ended = run("report", "a.ndjson")
    assert ended.stdout.startswith("caution      5 runs were stored without 'missing'")
    assert len(re.findall(r"^[* ] \w+ .* - +\? +\?$", ended.stdout, re.MULTILINE)) == 3
    assert ended.stdout.endswith("not judged   3 combinations have runs without these metrics\n")
    assert "different goals or axes" in ended.stderr


def test_runs_from_before_a_metric_do_not_miss_its_goal():
    old = re.sub(r',"until-90-percent-of-nodes".*', '},"valid?":true}', lines_of(*SWEEP)[0])
    write("a.ndjson", old)
    output(*SWEEP, "--goal", "time-to-90 <= 1s", "--output", "a.ndjson")
    report = output("report", "a.ndjson")
    assert report.startswith("caution      1 run was stored without 'time-to-90'")
    assert re.search(r"^[* ] grid .* \?$", report, re.MULTILINE)


def test_a_shard_says_that_its_runs_keep_their_goals():
    words = [*SWEEP, "--shard", "1/2", "--output", "a.ndjson", "--goal"]
    for _ in range(2):
        output(*words, "p99 <= 5s")
    assert "give yours to 'gossip-lab report'" in run(*words, "p99 <= 100ms").stderr


@pytest.mark.parametrize(("option", "name", "texts"), [
    ("topology", "net.edges", ["a b\nb c\nc d\n", "a b\nb c\nc d\na d\n"]),
    ("latency-map", "net.map", [f"a n0-n3\nb n4-n24\na a 1\nb b 1\na b {ms}\n" for ms in (5, 50)]),
])
def test_two_versions_of_an_input_file_get_a_column_and_a_caution(option, name, texts):
    lines = ""
    for text in texts:
        write(name, text)
        lines += output("sweep", f"--{option}", name, "--time-limit", "1", "--runs", "1")
    report = output("report", "-", input=lines)
    assert f"2 versions of {name}, which the column {option}-hash" in " ".join(report.split())
    assert len(set(re.findall(r"^[* ] ([0-9a-f]{8}) ", report, re.MULTILINE))) == 2


# Missing runs.


@pytest.mark.smoke
def test_the_part_of_a_dead_task_is_missed_and_the_advice_makes_it(shell):
    lines = lines_of(*SWEEP)
    for name, part in (("part-aa", lines[0::3]), ("part-ab", lines[1::3]), ("part-ac", [])):
        write(name, part)
    report = shell("gossip-lab report part-* --svg chart.svg").stdout
    assert report.startswith("PARTIAL      4 of 12 runs are missing")
    assert "\nno runs in   part-ac\n" in report
    assert report.splitlines()[-1] == report.splitlines()[0]
    assert "PARTIAL" in read("chart.svg")

    for _ in range(2):
        assert shell(advice(report)).returncode == 0
    assert read("part-missing.ndjson") == "".join(lines[2::3])
    assert shell("gossip-lab report part-*").stdout == summary(SWEEP)


def test_the_start_of_a_file_is_partial_in_a_pipe_and_as_a_table(shell):
    start = "".join(lines_of(*SWEEP)[:6])
    report = output("report", "-", input=start)
    assert report.startswith("PARTIAL      6 of 12 runs are missing")
    table = run("report", "-", "--format", "csv", input=start)
    assert table.stdout.count("\n") == 7 and table.stderr.startswith("PARTIAL      6 of 12")

    assert shell(advice(report), input=start).returncode == 0
    assert output("report", "-", "missing.ndjson", input=start) == summary(SWEEP)


def test_a_file_of_a_requeued_task_is_resumed():
    lines = lines_of(*SWEEP)
    write("twice.ndjson", [*lines[:5], *lines[:8], lines[10][:300]])
    assert output(*SWEEP, "--output", "twice.ndjson", "--list-jobs").count("\n") == 4
    command = shlex.split(advice(output("report", "twice.ndjson")))
    assert command[-2:] == ["--output", "twice.ndjson"]
    output(*command[1:])
    assert read("twice.ndjson") == "".join(lines[:5] + lines)


@pytest.mark.parametrize("first", [
    ["--topology", "grid,heap,tree4", "--runs", "2"], ["--topology", "tree4,grid", "--runs", "4"],
    ["--topology", "heap", "--seed", "43,45"],
])
@pytest.mark.parametrize("is_old", [False, True])
def test_a_sweep_that_continues_a_smaller_sweep_counts_its_runs(first, is_old):
    earlier = output("sweep", *first, *SHORT)
    write("a.ndjson", re.sub(r',"sweep":.*', "}", earlier) if is_old else earlier)
    output(*SWEEP, "--output", "a.ndjson")
    assert output("report", "a.ndjson") == summary(SWEEP)
    lines = read("a.ndjson").splitlines(keepends=True)
    assert output("report", "-", input="".join(lines[:-1])).startswith("PARTIAL      1 of 12 runs")


def test_another_sweep_does_not_hide_missing_runs():
    write("a", lines_of(*SWEEP)[0::3])
    write("b", output("sweep", "--topology", "grid,ring,star", "--runs", "4", *SHORT))
    assert output("report", "a", "b").startswith("PARTIAL      8 of 12 runs are missing")


def test_the_advice_ends_although_another_sweep_has_some_of_the_runs(shell):
    write("part-a", lines_of(*SWEEP)[0::3])
    write("part-missing.ndjson", output("sweep", "heap,tree4,star", "--runs", "4", *SHORT))
    assert shell(advice(shell("gossip-lab report part-*").stdout)).returncode == 0
    report = shell("gossip-lab report part-*").stdout
    assert "PARTIAL" not in report and report.endswith("2 lines repeat a run and are not counted\n")


def test_a_sweep_whose_graph_has_changed_gets_no_command_that_cannot_finish_it():
    words = ["sweep", "--topology", "net.edges", "--time-limit", "1", "--runs", "2"]
    write("net.edges", "a b\nb c\n")
    write("old", lines_of(*words)[0])
    write("net.edges", "a b\nb c\na c\n")
    write("new", output(*words))
    report = " ".join(output("report", "old", "new").split())
    assert "an input file or the program has changed" in report and "to finish" not in report


def test_a_file_is_reported_on_while_its_shard_is_running(start):
    process = start("sweep", *MANY_RUNS, "--shard", "1/2", "--output", "a.ndjson")
    wait_for_lines(3, process, "a.ndjson")
    assert "\nshards       1-2 of 2 are incomplete" in output("report", "a.ndjson")


def test_lines_that_name_no_sweep_are_reported_with_their_empty_and_torn_files():
    line = output("run", *SHORT, "--format", "ndjson")
    write("a", [line, line[:100]])
    write("b", [])
    assert output("report", "a", "b").splitlines()[:2] == [
        "no runs in   b", "caution      line 2 of a is not a whole run, and was skipped"]


# Jobs.


def test_a_job_succeeds_in_silence_although_its_run_is_invalid():
    listed = run("sweep", "heap", "--protocol", "flood,push-pull", "--loss", "50%", *SHORT,
                 "--runs", "1", "--goal", "p99 <= 1s", "--list-jobs")
    assert listed.stderr.count("the topology has no effect") == 1
    # A job needs no shell to take its quotes away.
    jobs = [job.split()[1:] for job in listed.stdout.splitlines()]
    assert [json.loads(output(*job))["valid?"] for job in jobs] == [False, True]
    assert run(*jobs[0][:-2]).returncode == 1


def test_the_guides_line_for_gnu_parallel_makes_the_whole_sweep(shell):
    line = re.search(r"^\$ (gossip-lab sweep .*\| parallel.*)$", GUIDE, re.MULTILINE)[1]
    assert shell(line).returncode == 0
    words = shlex.split(line[:line.index("--output")])[1:]
    assert output("report", "runs.ndjson") == summary(words)


# Shards.


def zeros(path, start, end):
    """Fills a part of a file with zeros, as the crash of a machine can."""
    text = read(path)
    write(path, [text[:start], "\0" * len(text[start:end]), text[end:]])


@pytest.mark.parametrize("start, end, lost", [(0, 10**6, 6), (0, 512, 1), (512, 10**6, 6)])
def test_a_shard_with_zeros_loses_only_its_own_runs(start, end, lost):
    for number in (1, 2):
        output(*SWEEP, "--shard", f"{number}/2", "--output", f"{number}.ndjson")
    zeros("1.ndjson", start, end)
    report = output("report", "1.ndjson", "2.ndjson")
    assert report.startswith(f"PARTIAL      {lost} of 12 runs") and "1 of 2 is incomplete" in report

    assert run(*SWEEP, "--shard", "1/2", "--output", "1.ndjson").returncode == 0
    assert run("report", "1.ndjson", "2.ndjson").stdout == summary(SWEEP)


@pytest.mark.parametrize("more, verdict", [([], "19 of 40"), (["--loss", "0"], "up to 39 of 40")])
def test_a_sweep_that_died_soon_counts_the_runs_that_it_took_over(more, verdict, shell):
    words = ["sweep", "--preset", "epidemic", "--output", "a.ndjson", "--node-count"]
    output(*words, "8,16")
    output(*words, "8,16,32,64", *more)
    whole = output("report", "a.ndjson")
    write("a.ndjson", read("a.ndjson").splitlines(keepends=True)[:21])

    report = output("report", "a.ndjson")
    assert report.startswith(f"PARTIAL      {verdict} runs")
    assert shell(advice(report)).returncode == 0
    assert shell("gossip-lab report *.ndjson").stdout.startswith(whole)


@pytest.mark.parametrize("options", [
    "--topology <(cat square)", "--topology=ring,<(cat square) --node-count 4",
    "--topology <(cat square) --link-latency 3", "--topology - < square",
    "--topology <(cat square) --topology-format edge-list",
    f"--latency-map <(cat {ROOT}/docs/examples/three-data-centres.map)"])
def test_the_command_to_finish_has_the_inputs_from_pipes(options, shell):
    write("square", ["a b 10\n", "b c 20\n", "c d 30\n", "d a 40\n"])
    line = f"gossip-lab sweep {options} --time-limit 1 --runs 2 --shard 1/4 --output p-1.ndjson"
    assert shell(line).returncode == 0
    ended = shell(advice(output("report", "p-1.ndjson")))
    assert ended.returncode == 0, ended.stderr
    assert "PARTIAL" not in output("report", "p-1.ndjson", "p-missing.ndjson")


def task(shell, number):
    """Runs one task of the guide's array job as Slurm does."""
    variables = f"SLURM_ARRAY_TASK_ID={number} SLURM_CPUS_PER_TASK=1"
    return shell(f"{variables} {shlex.quote(str(SCRIPT))} {shlex.join(SWEEP[1:])} --runs 15")


def test_the_array_job_with_dead_tasks_is_completed_in_either_way(shell):
    assert "#SBATCH --array=1-20\n" in read(SCRIPT) and "sweep.sbatch" in GUIDE
    for number in set(range(1, 21)) - {7, 8}:
        ended = task(shell, number)
        assert (ended.returncode, ended.stderr) == (0, "")
    write("shard-12.ndjson", read("shard-12.ndjson")[:-50])
    report = shell("gossip-lab report shard-*.ndjson").stdout
    assert report.startswith("PARTIAL")
    assert "shards       7-8,12 of 20 are incomplete" in report
    assert advice(report).endswith("--output shard-missing.ndjson --skip shard-*.ndjson")

    local = summary([*SWEEP, "--runs", "15"])
    assert shell(advice(report)).returncode == 0
    assert shell("gossip-lab report shard-*.ndjson").stdout == local
    shutil.move("shard-missing.ndjson", "elsewhere")
    for number in (7, 8, 12):
        assert task(shell, number).returncode == 0
    ended = shell("gossip-lab report shard-*.ndjson")
    assert (ended.stdout, ended.stderr) == (local, "")


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGKILL])
def test_a_shard_resumes_after_a_signal(start, number):
    words = ["sweep", *MANY_RUNS, *SHORT, "--shard", "3/500"]
    process = start(*words, "--output", "a.ndjson")
    wait_for_lines(3, process, "a.ndjson")
    process.send_signal(number)
    process.communicate(timeout=PATIENCE)
    assert "shard 3/500 is complete, with 400 runs" in output(*words, "--output", "a.ndjson")
    assert read("a.ndjson") == output(*words)
