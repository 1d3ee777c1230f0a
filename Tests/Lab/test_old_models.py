"""Typed commands run today's models. Old lines and files keep theirs, and say so."""

import json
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


def digests(lines):
    return [json.loads(line)["digest"] for line in lines]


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


@pytest.mark.parametrize("options", [
    "swim", "--dissemination memberlist", "--protocol hub", "--dissemination hub"])
def test_the_advice_on_a_missing_end_leads_to_todays_model(options):
    error = " ".join(lab(f"run {options} --do 'kill n3@2'").stderr.split())
    after, before = re.search(r"such as (\S+) after the commands(?: with (\S+))?", error).groups("")
    ended = lab(f"run {options} --do '{before} kill n3@2 {after}'")
    assert (ended.returncode, ended.stderr) == (0, "") and "old model" not in ended.stdout


def test_the_advice_on_a_duration_leads_to_todays_model():
    error = lab("run --protocol hub --do 'kill n0@2 for 1s end@9'").stderr
    commands = " ".join(re.search(r"write '(.*)' and '(.*)'", error).groups())
    ended = lab(f"run --protocol hub --do '{commands} end@9'")
    assert (ended.returncode, ended.stderr) == (0, "")


def test_a_printed_line_names_its_model_and_the_way_to_todays():
    line = f"run --preset memberlist-lan --node-count 5 {SPLIT_BRAIN}"
    old = lab(line)
    assert [row.split()[0] for row in old.stdout.splitlines()[:2]] == ["valid", "old"]
    assert fact("digest", lab(fact("repeat", old)[len("gossip-lab"):])) == fact("digest", old)

    word = re.search(r"version=\S+", old.stderr)[0]
    marked = lab(line.replace("'cut", f"'{word} cut"))
    today = lab(fact("for today's", old)[len("gossip-lab"):])
    assert today.returncode == 1 and fact("digest", today) == fact("digest", marked)


@pytest.mark.parametrize("version, is_old", [("0.10.0", True), (None, False)])
def test_only_an_old_file_implies_a_model(version, is_old):
    report = json.loads(lab(f"run {QUIET_HUB} --format json").stdout)
    report["scenario"]["fault"] = ["kill n0 at 12s for 1s"]
    report["version"] = version or report["version"]
    pathlib.Path("r.json").write_text(json.dumps(report))
    ended = lab("run r.json")
    assert (ended.returncode, "restarts as in 0.9.0" in ended.stdout) == (int(is_old), is_old)
    assert ("restarts as in 0.9.0" in lab("run r.json --format json").stderr) == is_old
    if is_old:
        assert lab(fact("for today's", ended)[len("gossip-lab"):]).returncode == 0


@pytest.mark.parametrize("name", ["end-memberlist", "end-hub", "end-epidemic", "end-share"])
def test_a_sweep_of_0_10_0_with_an_end_continues_as_it_began(name):
    path = STORED / f"0.10.0/sweep-{name}.ndjson"
    stored = path.read_text().splitlines(keepends=True)
    command = path.with_suffix(".txt").read_text().removeprefix("gossip-lab")
    assert "all as in the file" in run("replay", path).stdout
    shutil.copy(path, "whole.ndjson")
    # The second line is torn.
    pathlib.Path("torn.ndjson").write_text(stored[0] + stored[1][:len(stored[1]) // 2])

    for file in ("whole.ndjson", "torn.ndjson"):
        ended = lab(f"{command} --output {file}")
        assert ended.returncode == 0 and "earlier model" in ended.stderr, ended.stderr
        assert digests(pathlib.Path(file).read_text().splitlines()) == digests(stored)

    # Without a whole line, nothing keeps the sweep from today's models.
    pathlib.Path("begun.ndjson").write_text(stored[0][:-200])
    ended = lab(f"{command} --output begun.ndjson")
    assert (ended.returncode, ended.stderr) == (0, "")


def test_a_sweep_of_0_11_0_keeps_the_nodes_of_its_first_seed():
    path = STORED / "0.11.0/sweep-early-end.ndjson"
    stored = path.read_text().splitlines(keepends=True)
    command = path.with_suffix(".txt").read_text().removeprefix("gossip-lab").split("--output")[0]
    for name in ("own.ndjson", "first.ndjson"):
        pathlib.Path(name).write_text(stored[0])

    for files in ("--output own.ndjson", "--output rest.ndjson --skip first.ndjson"):
        assert "the commands of its first seed" in lab(f"{command} {files}").stderr
    for files in ("own.ndjson", "rest.ndjson first.ndjson"):
        assert lab(f"report {files}").stdout == run("report", path).stdout

    # A new shard would have today's commands.
    lines = lab(f"{command} --shard 1/2 --skip first.ndjson").stdout
    assert "incomplete: use this command" in run("report", "-", input=lines).stdout

    today = digests(lab(command).stdout.splitlines())
    assert today[:2] == digests(stored[:2]) and today[2:] != digests(stored[2:])


RESTARTS = "broadcast n1@0.1s kill n1@1s restart n1@1.5s kill n1@4s restart n1@4.5s"
DURABLE_PAIR = "default-node --node-count 2 --rate 0 --durable --time-limit 8 --recovery 3s"


@pytest.mark.parametrize("line, status, has_notice", [
    ("run --scenario session.json", 0, True),
    ("run --scenario session.json --runs 2", 0, True),
    (f"run {DURABLE_PAIR} --do 'version=0.11.0 {RESTARTS}'", 0, True),
    (f"run {DURABLE_PAIR} --do '{RESTARTS}'", 0, False),
    (f"sweep {DURABLE_PAIR} --do '{RESTARTS}' --runs 3 --output sweep.ndjson", 0, True),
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
    lab(f"sweep {DURABLE_PAIR} --do '{RESTARTS}' --runs 2 --output new.ndjson")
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
