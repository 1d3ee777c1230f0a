"""The scripts on machines that lack tools: what they install, run and report."""

import os
import re
import shutil

import pytest

# Installs shellcheck, and knows no other package.
APT_GET = """case "$*" in
    *python3*) echo 'E: Unable to locate package' >&2; exit 100 ;;
    *--simulate*) ;;
    *shellcheck*) cp bin/git bin/shellcheck ;;
    esac"""


def left_out(said):
    """Returns the checks that a run of the Swift tests names as left out."""
    assert "7 tests" in said
    assert "all checks passed" not in said
    return [line.strip() for line in re.search(r"left out:\n((  .*\n)+)", said)[1].splitlines()]


@pytest.fixture
def equipped(machine):
    """A machine with all tools of the short tier."""
    machine.add_python()
    machine.add("shellcheck")
    return machine


def test_all_checks_pass_with_all_tools(equipped):
    said = equipped.run("scripts/test", "--all")
    assert said.splitlines()[-1].startswith("all checks passed")
    assert equipped.calls("python3 -m pytest")
    assert "left out" not in equipped.run("scripts/test", "EngineTests")


def test_swift_git_and_ncurses_suffice_for_the_swift_tests(machine):
    machine.add("dpkg-query", "echo install ok installed")
    said = machine.run("scripts/test", "--all")
    assert left_out(said) == [
        "the Swift tests of protocol files, and the time limits", "linting of Python files",
        "linting of shell files", "smoke tests and random input"]
    assert said.splitlines()[-3:] == [
        "  su -c 'apt-get install python3 shellcheck python3-venv'",
        "  su -c 'dnf install python3 ShellCheck python3.12 --setopt=strict=0'",
        "  brew install python3 shellcheck"]
    assert machine.calls("clang -fsyntax-only")


def test_a_failing_test_fails_the_run_without_python(machine):
    machine.add_swift("test*) exit 1 ;;")
    assert "FAILED: unit tests" in machine.run("scripts/test", "--all", status=1)


def test_one_target_runs_without_python_and_in_full_with_python_3_9(machine):
    machine.add("brew")
    said = machine.run("scripts/test", "EngineTests")
    assert len(left_out(said)) == 1
    assert said.endswith("run: brew install python3\n")
    machine.add_python(minor=9)
    assert "left out" not in machine.run("scripts/test", "EngineTests")


@pytest.mark.parametrize("python, manager, command", [
    ({"minor": 9}, "dnf", "dnf install python3.12 --setopt=strict=0'"),
    ({"has_venv": False}, "apt-get", "apt-get install python3-venv'"),
    ({"pip": "false"}, "dnf", ".build/python/bin/pip install -r scripts/requirements.txt"),
], ids=["Python 3.9", "no venv", "no index"])
def test_the_other_checks_run_without_python_packages(equipped, python, manager, command):
    equipped.add_python(**python)
    equipped.add(manager)
    said = equipped.run("scripts/test", "--all")
    assert left_out(said) == ["linting of Python files", "smoke tests and random input"]
    assert said.endswith(f"{command}\n")
    assert equipped.calls("shellcheck")


def test_an_unreachable_index_is_tried_briefly_and_once(equipped):
    equipped.add_python(pip='echo "$PIP_RETRIES retry of $PIP_DEFAULT_TIMEOUT s"; false')
    assert "1 retry of 5 s" in equipped.run("scripts/test", "--all")
    assert len(equipped.calls("python3 -m pip")) == 1


def test_the_other_linters_run_without_shellcheck(machine):
    machine.add_python()
    assert left_out(machine.run("scripts/test", "--all")) == ["linting of shell files"]
    assert machine.calls("ruff check") and machine.calls("clang -fsyntax-only")
    assert "linting of shell files" in machine.run("scripts/lint")


@pytest.mark.parametrize("swift", [{"version": "6.2"}, {"cases": "format*) exit 1 ;;"}])
def test_a_format_check_that_cannot_run_is_named(equipped, swift):
    equipped.add_swift(**swift)
    said = equipped.run("scripts/test", "--all")
    assert left_out(said)[0].startswith("the format check")
    assert "swift.org" in said.splitlines()[-1]


def test_sudo_asks_for_no_password_without_a_terminal(machine):
    machine.add("apt-get")
    machine.add("sudo", "exit 1")
    said = machine.run("scripts/test", "--all")
    assert said.endswith("run: sudo apt-get install python3 shellcheck python3-venv\n")
    assert machine.calls("sudo") == ["sudo -n true"]


def test_the_tests_run_after_a_refused_password(machine, start_in_terminal):
    machine.add("apt-get")
    machine.add("sudo", "exit 1")
    session = start_in_terminal(
        "env", "-i", f"PATH={machine.folder}/bin", "scripts/test", "--all")
    session.wait_for("run: sudo apt-get install")
    assert len(machine.calls("sudo -p")) == 1
    assert machine.calls("swift test")


@pytest.mark.parametrize("name, commands", [
    ("id", "echo 0"), ("sudo", '[ "$1" = -n ] || exec "$@"')], ids=["root", "sudo"])
def test_an_unknown_package_does_not_hold_up_the_others(machine, name, commands):
    machine.add(name, commands)
    machine.add("apt-get", APT_GET)
    said = machine.run("scripts/test", "--all")
    assert "linting of shell files" not in left_out(said)
    assert said.endswith("apt-get install python3 python3-venv\n")


