"""The long tier does its slow work only once."""

import os
import pathlib
import re
import shutil

import pytest

TOOLS = ["asciinema", "cc", "chromium", "gdb", "pgrep", "shellcheck", "strip", "valgrind"]
SCRIPTS = {
    "package": "echo archive.tar.gz",
    "test-programs": """echo "tested $(readlink "$GOSSIP_LAB") $ARCHIVE" >>calls
        for n in 7 8 9 1 2 3 4 5 6 10 11 12 13 14 15 16 17 18 19 20 21; do
            echo "$n.25s call     test_$n[a b]"
        done
        echo '99.00s setup    test_that_waited_for_its_turn'""",
}


@pytest.fixture
def checked(machine):
    """A machine that has run the long tier, with stand-ins for the scripts of its steps."""
    os.symlink(shutil.which("readlink"), "bin/readlink")
    machine.add_python()
    machine.add_swift('test*) echo "long: $GOSSIP_LONG_TESTS" >>calls; echo Test run with 7 ;;')
    machine.add("gossip-tui-quick")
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
    said = checked.run(".ci/run")
    assert checked.calls("long:") == ["long: ", "long: 1"]
    assert re.search(r"is [0-9.]+ times the \d+ s of scripts/test", said.splitlines()[-1])


def test_it_ends_with_its_steps_and_its_20_slowest_tests(checked):
    steps, tests = checked.run("scripts/test", "--long").split("\n\n")[-3:-1]
    assert [line.split("  ")[0] for line in steps.splitlines()] == [
        "steps:", "format", "linters", "optimized build", "long unit tests and statistics",
        "archive and wheel", "programs"]
    assert tests.splitlines()[1:] == [f"{n:5} s  test_{n}[a b]" for n in range(21, 1, -1)]


def test_ci_ends_if_the_quick_tier_fails(checked):
    checked.add_swift("test*.build/quick*) exit 1 ;;")
    assert "linters" not in checked.run(".ci/run", status=1)


def test_one_optimized_build_is_both_tested_and_packed(checked):
    builds = [call for call in checked.calls("swift build") if "release" in call.split()]
    assert [call.split()[-1] for call in builds] == ["--show-bin-path", "--build-tests"]
    assert checked.calls("package") == ["package --checked"]
    assert checked.calls("tested") == [f"tested {checked.folder}/bin/gossip archive.tar.gz"]


def test_another_swift_packs_and_tests_the_build_that_users_make(checked):
    os.remove("calls")
    checked.add_swift(version="6.4")
    checked.run("scripts/test", "--long")
    assert checked.calls("package") == ["package "]
    assert checked.calls("tested") == [
        f"tested {checked.folder}/.build/programs/gossip archive.tar.gz"]


def test_it_builds_nothing_if_swift_cannot_build_tests(checked):
    os.remove("calls")
    shutil.rmtree(".build/programs")
    os.rmdir("usr/lib/swift/linux/Testing.swiftmodule")
    checked.add_swift("*probe*) exit 1 ;;")
    assert "cannot build tests" in checked.run("scripts/test", "--long", status=1)
    assert len(checked.calls("swift build")) == 1
