"""The long tier does its slow work only once."""

import os
import pathlib
import shutil

import pytest

TOOLS = ["asciinema", "cc", "chromium", "gdb", "pgrep", "shellcheck", "strip", "valgrind"]
SCRIPTS = {
    "check-api": "",
    "package": "echo archive.tar.gz",
    "test-oldest": "",
    "test-programs": 'echo "tested $(readlink "$GOSSIP_LAB") $ARCHIVE" >>calls',
}


@pytest.fixture
def checked(machine):
    """A machine that has run the long tier, with stand-ins for the scripts of its steps."""
    os.symlink(shutil.which("readlink"), "bin/readlink")
    machine.add_python()
    machine.add_swift('test*) echo "long: $GOSSIP_LONG_TESTS" >>calls; echo Test run with 7 ;;')
    machine.add("parallel", "echo GNU parallel")
    for tool in TOOLS:
        machine.add(tool)
    for name, commands in SCRIPTS.items():
        machine.add(name, commands)
        pathlib.Path("bin", name).replace(f"scripts/{name}")

    assert "all checks passed" in machine.run("scripts/test", "--long")
    return machine


def test_the_unit_tests_run_once_in_their_long_form(checked):
    assert checked.calls("long:") == ["long: 1"]
    assert all(checked.calls(name) for name in SCRIPTS)


def test_ci_runs_the_quick_tier_and_then_the_long_one(checked):
    os.remove("calls")
    checked.run(".ci/run")
    assert checked.calls("long:") == ["long: ", "long: 1"]


def test_ci_ends_if_the_quick_tier_fails(checked):
    checked.add_swift("test*.build/quick*) exit 1 ;;")
    assert "linters" not in checked.run(".ci/run", status=1)


def test_the_packed_program_is_tested_without_another_optimized_build(checked):
    assert not any("release" in call.split() for call in checked.calls("swift build"))
    assert checked.calls("tested") == [
        f"tested {checked.folder}/bin/gossip ",
        f"tested {checked.folder}/.build/programs/gossip archive.tar.gz",
    ]
