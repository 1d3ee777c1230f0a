"""Stored runs that use the models of earlier versions keep their scenario and their commands."""

import csv
import json
import shlex
import shutil

import pytest

from laboratory import run
from programs import ROOT

RELEASE = ROOT / "Tests/PromisesTests/Stored/0.15.0"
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
    program, *words = shlex.split((RELEASE / name).read_text())
    assert_keeps_scenario_and_commands(words[1:] if program == "gossip-lab" else words, expected)


@pytest.mark.parametrize("name, expected", EXPECTED["sweeps"].items())
def test_a_sweep_keeps_each_run(name, expected):
    table = run("report", RELEASE / name, "--format", "csv").stdout.splitlines()
    for row, options in zip(csv.DictReader(table), expected["runs"], strict=True):
        assert without_models(options).items() <= row.items()


def test_a_sweep_is_continued():
    shutil.copy(RELEASE / "sweep-earlier.ndjson", ".")
    _, *words = shlex.split((RELEASE / "sweep-earlier.txt").read_text())
    assert "4 of 4 runs were in" in run(*words).stdout
