"""Protocol files of released versions give the runs that they gave then."""

import json
import pathlib
import subprocess

import pytest
from laboratory import refusal, run

from programs import DASHBOARD, PATIENCE, ROOT

pytestmark = pytest.mark.usefixtures("python_with_numpy")

COPYING = ROOT / "Tests/PromisesTests/Stored/0.8.0/copying"
SHARING = ROOT / "Tests/PromisesTests/Stored/0.9.0/sharing"
# Version 0.9.0 gave this file another graph in each run.
UNREPEATABLE = SHARING / "library-session.json"
# Version 0.8.0 copied all fields after each event, without which these files are wrong Python.
HIDDEN_MISTAKES = {
    "defaults": "copy.deepcopy(DEFAULTS)",
    "habits": "COUNTS has changed",
    "reset": "copy.deepcopy(NO_VOTES)",
    "robin": "robin.py:12: RuntimeError",
    "view_dict": "view_dict.py:9: TypeError",
}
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
    sorted({*SHARING.glob("*json")} - {UNREPEATABLE}),
    ids=lambda path: f"{path.parent.name}/{path.name}",
)
def test_a_stored_run_is_the_same_again(path):
    file = path.stem.partition("-")[0] + ".py"
    ended = run("replay", path, "--protocol", file, cwd=path.parent)
    assert "as in the file" in ended.stdout, ended


@pytest.mark.parametrize("name", ["library", "ranking", "with_path"])
def test_a_file_that_shares_nothing_keeps_its_run(name):
    assert report(f"{name}.py", *SHORT)["digest"] == digest(COPYING / f"{name}.json")


@pytest.mark.parametrize("command", ["run", "explain", "trace"])
@pytest.mark.parametrize("path", [SHARING / "backoff.json"])
def test_a_file_that_gives_another_run_gets_a_notice(command, path):
    stored = json.loads(path.read_text())
    for digest, has_notice in (stored["digest"], False), ("0" * 16, True):
        pathlib.Path("old.json").write_text(json.dumps(stored | {"digest": digest}))
        ended = run(command, "--scenario", "old.json", path.with_name("backoff.py"))
        assert ("differs from the saved run" in ended.stderr) == has_notice


@pytest.mark.parametrize("path", sorted(COPYING.glob("*json")), ids=lambda path: path.name)
def test_a_run_of_0_8_0_opens_or_names_the_mistake_that_copying_hid(path):
    name = path.stem.partition("-")[0]
    ended = run("run", "--scenario", path, "--protocol", f"{name}.py", cwd=COPYING)
    if name in HIDDEN_MISTAKES:
        assert ended.returncode == 2 and HIDDEN_MISTAKES[name] in ended.stderr
    else:
        assert ended.stdout.startswith(("valid", "INVALID", "PARTIAL")), ended


def test_a_field_that_is_a_global_is_told_to_take_a_copy():
    advice = ["self.config", "copy.deepcopy(DEFAULTS)"]
    refusal("run", COPYING / "defaults.py", *SHORT, says=advice)


def test_a_session_of_0_8_0_opens_on_the_dashboard():
    ended = dashboard(COPYING / "backoff-session.json", "backoff.py")
    assert ended.returncode == 0 and "version 0.8.0" in ended.stderr


def test_a_run_that_its_version_could_not_repeat_is_not_called_edited():
    opened = dashboard(UNREPEATABLE, "library.py")
    repeated = run("run", "--scenario", UNREPEATABLE, "library.py", cwd=SHARING)
    replayed = run("replay", UNREPEATABLE, "--protocol", "library.py", cwd=SHARING)
    for ended, status in (opened, 0), (repeated, 0), (replayed, 2):
        assert ended.returncode == status
        assert "version 0.9.0" in ended.stderr and "edited" not in ended.stderr
