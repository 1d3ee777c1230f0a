"""The options of the build that users install, with the real toolchain.

CI packs the program of the checks, which has other options, so a small package stands in.
"""

import pathlib
import subprocess
import sys

import pytest

PACKAGE = """// swift-tools-version: 6.2
import PackageDescription
let package = Package(name: "Small", targets: [
    .executableTarget(name: "small", linkerSettings: [.linkedLibrary("ncursesw")])])
"""
# It uses the libraries that the real programs use.
PROGRAM = """import Dispatch
import FoundationEssentials
import Synchronization
@_silgen_name("has_colors") func hasColors() -> Bool
let count = Mutex(0)
DispatchQueue.concurrentPerform(iterations: 3) { _ in count.withLock { $0 += 1 } }
print(count.withLock { $0 }, FileManager.default.fileExists(atPath: "/"), hasColors())
"""


@pytest.mark.long
@pytest.mark.skipif(sys.platform != "linux", reason="macOS has no static programs")
def test_they_link_a_program_that_runs_and_is_static_if_the_system_can_do_that(project):
    pathlib.Path("Package.swift").write_text(PACKAGE)
    pathlib.Path("Sources/main.swift").write_text(PROGRAM)
    script = """source scripts/build.sh
        "$(build_program small)"
        need ncurses
        if links_statically; then echo static; else echo dynamic; fi"""
    said = subprocess.check_output(["bash", "-euo", "pipefail", "-c", script], text=True)
    output, kind = said.splitlines()

    libraries = subprocess.run(["ldd", ".build/programs/small"], capture_output=True, text=True)
    assert output == "3 true false"
    assert ("libswiftCore" in libraries.stdout) == (kind == "dynamic")
