"""Typed commands run today's models. An old line or file says that it may differ."""

import pathlib
import re
import shlex
import shutil

import pytest

from laboratory import run
from programs import ROOT

STORED = ROOT / "Tests/PromisesTests/Stored"
SPLIT_BRAIN = "--rate 1 --time-limit 70 --do 'cut n4|*@1 heal@61 end@200'"
QUIET_HUB = "frontier-3d --value-interval 10s --time-limit 19"


def lab(line):
    return run(*shlex.split(line))


def fact(name, ended):
    return re.search(rf"^{name} +(.*)$", ended.stdout, re.M)[1]


@pytest.mark.parametrize("line, verdict", [
    (f"memberlist-lan --node-count 5 {SPLIT_BRAIN}", "INVALID"),
    ("epidemic --do 'kill n3@0 end@60'", "valid"),
    (f"{QUIET_HUB} --do 'kill n0@12 restart n0@13 end@60'", "valid"),
    ("hub --rate 0 --do 'origin=n3 kill n0@3 restart n0@4 end@60'", "PARTIAL"),
    ("--rate 0 --protocol hub --do 'engine=4 kill n0@3 restart n0@4 end@60'", "PARTIAL")])
def test_a_typed_end_selects_no_old_model(line, verdict):
    ended = lab(f"run {line}")
    assert ended.stdout.startswith(verdict) and ended.stderr == ""
    assert "old model" not in ended.stdout
    assert ("\nmissing " in ended.stdout) == (verdict == "INVALID")


@pytest.mark.parametrize("line, invalid_counts", [
    (f"--preset memberlist-lan --node-count 5,9 --runs 2 {SPLIT_BRAIN}", ["3"]),
    ("--preset frontier-3d --node-count 5,7 --value-interval 10s --time-limit 4 --runs 3 "
     "--do 'kill n0@2 restart n0@3 end@14'", [])])
def test_a_new_sweep_has_no_old_model(line, invalid_counts):
    text = lab(f"sweep {line} --format text").stdout
    assert re.findall(r"^invalid +(\d+)", text, re.M) == invalid_counts
    assert text.startswith("common") and "old model" not in text and "PARTIAL" not in text


def test_the_advice_on_a_duration_leads_to_todays_model():
    error = lab("run --protocol hub --do 'kill n0@2 for 1s end@9'").stderr
    commands = " ".join(re.search(r"write '(.*)' and '(.*)'", error).groups())
    ended = lab(f"run --protocol hub --do '{commands} end@9'")
    assert (ended.returncode, ended.stderr) == (0, "")


def test_times_with_and_without_units_give_the_same_run():
    for commands in ("kill n3@2 end@12", "kill n3@2s end@12s"):
        ended = lab(f"run --preset memberlist-lan --do '{commands}'")
        assert fact("counts", ended).startswith("4937 messages") and ended.stderr == ""


def test_a_crash_in_do_is_the_crash_of_a_fault():
    for crash in ("--do 'kill n3@2s restart n3@5s'", "--fault 'kill n3 at 2s for 3s'"):
        assert lab(f"run --time-limit 20 {crash}").stdout.startswith("INVALID")


def test_a_sweep_of_0_11_0_with_the_nodes_of_its_first_seed_is_not_continued():
    path = STORED / "0.11.0/sweep-early-end.ndjson"
    pathlib.Path(path.name).write_text(path.read_text().splitlines(keepends=True)[0])

    ended = lab(path.with_suffix(".txt").read_text().removeprefix("gossip-lab"))
    assert ended.returncode == 2 and "earlier model" in ended.stderr
    assert "name another file" in ended.stderr
    assert "to run anew" in lab(f"report {path.name}").stdout


def test_a_percentage_in_a_setting_leaves_a_sweep_resumable():
    lines = lab("sweep --node-count 4 --time-limit 1 --runs 2 --do 'loss 10%@0.5s'").stdout
    pathlib.Path("runs.ndjson").write_text(lines.splitlines(keepends=True)[0])
    assert fact("to finish", lab("report runs.ndjson")).endswith("--output runs.ndjson")


RESTARTS = "broadcast n1@0.1s kill n1@1s restart n1@1.5s kill n1@4s restart n1@4.5s"
DURABLE_PAIR = "default-node --node-count 2 --rate 0 --durable --time-limit 8 --recovery 3s"


@pytest.mark.parametrize("line, status, has_notice", [
    ("run --scenario session.json", 0, True),
    ("run --scenario session.json --runs 2", 0, True),
    (f"run {DURABLE_PAIR} --do 'version=0.11.0 {RESTARTS}'", 0, True),
    (f"run {DURABLE_PAIR} --do '{RESTARTS}'", 0, False),
    (f"sweep {DURABLE_PAIR} --no-hand-off --do '{RESTARTS}' --runs 3 --output sweep.ndjson",
     0, True),
    ("run --scenario trace.ndjson", 0, True),
    ("explain trace.ndjson", 0, True),
    ("explain --trace trace.ndjson", 0, True),
    ("report sweep.ndjson", 0, False),
    ("replay session.json", 2, True),
    ("replay trace.ndjson", 2, True)])
def test_a_run_of_a_corrected_protocol_opens(line, status, has_notice):
    shutil.copytree(STORED / "0.11.0/corrected", ".", dirs_exist_ok=True)
    ended = lab(line)
    assert ended.returncode == status, ended.stderr
    assert ("corrected after version 0.11.0, so details may differ" in ended.stderr) == has_notice


def test_a_repeated_sweep_is_not_taken_for_an_edited_one():
    lab(f"sweep {DURABLE_PAIR} --no-hand-off --do '{RESTARTS}' --runs 2 --output new.ndjson")
    error = run("report", "new.ndjson", STORED / "0.11.0/corrected/sweep.ndjson").stderr
    assert "corrected after version 0.11.0" in error and "edited" not in error


@pytest.mark.parametrize("design", ["default-node", "acked-flood"])
def test_a_line_of_an_earlier_version_has_no_digest_and_so_gets_the_notice(design):
    ended = lab(f"run {design} --latency 550 --rate 0 --do 'version=0.12.0 broadcast n1@1 end@15'")
    assert ended.returncode == 0, ended.stderr
    assert "may have been corrected after version 0.12.0, so details may differ" in ended.stderr


@pytest.mark.parametrize("differs", [False, True])
def test_an_old_trace_keeps_its_retries_whether_or_not_it_can_be_repeated(differs):
    *events, end = (STORED / "0.9.0/trace-acked.ndjson").read_text().splitlines(keepends=True)
    if differs:
        events.append('{"event":"unknown"}\n')
    pathlib.Path("trace.ndjson").write_text("".join(events) + end)
    assert "retries brought it to n1" in lab("explain --trace trace.ndjson").stdout