def test_the_tests_run_when_apt_get_fails(machine):
    machine.add("id", "echo 0")
    machine.add("apt-get", "echo 'E: Failed to fetch' >&2; exit 100")
    said = machine.run("scripts/test", "--all")
    assert "Failed to fetch" in said and left_out(said)


def test_a_package_that_is_installed_but_too_old_is_not_suggested(equipped):
    equipped.add_python(minor=9)
    equipped.add("apt-get")
    equipped.add("dpkg-query", "echo install ok installed")
    last = equipped.run("scripts/test", "--all").splitlines()[-1]
    assert "Python 3.10 or newer with venv (apt-get cannot add it" in last


@pytest.mark.parametrize("command", [["scripts/test", "--long"], [".ci/run"]])
def test_the_long_tier_names_all_missing_packages_before_it_builds(machine, command):
    machine.add("dnf")
    assert (
        "dnf install python3 procps-ng gcc gdb valgrind parallel asciinema"
        in machine.run(*command, status=1))
    assert all(".build/quick" in call for call in machine.calls("swift build"))


def test_the_short_tier_can_require_its_tools(machine):
    assert "shellcheck" in machine.run("scripts/test", "--all", status=1, GOSSIP_REQUIRE_TOOLS="1")
    assert not machine.calls("swift build")


@pytest.mark.parametrize("manager, packages", [
    ("apt-get", "git libncurses-dev"), ("dnf", "git ncurses-devel"), ("brew", "git ncurses")])
def test_a_build_names_all_missing_packages_in_one_command(machine, manager, packages):
    os.remove("bin/git")
    machine.add("clang", "exit 1")
    machine.add(manager)
    last = machine.run("scripts/run", status=1).splitlines()[-1]
    assert last.startswith("to install, run: ") and f"{manager} install {packages}" in last


@pytest.mark.parametrize("script", [
    "run", "lab", "build-node", "test", "package", "install", "pictures"])
def test_a_swift_that_does_not_start_is_quoted(machine, script):
    machine.add("swift", "echo 'libncurses.so.6: cannot open' >&2; exit 127")
    said = machine.run(f"scripts/{script}", status=1, HOME=str(machine.folder))
    assert said == "swift does not start: libncurses.so.6: cannot open\n"


@pytest.mark.parametrize("cases, message", [
    ("--version) exit 3 ;;", "swift does not start: exit status 3"),
    ("--version) echo python-swiftclient ;;", "reports no Swift version: python-swiftclient"),
    ("--version) echo Swift version 5.10 ;;", "6.2 or newer is needed, not 5.10"),
    ("*--show-bin-path) exit 1 ;;", "does not name the folder"),
])
def test_an_unusable_swift_is_explained(machine, cases, message):
    machine.add_swift(cases)
    assert message in machine.run("scripts/run", status=1)


@pytest.mark.parametrize("absent, is_static", [("-lother", True), ("-lstdc++", False)])
def test_a_program_is_static_only_if_the_system_has_all_libraries(machine, absent, is_static):
    (machine.folder / "usr/lib/swift/linux/static-executable-args.lnk").touch()
    machine.add("clang", f'cat >/dev/null; case "$*" in *{absent}*) exit 1 ;; esac')
    machine.run("scripts/build-node")
    assert ("-static-executable" in machine.calls("swift build")[0]) == is_static


@pytest.mark.parametrize("library", ["tinfow", "tinfo"])
@pytest.mark.parametrize("script", ["run", "test", "build-node"])
def test_a_separate_terminfo_library_is_linked(machine, library, script):
    machine.add("gossip-tui-quick")
    machine.add("clang", f"""if grep -q tigetstr; then
        case "$* " in *'-l{library} '*) ;; *) exit 1 ;; esac; fi""")
    machine.run(f"scripts/{script}")
    assert all(f" -Xlinker -l{library} " in call for call in machine.calls("swift build"))


NO_TESTING = """*probe*--build-tests)
    echo "Probe.swift:1:8: error: no such module 'Testing'"; exit 1 ;;"""


@pytest.mark.parametrize("arguments", [[], ["--all"], ["EngineTests"]], ids=str)
def test_a_mac_that_cannot_build_tests_is_told_what_to_install_before_the_build(machine, arguments):
    machine.add("uname", "echo Darwin")
    machine.add_swift(NO_TESTING)
    said = machine.run("scripts/test", *arguments, status=1)
    assert "no such module 'Testing'" in said and "Install Xcode" in said and "swift.org" in said
    assert len(machine.calls("swift build")) == 1


def test_a_linux_without_swift_testing_is_told_of_no_xcode(machine):
    os.rmdir("usr/lib/swift/linux/Testing.swiftmodule")
    machine.add_swift(NO_TESTING)
    said = machine.run("scripts/test", status=1)
    assert "swift.org" in said and "Xcode" not in said


def test_a_mac_with_xcode_runs_the_tests_and_any_mac_the_dashboard(machine):
    machine.add("uname", "echo Darwin")
    assert "7 tests passed" in machine.run("scripts/test")

    shutil.rmtree(".build")
    machine.add_swift(NO_TESTING)
    machine.add("gossip-tui-quick", "echo the dashboard runs")
    assert "the dashboard runs" in machine.run("scripts/run")
