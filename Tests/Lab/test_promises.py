"""What released versions wrote gives the same results in the program."""

import csv
import gzip
import json
import pathlib
import re
import shlex
import shutil
import subprocess

import pytest

from laboratory import output, refusal, run
from programs import DASHBOARD, NODE, PATIENCE
from stored import EARLIER_MODELS, STORED, upgraded

RELEASES = [STORED / f"0.{minor}.0" for minor in (6, 7, 8, 9, 10, 11, 12, 13, 14, 15)]
V6, V7, V8, V9, V10, V11, V12, V13, V14, V15 = RELEASES
EXPECTED = {release: json.loads((release / "expected.json").read_text()) for release in RELEASES}
# Its expected.json lacks these statuses, which are those of version 0.10.0.
EXPECTED[V10]["stores"] = {
    "store-hub": {"workload": "broadcast", "exit": 0, "exit of history.edn alone": 0}}
# These stores have other members, and tests of their own.
COUNTED_STORES = EXPECTED[V12].pop("stores")
ADVISED_STORES = {
    release / name: expected
    for release in (V13, V14, V15) for name, expected in EXPECTED[release].pop("stores").items()}
RUNS = {**EXPECTED[V7]["generators"], **EXPECTED[V8]["generators"], **EXPECTED[V8]["latencies"]}
SERIES = [
    V9 / "report-runs.json", V11 / "report-series.json",
    V11 / "report-series-early-end.json", V12 / "report-series.json", V13 / "report-series.json",
    V14 / "report-series.json"]
OLD_SWEEP = [
    "sweep", "--preset", "memberlist-lan", "--node-count", "10,20",
    "--batch-interval", "100ms,200ms", "--time-limit", "3", "--runs", "2"]

# These floods keep the limits of 3d, and lose values in the run with partitions that it requires.
FLOODS_IN_3D = ["run heap --challenge 3d --seed 5", "run tree10 --challenge 3d --seed 6"]

# These lines selected a model that has been removed, so they have today's figures.
OLD_MODEL_LINES = re.compile(
    r" --legacy-|version=0\.[679]\.0|memberlist-lan --node-count 12 --seed 7 --do")


def report(*words, **settings):
    return json.loads(run("run", *words, "--format", "json", **settings).stdout)


def without(members, *names):
    return {name: value for name, value in members.items() if name not in names}


def as_released(value, stored):
    """Returns a report without the members that are newer than the stored report."""
    if not isinstance(value, dict) or not isinstance(stored, dict):
        return value
    # A report has no flags of removed models. One that was off has not changed the run.
    value = value | {name: False for name in stored if name.startswith("legacy-")}
    return {name: as_released(value[name], stored[name]) for name in stored if name in value}


def assert_keeps_figures(line, again, expected):
    """Checks the report on a stored command line. That of a removed model keeps its scenario."""
    if OLD_MODEL_LINES.search(line):
        options = expected.get("scenario", {})
        expected = {"scenario": without(options, *(name for name in options if "legacy-" in name))}
    assert as_released(again, expected) == expected


def for_each(part):
    """Runs a test with the path and the expected value of each file in a part of expected.json."""
    return pytest.mark.parametrize("path, expected", [
        pytest.param(release / name, value, id=f"{release.name}/{name}")
        for release, parts in EXPECTED.items() for name, value in parts.get(part, {}).items()])


def assert_keeps_cells(stored, text):
    """Checks that a table begins with the columns of a stored table, and has the same cells."""
    rows = [csv.DictReader(table.splitlines()) for table in (stored.read_text(), text)]
    for old, new in zip(*rows, strict=True):
        changed = ["version", "engine"]
        if stored.parent == V7 and old.get("puzzle") == "challenge-3e":
            # It is now graded with ten seeds.
            changed += ["score", "best"]
        old = {name: cell for name, cell in old.items() if not name.startswith("legacy-")}
        cells = [list(without(row, *changed).items()) for row in (old, new)]
        assert list(new)[:len(old)] == list(old) and cells[1][:len(cells[0])] == cells[0]


