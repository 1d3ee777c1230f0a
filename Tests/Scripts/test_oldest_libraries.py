"""The scripts that use the oldest libraries neither rely on Package.resolved nor change it."""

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


@pytest.mark.parametrize("newest", [OLDEST, NEWER], ids=["no release", "a newer release"])
def test_the_oldest_libraries_are_tested_if_newer_ones_exist(machine, resolved, newest):
    machine.add_swift(f"""package*)
        [ -e {RESOLVED} ] || printf '{newest}' >{RESOLVED}
        [ -z "$GOSSIP_OLDEST" ] || printf '{OLDEST}' >{RESOLVED} ;;""")
    machine.run("scripts/test-oldest")
    assert bool(machine.calls("swift test")) == (newest == NEWER)
    assert contents() == resolved


@pytest.mark.parametrize("status, message", [(1, "the build failed"), (0, "does not start")])
def test_packaging_restores_the_file_after_a_failure(machine, resolved, status, message):
    machine.add("strip")
    machine.add_swift(f"*--product*) echo changed >{RESOLVED}; exit {status} ;;")
    assert message in machine.run("scripts/package", "--no-wheel", status=1)
    assert contents() == resolved
