"""The strategies in docs/reference/measurements.md, of which a part is made again."""

import os
import pathlib
import subprocess
import sys

from programs import LABORATORY

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent


def test_a_strategy_has_the_figures_of_its_page():
    """The rows of both tables, each from 20 seeds."""
    page = (ROOT / "docs/reference/measurements.md").read_text(encoding="utf-8").splitlines()
    printed = subprocess.run(
        [sys.executable, ROOT / "scripts" / "results", "hub, 1.4 s"], capture_output=True,
        text=True, check=True, env={**os.environ, "GOSSIP_LAB": str(LABORATORY)})
    rows = [line for line in printed.stdout.splitlines() if line.startswith("| hub")]
    assert len(rows) == 2
    assert [row for row in rows if row not in page] == []
