"""The scripts that use the oldest libraries leave Package.resolved as it was."""

import pathlib

import pytest

RESOLVED = pathlib.Path("Package.resolved")
OLDEST = '"version" : "1.0.0"\n'
NEWER = '"version" : "1.1.0"\n'


def contents():
    return RESOLVED.read_text() if RESOLVED.exists() else None


@pytest.fixture(params=[None, OLDEST, NEWER, "{"], ids=["none", "oldest", "newer", "damaged"])
def resolved(request, machine):
    """The text of Package.resolved before a script runs, or None if there is no file."""
    if request.param:
        RESOLVED.write_text(request.param)
    return request.param


@pytest.mark.parametrize("arguments, libraries", [([], "newest"), (["--all"], "oldest")])
def test_the_quick_tier_has_the_newest_libraries_and_the_checks_the_oldest(
        machine, resolved, arguments, libraries):
    machine.add_swift(f"""*--build-tests)
        if [ -z "$GOSSIP_OLDEST" ]; then echo built newest >>calls; exit; fi
        echo built oldest >>calls; echo changed >{RESOLVED} ;;""")
    machine.run("scripts/test", *arguments)
    assert machine.calls("built") == [f"built {libraries}"]
    assert contents() == resolved


@pytest.mark.parametrize("status, message", [(1, "the build failed"), (0, "does not start")])
def test_packaging_restores_the_file_after_a_failure(machine, resolved, status, message):
    machine.add("strip")
    machine.add_swift(f"*--product*) echo changed >{RESOLVED}; exit {status} ;;")
    assert message in machine.run("scripts/package", "--no-wheel", status=1)
    assert contents() == resolved


def test_only_the_outermost_script_restores_the_file(machine, resolved):
    start = "source scripts/build.sh; restore_resolved_on_exit"
    inner = f"{start}; echo inner >{RESOLVED}"
    outer = f"{start}; echo outer >{RESOLVED}; bash -c '{inner}'; cat {RESOLVED}"
    assert machine.run("bin/bash", "-c", outer) == "inner\n"
    assert contents() == resolved