def as_utf_8(path):
    """Returns a user's file, after the changelog's step if it is in Windows-1252."""
    if path not in (V6 / "clouds.csv", V7 / "towns.csv"):
        return path
    refusal("topology", path, says=["not UTF-8"])
    converted = pathlib.Path(path.name).absolute()
    converted.write_bytes(path.read_bytes().decode("cp1252").encode())
    return converted


def lines_of(path):
    return [json.loads(line) for line in pathlib.Path(path).read_text().splitlines()]


def assert_keeps_lines(stored, lines):
    """Checks that the lines of a sweep have the members and values of the stored lines."""
    for old, new in zip(stored, lines, strict=True):
        expected = without(old, "version", "engine")
        if "sweep" in old:
            # The arguments have had their upgrade steps. The ID is a hash of the scenarios' keys.
            has_lost_keys = any(name.startswith("legacy-") for name in old["scenario"])
            expected["sweep"] = without(old["sweep"], "arguments", *["id"] * has_lost_keys)
        assert as_released(new, expected) == expected


def commands_in(path):
    """Returns the arguments of each command in a file."""
    return [upgraded(line)[1:] for line in path.read_text().splitlines()]


@pytest.mark.parametrize("name", sorted(
    f"{release.name}/{path.name}" for release in EXPECTED
    for pattern in (
        "report-*.json", "session*.json", "sweep.ndjson", "sweep-p*json", "trace*json", "runs*json")
    for path in release.glob(pattern)
    if path not in SERIES and f"{release.name}/{path.name}" not in EARLIER_MODELS))
def test_a_stored_run_is_the_same_again(name):
    code = [f"--protocol={file}.py" for file in ("protocol", "mean") if file in name]
    text = output("replay", STORED / name, *code, cwd=(STORED / name).parent if code else None)
    assert "as in the file" in text and "not compared" not in text


@pytest.mark.parametrize("name", EXPECTED[V15]["runs"])
def test_a_reopened_run_keeps_its_members(name):
    stored = without(json.loads((V15 / name).read_text()), "version")
    assert as_released(report("--scenario", V15 / name), stored) == stored


@pytest.mark.parametrize("name, digest", EXPECTED[V15]["traces"].items())
def test_a_trace_has_its_digest(name, digest):
    assert digest in output("replay", V15 / name)


@pytest.mark.parametrize("path", SERIES, ids=str)
def test_a_report_on_many_seeds_is_the_same_again(path):
    stored = json.loads(path.read_text())
    count = str(stored["seeds"]["count"])
    again = as_released(report("--scenario", path, "--runs", count), stored)
    assert without(again, "version", "engine") == without(stored, "version", "engine")


@pytest.mark.parametrize("release, line", [
    (release, line) for release in (V12, V13, V14) for line in EXPECTED[release]["series"]])
def test_each_seed_of_a_reopened_report_chooses_the_same_nodes(release, line):
    assert report(*line.split()[1:], cwd=release)["digests"] == EXPECTED[release]["series"][line]


@for_each("do")
def test_a_command_of_the_dashboard_gives_its_figures(path, expected):
    program, *words = upgraded(path.read_text())
    again = report(*(words[1:] if program == "gossip-lab" else words), cwd=path.parent)
    assert_keeps_figures(path.read_text(), again, expected)


@for_each("maps")
def test_a_latency_map_has_its_latencies(path, expected):
    node_count = str(EXPECTED[path.parent].get("map-nodes", 6))
    again = report("--latency-map", as_utf_8(path), "--node-count", node_count, "--time-limit", "1")
    assert again["scenario"]["latency-map-text"] == expected


@for_each("graphs")
def test_a_graph_has_its_figures(path, expected):
    ended = run("topology", path.name, "--format", "json", cwd=as_utf_8(path).parent)
    assert as_released(json.loads(ended.stdout), expected) == expected


@pytest.mark.parametrize("options", RUNS)
def test_a_seed_or_a_file_gives_the_same_graph(options):
    expected = RUNS[options]
    assert as_released(report(*options.split(), cwd=V8), expected) == expected


@for_each("stores")
def test_a_store_has_its_verdict(path, expected):
    verdict = json.loads((path / "results.json").read_text())["valid?"]
    assert run("report", path).stdout.startswith("VALID") == (verdict is True)
    assert run("judge", path).returncode == expected["exit"]
    shutil.copy(path / "history.edn", ".")
    alone = run("judge", "-w", expected["workload"], "history.edn")
    assert alone.returncode == expected["exit of history.edn alone"]


