"""Protocol files of released versions give the runs that they gave then."""

import json
import pathlib
import shutil
import subprocess

import pytest
from laboratory import output, refusal, run

from programs import DASHBOARD, PATIENCE, ROOT

pytestmark = pytest.mark.usefixtures("python_with_numpy")

COPYING = ROOT / "Tests/PromisesTests/Stored/0.8.0/copying"
SHARING = ROOT / "Tests/PromisesTests/Stored/0.9.0/sharing"
# Version 0.9.0 gave this file another graph in each run.
UNREPEATABLE = SHARING / "library-session.json"
SHORT = ["--rate", "2", "--time-limit", "2"]


def report(*words):
    return json.loads(run("run", *words, "--format", "json", cwd=COPYING).stdout)


def digest(path):
    return json.loads(path.read_text())["digest"]


def dashboard(session, file):
    words = [DASHBOARD, "--scenario", session, "--protocol", file, "--print", "80x24"]
    return subprocess.run(
        words, cwd=session.parent, capture_output=True, text=True, timeout=PATIENCE
    )


@pytest.mark.parametrize(
    "path",
    sorted({*COPYING.glob("*json"), *SHARING.glob("*json")} - {UNREPEATABLE}),
    ids=lambda path: f"{path.parent.name}/{path.name}",
)
def test_a_stored_run_is_the_same_again(path):
    file = path.stem.partition("-")[0] + ".py"
    ended = run("replay", path, "--protocol", file, cwd=path.parent)
    assert "as in the file" in ended.stdout, ended


@pytest.mark.parametrize("name", ["library", "ranking", "with_path"])
def test_a_file_that_shares_nothing_needs_no_option(name):
    assert report(f"{name}.py", *SHORT)["digest"] == digest(COPYING / f"{name}.json")


def test_the_option_selects_copying_and_is_stored():
    assert report("backoff.py", *SHORT)["digest"] == digest(SHARING / "backoff.json")
    copied = report("backoff.py", *SHORT, "--legacy-copying")
    assert copied["digest"] == digest(COPYING / "backoff.json")
    pathlib.Path("new.json").write_text(json.dumps(copied))
    again = report("--scenario", pathlib.Path("new.json").absolute(), "--protocol", "backoff.py")
    assert again == copied


def test_the_option_gives_a_line_without_clients_its_first_value():
    line = ["beat.py", "--rate", "0", "--do", "end@3"]
    assert report(*line)["digest"] == "66db61c311bb6112"
    assert report(*line, "--legacy-copying")["digest"] == "791c86cdf82f48fc"


@pytest.mark.parametrize("command", ["run", "race grid --runs 2", "sweep --runs 1 --list-jobs"])
def test_a_printed_command_keeps_the_option(command):
    words = [*command.split(), "backoff.py", *SHORT, "--legacy-copying"]
    lines = run(*words, cwd=COPYING).stdout.splitlines()
    assert "gossip-lab run" in lines[-1] and "--legacy-copying" in lines[-1]


@pytest.mark.parametrize("command", ["run", "explain", "trace"])
@pytest.mark.parametrize("path", [SHARING / "backoff.json", COPYING / "backoff-session.json"])
def test_a_file_that_gives_another_run_gets_a_notice(command, path):
    stored = json.loads(path.read_text())
    for digest, has_notice in (stored["digest"], False), ("0" * 16, True):
        pathlib.Path("old.json").write_text(json.dumps(stored | {"digest": digest}))
        ended = run(command, "--scenario", "old.json", path.with_name("backoff.py"))
        assert ("differs from the saved run" in ended.stderr) == has_notice


def test_a_field_that_is_a_global_is_told_to_take_a_copy():
    advice = ["self.config", "copy.deepcopy(DEFAULTS)", "--legacy-copying"]
    refusal("run", COPYING / "defaults.py", *SHORT, says=advice)


def test_a_session_of_0_8_0_opens_on_the_dashboard():
    ended = dashboard(COPYING / "backoff-session.json", "backoff.py")
    assert (ended.returncode, ended.stderr) == (0, "")


def test_a_sweep_of_0_8_0_continues_with_copying():
    shutil.copytree(COPYING, ".", dirs_exist_ok=True)
    options = ["--node-count", "3", "--rate", "2", "--time-limit", "1", "--runs", "2"]
    ended = run("sweep", "backoff.py", *options, "--output", "backoff-sweep.ndjson")
    assert "continues with '--legacy-copying'" in ended.stderr
    assert "2, all as" in output("replay", "backoff-sweep.ndjson", "--protocol", "backoff.py")


def test_a_run_that_its_version_could_not_repeat_is_not_called_edited():
    opened = dashboard(UNREPEATABLE, "library.py")
    repeated = run("run", "--scenario", UNREPEATABLE, "library.py", cwd=SHARING)
    replayed = run("replay", UNREPEATABLE, "--protocol", "library.py", cwd=SHARING)
    for ended, status in (opened, 0), (repeated, 0), (replayed, 2):
        assert ended.returncode == status
        assert "version 0.9.0" in ended.stderr and "edited" not in ended.stderr
