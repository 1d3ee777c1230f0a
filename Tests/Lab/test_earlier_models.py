"""Stored runs that used a removed model keep their scenario and commands, with today's figures."""

import csv
import json
import pathlib
import shlex
import shutil

import pytest

from laboratory import output, refusal, run
from stored import EARLIER_MODELS, STORED, upgraded

RELEASE = STORED / "0.15.0"
SWEEPS = [name for name in EARLIER_MODELS if "sweep" in name]
EXPECTED = json.loads((RELEASE / "expected.json").read_text())["earlier-models"]


def without_models(scenario):
    """Returns a scenario without the options that select an earlier model."""
    return {
        name: value for name, value in scenario.items()
        if not name.startswith("legacy-") and name != "probes"}


def assert_keeps_scenario_and_commands(words, expected):
    report = json.loads(run("run", *words, "--format", "json", cwd=RELEASE).stdout)
    assert without_models(expected["scenario"]).items() <= report["scenario"].items()
    commands = [[command["us"], command["do"]] for command in report.get("commands", [])]
    assert commands == expected["commands"]


@pytest.mark.parametrize("name, expected", EXPECTED["files"].items())
def test_a_file_opens(name, expected):
    code = ["--protocol", expected["protocol"]] if "protocol" in expected else []
    assert_keeps_scenario_and_commands(["--scenario", name, *code], expected)


@pytest.mark.parametrize("name, expected", EXPECTED["do"].items())
def test_a_line_runs(name, expected):
    program, *words = upgraded((RELEASE / name).read_text())
    assert_keeps_scenario_and_commands(words[1:] if program == "gossip-lab" else words, expected)


@pytest.mark.parametrize("name, expected", EXPECTED["sweeps"].items())
def test_a_sweep_keeps_each_run(name, expected):
    table = run("report", RELEASE / name, "--format", "csv").stdout.splitlines()
    for row, options in zip(csv.DictReader(table), expected["runs"], strict=True):
        assert without_models(options).items() <= row.items()


@pytest.mark.parametrize("name", [name for name in EARLIER_MODELS if name not in SWEEPS])
def test_a_run_has_a_notice_unless_it_is_the_same_today(name):
    path = STORED / name
    lines = path.read_text().splitlines() if "trace" in name else [path.read_text()]
    stored = json.loads(lines[0]) | json.loads(lines[-1])
    code = ["--protocol", "protocol.py"] if "protocol" in stored["scenario"] else []
    ended = run("run", "--scenario", path, *code, "--format", "json", cwd=path.parent)

    today = json.loads(ended.stdout)
    digest = stored.get("digest") or stored["digests"][0]
    assert without_models(stored["scenario"]).items() <= today["scenario"].items()
    assert [each["us"] for each in today.get("commands", [])] == [
        each["us"] for each in stored.get("commands", [])]
    assert (name.partition("/")[0] in ended.stderr) == (today["digest"] != digest)


@pytest.mark.parametrize("name", SWEEPS)
def test_a_report_has_every_run_of_a_sweep_and_a_notice(name):
    ended = run("report", STORED / name, "--format", "csv")
    assert len(ended.stdout.splitlines()) == 1 + len((STORED / name).read_text().splitlines())
    assert ended.returncode == 0 and "used an earlier model" in ended.stderr


def test_a_report_does_not_average_two_models():
    rows = run("report", RELEASE / "sweep-earlier-both.ndjson").stdout.splitlines()
    assert [row.split()[-5:-3] for row in rows[6:8]] == [["earlier", "2.90"], ["current", "3.76"]]


def test_a_sweep_is_not_continued_but_run_anew():
    first, *_ = (RELEASE / "sweep-earlier.ndjson").read_text().splitlines(keepends=True)
    pathlib.Path("sweep-earlier.ndjson").write_text(first)
    _, *words = upgraded((RELEASE / "sweep-earlier.txt").read_text())
    refusal(*words, says=["earlier model", "name another file", "gossip-lab report"])

    rows = run("report", "sweep-earlier.ndjson").stdout.splitlines()
    (command,) = (row.partition("gossip-lab")[2] for row in rows if row.startswith("to run anew"))
    assert len(output(*shlex.split(command)).splitlines()) == 4


def test_skipped_runs_of_a_removed_model_are_made_again():
    shutil.copy(RELEASE / "sweep-earlier.ndjson", "old.ndjson")
    _, *words = upgraded((RELEASE / "sweep-earlier.txt").read_text())
    output(*words, "--skip", "old.ndjson")
    assert len(pathlib.Path("sweep-earlier.ndjson").read_text().splitlines()) == 4


def test_a_typed_option_of_a_removed_model_is_refused():
    refusal("run", "hub", "--legacy-restarts", says=["only today's models: leave it out"])