@pytest.mark.parametrize("name, expected", COUNTED_STORES.items())
def test_a_store_has_its_traffic_and_its_mistakes(name, expected):
    assert run("judge", V12 / name).returncode == expected["exit"]
    text = " ".join(run("report", V12 / name).stdout.split())
    assert text.startswith("VALID") == (expected["exit"] == 0)
    assert ("useful" in text) == ("useful" in expected["traffic"]["counts"])
    assert ("sent it only when it was read" in text) == ("no-timer" in expected["mistakes"])


@pytest.mark.parametrize("path, expected", ADVISED_STORES.items(), ids=str)
def test_a_store_has_its_verdict_and_its_recommendation(path, expected):
    name = path.name
    shutil.copytree(path, name)
    for packed in pathlib.Path(name).glob("*.gz"):
        packed.with_suffix("").write_bytes(gzip.decompress(packed.read_bytes()))
        packed.unlink()

    assert run("judge", name).returncode == expected["exit"]
    text = " ".join(run("report", name).stdout.split())
    assert text.startswith("VALID") == (expected["exit"] == 0)
    advice = expected.get("traffic", {}).get("advice", [])
    assert all(words in text for words in expected["report"] + advice)


@pytest.mark.parametrize(
    "path", [V8 / "handout", *(release / "lesson" for release in (V7, V8, V12, V13, V14))], ids=str)
def test_a_lesson_has_its_chapters_answers_and_scores(path):
    assert output("lesson", f"{path}.md") == pathlib.Path(f"{path}-check.txt").read_text()


@for_each("tables")
def test_a_table_keeps_its_cells(path, expected):
    assert_keeps_cells(path, run(*upgraded(expected), cwd=path.parent).stdout)


@pytest.mark.parametrize(
    "path", sorted(path for release in RELEASES[2:] for path in release.glob("trace-*")), ids=str)
def test_a_trace_is_explained_without_other_files(path):
    assert "value 0" in run("explain", "0", "--trace", path).stdout


@pytest.mark.parametrize("release, line", [
    (release, line) for release in RELEASES[3:] for line in EXPECTED[release]["lines"]])
def test_a_command_line_gives_its_figures(release, line):
    expected = EXPECTED[release]["lines"][line]
    assert_keeps_figures(line, report(*upgraded(line)[1:], cwd=release), expected)


@pytest.mark.parametrize("line, verdict", EXPECTED[V9]["verdicts"].items())
def test_a_run_keeps_its_verdict(line, verdict):
    if line in FLOODS_IN_3D:
        verdict = "challenge 3d not passed in the run with partitions"
    assert verdict in " ".join(run(*line.split(), cwd=V9).stdout.lower().split())


@pytest.mark.parametrize("release, line", [
    (release, line) for release in (V10, V11) for line in EXPECTED[release]["verdicts"]])
def test_a_run_keeps_its_verdict_in_json(release, line):
    expected = EXPECTED[release]["verdicts"][line]
    if line in FLOODS_IN_3D:
        expected = expected | {"verdict": "not passed", "passed-count": 0}
    again = json.loads(run(*line.split(), "--format", "json", cwd=release).stdout)
    assert as_released(again["challenge"], expected) == expected


@for_each("curves")
def test_a_trace_ends_with_its_recorded_curves(path, expected):
    stored = lines_of(path)[-1]["recorded"]
    last = run(*shlex.split(expected), cwd=path.parent).stdout.splitlines()[-1]
    assert as_released(json.loads(last)["recorded"], stored) == stored


@for_each("exports")
def test_the_dashboard_exports_the_same_tables(start_in_terminal, path, expected):
    code = []
    if "protocol" in path.name:
        shutil.copy(path.with_name("protocol.py"), ".")
        code = ["--protocol", "protocol.py"]
    session = start_in_terminal(DASHBOARD, "--scenario", str(path), *code)
    session.wait_for("space resume")
    session.press("e")
    session.wait_for("gossip-1")
    for name in expected:
        exported = pathlib.Path(name.replace(path.stem, "gossip-1")).read_text()
        if f"{path.parent.name}/{path.name}" in EARLIER_MODELS:
            assert len(exported.splitlines()) > 1
        else:
            assert_keeps_cells(path.with_name(name), exported)


