"""scripts/test without options: its build, its tools and its last lines."""

import pathlib

import pytest

# The output of Swift Testing, whose total includes the skipped tests.
OUTPUT = """\
➜ Suite Statistics skipped: "in the long tier"
➜ Test means() skipped: "in the long tier"
➜ Test "A slow run" skipped: "too slow"
◇ Test case passing 1 argument text → "line 1 skipped: "{"" to "Bad lines" started.
✔ Test "Bad lines" with 2 test cases passed after 0.1 seconds.
➜ Test anotherSlowRun(seed:) skipped: "too slow"
✔ Test "Quiet time is skipped" passed after 0.1 seconds.
✔ Test run with 5 tests in 2 suites passed after 0.2 seconds.
"""


def run_printing(machine, output, status=0):
    pathlib.Path("output").write_text(output, encoding="utf-8")
    machine.add_swift(f"test*) cat output; exit {status} ;;")
    return machine.run("scripts/test", status=status)


def test_the_last_lines_count_the_tests_and_name_the_rest(machine):
    machine.add_python()
    total, *rest = run_printing(machine, OUTPUT).splitlines()[-6:]
    assert total.startswith("2 tests passed in ")
    assert rest == [
        "left out:", "  1 test: in the long tier", "  2 tests: too slow",
        "  the linters, gossip-lab and the other test targets; run scripts/test --all",
        "  the archive and most tests of the programs; run scripts/test --long"]


def test_the_totals_of_several_test_programs_are_added(machine):
    assert "\n4 tests passed in " in run_printing(machine, 2 * OUTPUT)


def test_a_failure_is_shown_without_the_tests_that_passed(machine):
    issue = '✘ Test heap() recorded an issue at A.swift:1:2: Expectation failed: "it started."'
    said = run_printing(machine, f"{OUTPUT}{issue}\n", status=1)
    assert said.splitlines()[-2:] == ["FAILED: engine, node and dashboard", issue]
    assert "Bad lines" not in said
    assert OUTPUT in pathlib.Path(".build/failed-step.log").read_text(encoding="utf-8")


@pytest.mark.parametrize("output", ["", "Test run with 0 tests passed"])
def test_a_run_without_tests_fails(machine, output):
    machine.add_swift(f"test*) echo {output} ;;")
    assert "reported no tests" in machine.run("scripts/test", status=1)


def test_it_installs_nothing_that_the_dashboard_does_not_need(machine):
    machine.add("id", "echo 0")
    machine.add("apt-get")
    said = machine.run("scripts/test")
    assert "7 tests passed" in said and "the time limits, which need Python" in said
    assert not machine.calls("apt-get")


def test_it_builds_with_the_options_of_the_dashboard(machine):
    machine.add("gossip-tui-quick")
    machine.add_swift('*--product* | *--build-tests) echo "built $GOSSIP_CHECKS $*" >>calls ;;')
    machine.run("scripts/run")
    machine.run("scripts/test")
    dashboard, tests = machine.calls("built")
    assert tests == dashboard.replace("--product gossip-tui-quick", "--build-tests")


def test_the_dashboard_needs_no_build_afterwards(machine):
    machine.add("gossip-tui-quick", "echo the dashboard runs")
    machine.run("scripts/test")
    machine.add("swift", "exit 1")
    assert machine.run("scripts/run") == "the dashboard runs\n"


@pytest.mark.parametrize("arguments", [[], ["EngineTests"]], ids=str)
def test_only_the_long_unit_tests_get_an_optimized_engine(machine, arguments):
    machine.run("scripts/test", *arguments)
    machine.run("scripts/test", *arguments, GOSSIP_LONG_TESTS="1")
    usual, long = machine.calls("swift test")
    assert ".build/quick" in usual and ".build/checks" in long


def test_a_filter_also_selects_slow_tests(machine):
    machine.add_swift('test*) echo "slow: $GOSSIP_SLOW_TESTS" >>calls ;;')
    machine.run("scripts/test", "EngineTests")
    machine.run("scripts/test", "EngineTests", "Hub")
    assert machine.calls("slow") == ["slow: ", "slow: 1"]


def test_a_filter_fails_if_all_its_tests_are_skipped(machine):
    machine.add_swift("""test*) echo '> Test a() skipped: "long"'; echo Test run with 1 test ;;""")
    assert "GOSSIP_LONG_TESTS=1" in machine.run("scripts/test", "EngineTests", "a", status=1)


def test_the_tests_get_the_small_stacks_of_macos_but_the_compiler_does_not(machine):
    machine.add_swift("""*--build-tests) echo "stack $(ulimit -s)" >>calls ;;
        test*) echo "stack $(ulimit -s)" >>calls; echo Test run with 7 ;;""")
    machine.run("scripts/test")
    compiler, tests = machine.calls("stack")
    assert tests == "stack 512" != compiler


@pytest.mark.parametrize("arguments, status", [
    (["--help"], 0), (["--al"], 2), (["--all", "--long"], 2)])
def test_the_usage_names_the_tiers(machine, arguments, status):
    said = machine.run("scripts/test", *arguments, status=status)
    assert said.startswith("usage:") and "--all" in said and "--long" in said
