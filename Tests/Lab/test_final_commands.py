"""Runs until convergence, whose faults come from `--do`."""

import json
import pathlib
import shutil

import pytest

from laboratory import run
from programs import ROOT

LINE = "line --node-count 6 --time-limit 30 --seed 2".split()
BROKEN_LINE = ["epidemic", *LINE, "--do", "kill n3@0s"]


def report(*options):
    return json.loads(run("run", *options, "--format", "json").stdout)


def message_count(results):
    return results["net"]["servers"]["send-count"]


@pytest.mark.parametrize("fault", ["kill n3", "pause n3", "cut n2|n3"])
def test_after_its_last_command_a_run_ends_as_with_a_scheduled_fault(fault):
    commanded = report("epidemic", *LINE, "--do", f"{fault}@0.01s")
    scheduled = report("epidemic", *LINE, "--fault", f"{fault} at 0.01s")
    assert commanded["propagation"]["ending"] == "unreachable"
    assert message_count(commanded) == message_count(scheduled)


@pytest.mark.parametrize("commands", ["kill n3@0s restart@9s", "cut n2|n3@0s heal@9s"])
def test_a_later_command_is_awaited(commands):
    assert report("epidemic", *LINE, "--do", commands)["propagation"]["ending"] == "converged"


@pytest.mark.parametrize("form", ["json", "ndjson"])
def test_the_stored_run_is_repeated_exactly(form):
    text = run("run", *BROKEN_LINE, "--format", form).stdout
    pathlib.Path("run.json").write_text(text)
    assert run("replay", "run.json").returncode == 0
    assert run("run", "--scenario", "run.json", "--format", form).stdout == text


def test_an_earlier_run_keeps_its_figures_if_it_has_its_end():
    shutil.copy(ROOT / "Tests/Lab/broken-line.ndjson", "run.json")
    assert run("replay", "run.json").returncode == 0
    assert message_count(report("--scenario", "run.json")) == 353

    notice = run("run", "--scenario", "run.json", "--runs", "2").stderr
    assert "the simulation was corrected after version 0.12.0" in notice