@for_each("screens")
def test_a_reopened_session_shows_its_comparison(path, expected):
    code = ["--protocol", "protocol.py"] if "protocol" in path.name else []
    screen = subprocess.run(
        [DASHBOARD, "--scenario", path.name, *code, "--print", "120x40"],
        cwd=path.parent, capture_output=True, text=True, timeout=PATIENCE, check=True).stdout
    figures = [word.replace(",", "") for word in expected]
    assert [figure for figure in figures if figure not in screen.replace(",", "")] == []


@pytest.mark.parametrize("options, words", EXPECTED[V14]["node"].items())
def test_the_node_takes_its_options(options, words):
    init = {"type": "init", "msg_id": 1, "node_id": "n0", "node_ids": ["n0", "n1"]}
    log = subprocess.run(
        [NODE, *options.split()], input=json.dumps({"src": "c0", "dest": "n0", "body": init}),
        capture_output=True, text=True, timeout=PATIENCE, check=True).stderr
    assert [word for word in words if word not in log] == []


def test_a_configuration_finds_its_latency_map():
    screen = subprocess.run(
        [DASHBOARD, "--config", "config.toml", "--print", "120x40"],
        cwd=V14, capture_output=True, text=True, timeout=PATIENCE, check=True).stdout
    assert EXPECTED[V14]["config"] in screen


@pytest.mark.parametrize("release", [V9, V11, V12, V14, V15], ids=str)
def test_a_race_keeps_its_members(release):
    stored = json.loads((release / "race.json").read_text())
    text = run(*upgraded(EXPECTED[release]["race"]), "--format", "json").stdout
    text = re.sub(r'"version": ?"[^"]*"', f'"version": "{release.name}"', text)
    assert as_released(json.loads(text), stored) == stored


@for_each("grades")
def test_solutions_have_their_grades(path, expected):
    text = output("lesson", expected["lesson"], "--grade", path, "--format", "csv", cwd=path.parent)
    assert_keeps_cells(path.parent / expected["grades"], text)


@pytest.mark.parametrize("release", RELEASES[1:], ids=str)
def test_a_sweep_is_continued_and_its_columns_keep_their_places(release):
    shutil.copy(V7 / "towns.txt", ".")
    shutil.copy(V14 / "gaps.csv", ".")
    (words,) = commands_in(release / "sweep.txt")
    stored = lines_of(release / "sweep.ndjson")
    first = (release / "sweep.ndjson").read_text().splitlines(keepends=True)[0]
    pathlib.Path("sweep.ndjson").write_text(first)
    for count in (1, len(stored)):
        assert f"{count} of {len(stored)} runs were in" in run(*words).stdout
    assert_keeps_lines(stored, lines_of("sweep.ndjson"))
    assert "runs are missing" not in run("report", "sweep.ndjson").stdout
    # The tables of later versions are from other sweeps, and are among their "tables".
    if release not in (V10, V11, V12, V13, V14, V15):
        output(*(word.replace("sweep.ndjson", "sweep.csv") for word in words))
        assert_keeps_cells(release / "sweep.csv", pathlib.Path("sweep.csv").read_text())


@pytest.mark.parametrize("release", [V11, V14], ids=str)
def test_a_sweep_that_had_other_defaults_prints_the_command_that_continues_it(release):
    shutil.copy(V14 / "gaps.csv", ".")
    first = (release / "sweep.ndjson").read_text().splitlines(keepends=True)[0]
    pathlib.Path("sweep.ndjson").write_text(first)
    error = refusal(*shlex.split((release / "sweep.txt").read_text())[1:], says=[release.name])

    assert run(*shlex.split(error.rpartition("gossip-lab")[2])).returncode == 0
    assert_keeps_lines(lines_of(release / "sweep.ndjson"), lines_of("sweep.ndjson"))


@pytest.mark.parametrize("words", commands_in(V11 / "shards.txt"))
def test_a_shard_is_continued_with_the_same_runs(words):
    stored = V11 / words[words.index("--output") + 1]
    pathlib.Path(stored.name).write_text(stored.read_text().splitlines(keepends=True)[0])
    run(*words)
    assert_keeps_lines(lines_of(stored), lines_of(stored.name))


