"""All scripts build with the tested versions of the libraries; other builds have the range."""

import json
import subprocess

import pytest


@pytest.mark.parametrize("command", [
    "run", "run --optimized", "lab", "build-node", "build-node --quick", "test", "test --all",
    "test EngineTests", "package --no-wheel", "install --prefix installed"])
def test_a_script_selects_the_oldest_libraries(machine, command):
    machine.add("strip")
    machine.add_swift(
        '*--product* | *--build-tests) echo "oldest $GOSSIP_OLDEST" >>calls; exit 1 ;;')
    machine.run(*f"scripts/{command}".split(), status=1)
    assert machine.calls("oldest") == ["oldest 1"]


@pytest.mark.parametrize("setup, kind", [("source scripts/build.sh", "exact"), (":", "range")])
def test_only_the_scripts_pin_the_versions(project, monkeypatch, setup, kind):
    monkeypatch.delenv("GOSSIP_OLDEST", raising=False)
    manifest = subprocess.check_output(["bash", "-c", f"{setup}; swift package dump-package"])
    libraries = [entry["sourceControl"][0] for entry in json.loads(manifest)["dependencies"]]
    assert {name for library in libraries for name in library["requirement"]} == {kind}
