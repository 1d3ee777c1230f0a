"""A run of another version opens, whichever correction has changed it, and says if it differs."""

import json
import pathlib
import re
import shlex
import shutil
import subprocess

import pytest

from laboratory import output, refusal, run
from programs import DASHBOARD, LABORATORY, PATIENCE, ROOT

STORED = ROOT / "Tests/PromisesTests/Stored"
SMALL = ["--node-count", "5", "--rate", "10", "--time-limit", "2"]
SWEEP = (
    "sweep --node-count 4 --rate 2 --time-limit 2 --value-size 20000 --bandwidth 1Mbit "
    "--recovery 2s --topology grid,line --fault 'duplicate 1.0 *|* at 0s for 2s'")
# The commands that open a file, which comes last.
OPENERS = [
    [DASHBOARD, "--print", "80x24", "--scenario"],
    [LABORATORY, "run", "--scenario"],
    [LABORATORY, "run", "--runs", "2", "--scenario"],
    [LABORATORY, "trace", "--scenario"],
    [LABORATORY, "explain", "--scenario"]]
WRITERS = {
    "report": ["run", *SMALL, "--format", "json"],
    "series": ["run", *SMALL, "--runs", "2", "--format", "json"],
    "session": ["run", *SMALL, "--do", "cut n0|n1@1s", "--format", "json"],
    "trace": ["trace", *SMALL]}
for_each_opener = pytest.mark.parametrize(
    "opener", OPENERS, ids=lambda words: " ".join([pathlib.Path(words[0]).name, *words[1:]]))


def notices(command, **settings):
    """Returns the notices of a command, which must succeed."""
    ended = subprocess.run(command, capture_output=True, text=True, timeout=PATIENCE, **settings)
    assert ended.returncode == 0, ended.stderr
    return [line for line in ended.stderr.splitlines() if "details may differ" in line]


def store(kind, version=None, differs=False):
    """Writes a file as if `version` had stored it, and perhaps with another result."""
    text = output(*WRITERS[kind])
    if version:
        text = re.sub(r'("version": ?")[^"]*', rf"\g<1>{version}", text)
    if differs:
        text = re.sub(r'"[0-9a-f]{16}"', '"0123456789abcdef"', text)
    pathlib.Path("stored").write_text(text)
    return "stored"


@for_each_opener
@pytest.mark.parametrize("name", ["report.json", "session.json", "trace.ndjson"])
def test_a_run_that_was_corrected_opens_with_one_notice(opener, name):
    (notice,) = notices([*opener, STORED / "0.13.0/corrected" / name])
    assert "was corrected after version 0.13.0" in notice


@for_each_opener
@pytest.mark.parametrize("kind", WRITERS)
def test_the_digest_alone_decides_on_the_notice(opener, kind):
    assert notices([*opener, store(kind, "0.14.0")]) == []
    (notice,) = notices([*opener, store(kind, "0.14.0", differs=True)])
    assert "was corrected after version 0.14.0" in notice and "edited" in notice


@pytest.mark.parametrize("opener", OPENERS[:2], ids=["dashboard", "run"])
def test_a_session_of_this_version_must_fit_its_digest(opener):
    path = store("session", differs=True)
    ended = subprocess.run([*opener, path], capture_output=True, text=True, timeout=PATIENCE)
    assert ended.returncode == 2 and "was edited" in ended.stderr


def test_a_session_of_a_later_version_opens_too():
    (notice,) = notices([*OPENERS[1], store("session", "99.0.0", differs=True)])
    assert "between this version and 99.0.0" in notice


def test_each_run_of_a_series_is_compared():
    series = json.loads(pathlib.Path(store("series", "0.14.0")).read_text())
    series["digests"][1] = "0123456789abcdef"
    pathlib.Path("stored").write_text(json.dumps(series))
    assert len(notices([*OPENERS[2], "stored"])) == 1


@pytest.mark.parametrize("name", ["report.json", "session.json", "trace.ndjson"])
def test_without_a_comparable_digest_the_size_of_the_run_is_compared(name):
    path = STORED / "0.4.0" / name
    assert notices([*OPENERS[1], path]) == []

    changed = re.sub(r'("(send|event)-count": ?)', r"\g<1>1", path.read_text())
    pathlib.Path(name).write_text(changed)
    (notice,) = notices([*OPENERS[1], name])
    assert "was corrected after version 0.4.0" in notice


@pytest.mark.parametrize("is_piped", [False, True])
def test_a_trace_is_explained_from_its_own_events(is_piped):
    def explained(path):
        command = [LABORATORY, "explain", "--trace", "-" if is_piped else path]
        return notices(command, input=path.read_text())

    (notice,) = explained(STORED / "0.13.0/corrected/trace.ndjson")
    assert "was corrected after version 0.13.0" in notice
    assert explained(STORED / "0.13.0/trace-partition.ndjson") == []


@pytest.mark.parametrize("name", ["report.json", "session.json", "trace.ndjson", "sweep.ndjson"])
def test_replay_names_the_version_and_advises_no_overwriting(name):
    shutil.copy(STORED / "0.13.0/corrected" / name, ".")
    error = refusal("replay", name, says=["replay it with version 0.13.0"])
    assert "--output" not in error


def test_a_sweep_says_that_it_mixes_versions():
    shutil.copy(STORED / "0.13.0/corrected/sweep.ndjson", ".")
    sweep = [LABORATORY, *shlex.split(SWEEP), "--output", "sweep.ndjson", "--runs"]
    assert notices([*sweep, "1"]) == []

    # The second command finds all its runs in the file.
    for command in ([*sweep, "2"], [*sweep, "2"], [LABORATORY, "report", "sweep.ndjson"]):
        (notice,) = notices(command)
        assert "corrected after version 0.13.0" in notice


def test_a_finished_run_keeps_its_verdict_with_todays_figures():
    path = STORED / "0.14.0/corrected/report.json"
    ended = run("run", "--scenario", path, "--format", "json")
    assert "was corrected after version 0.14.0" in ended.stderr

    stored, today = json.loads(path.read_text()), json.loads(ended.stdout)
    assert today["valid?"] is True and today["scenario"] == stored["scenario"]
    assert [each["do"] for each in today["commands"]] == [each["do"] for each in stored["commands"]]


@pytest.mark.parametrize(
    "program, options", [(LABORATORY, ["--runs", "1"]), (DASHBOARD, ["--print", "80x24"])],
    ids=["laboratory", "dashboard"])
def test_a_race_says_that_a_stored_contender_differs(program, options):
    race = [program, "race", "heap", *SMALL, *options]
    assert notices([*race, store("report", "0.14.0")]) == []
    (notice,) = notices([*race, store("report", "0.14.0", differs=True)])
    assert "'stored': the simulation was corrected after version 0.14.0" in notice


def test_a_message_that_is_not_sent_is_an_error_however_its_time_is_spelled():
    # Version 0.14.0 sent 719 messages in this run.
    line = (
        "run --preset default-node --no-hand-off --node-count 5 --rate 50 --time-limit 8 --seed 42 "
        "--do 'loss 0.3 n0|*@1 heal@5 drop message 718@6'")
    for typed in (line, line.replace("@6", "@6s")):
        refusal(*shlex.split(typed), says=["there is no message 718"])


def test_a_line_of_an_earlier_version_may_name_a_message_that_has_changed():
    line = "drop message 0@1s end@2s"
    refusal("run", "--do", line, says=["message 0"])
    assert len(notices([LABORATORY, "run", "--do", f"version=0.14.0 {line}"])) == 1