@pytest.mark.parametrize("release", [V11, V12, V13, V14], ids=str)
def test_listed_jobs_print_the_lines_of_their_sweep(release):
    jobs = commands_in(release / "jobs.txt")
    lines = [json.loads(run(*words, cwd=release).stdout) for words in jobs]
    assert_keeps_lines(lines_of(release / "sweep.ndjson"), lines)


@pytest.mark.parametrize("release, line", [
    (release, line) for release in (V11, V12) for line in EXPECTED[release]["missing"]])
def test_a_report_counts_the_missing_runs(release, line):
    counts = EXPECTED[release]["missing"][line]
    ended = run(*line.split(), cwd=release)
    said = ended.stdout + ended.stderr
    assert f"{counts['missing']} of {counts['runs']} runs are missing" in said


def test_the_printed_command_makes_the_runs_that_a_torn_shard_lost():
    (words,) = commands_in(V11 / "finish.txt")
    for name in words[words.index("--skip") + 1:]:
        shutil.copy(V11 / name, ".")
    run(*words)
    lost = lines_of(V11 / "shard-2.ndjson")[1:]
    # The command makes runs of the same sweep, but is not one of its shards.
    for line in lost:
        del line["sweep"]["shard"]
    assert_keeps_lines(lost, lines_of("missing.ndjson"))


def test_the_printed_command_finishes_a_sweep_whose_graph_came_from_a_pipe():
    shutil.copy(V12 / "shard-piped.ndjson", ".")
    (words,) = commands_in(V12 / "finish.txt")
    run(*words)
    assert_keeps_cells(V12 / "shards.csv", run(*EXPECTED[V12]["finished"].split()).stdout)


def test_advice_keeps_its_members():
    stored = json.loads((V6 / "advice.json").read_text())
    again = json.loads(output(
        "advise", "--node-count", "12", "--latency", "20", "--seed", "7", "--runs", "3",
        "--goal", "p99 <= 400ms", "--format", "json"))
    assert stored.keys() <= again.keys() and stored["rows"][0].keys() <= again["rows"][0].keys()
    assert stored["scenario"].items() <= again["scenario"].items()


@pytest.mark.parametrize("options, commands, without_probes", [
    (["--preset", "memberlist-lan"], "kill n3@2 end@15", ["--no-probes"]),
    ([], "dissemination memberlist@1 kill n3@2 end@15", []),
])
def test_memberlist_has_no_probes_in_a_command_of_engine_2(options, commands, without_probes):
    old = report(*options, "--do", f"engine=2 {commands}")
    same = report(
        *options, *without_probes, "--do",
        "version=0.15.0 " + commands.replace("memberlist", "memberlist no-probes"))
    assert old["digest"] == same["digest"]
    assert old["digest"] != report(*options, "--do", f"engine=3 {commands}")["digest"]


def test_probes_that_are_asked_for_overrule_engine_2():
    options = ["--preset", "memberlist-lan", "--probes", "--do"]
    old, new = (report(*options, f"engine={engine} kill n3@2 end@5") for engine in (2, 3))
    assert old["digest"] == new["digest"]



@pytest.mark.parametrize("cut", [0, 700])
def test_a_sweep_from_before_probes_is_continued_without_them(cut):
    old = (STORED / "0.5.0/sweep-unfinished.ndjson").read_text()
    pathlib.Path("old.ndjson").write_text(old)
    refusal(*OLD_SWEEP, "--output", "old.ndjson", says=["line 1", "--no-probes", "version 0.5.0"])

    words = [*OLD_SWEEP, "--no-probes", "--output"]
    assert len(run(*words, "old.ndjson", "--list-jobs").stdout.splitlines()) == 3
    pathlib.Path("old.ndjson").write_text(old[:len(old) - cut])
    output(*words, "new.ndjson")
    for _ in range(2):
        assert run(*words, "old.ndjson").returncode == 0
        assert [line["digest"] for line in lines_of("old.ndjson")] == [
            line["digest"] for line in lines_of("new.ndjson")]
