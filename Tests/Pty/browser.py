"""Reads SVG documents in a real browser without a window."""

import html
import json
import pathlib
import re
import shutil
import subprocess
import tempfile

import pytest

from programs import PATIENCE

NAMES = ("google-chrome", "google-chrome-stable", "chromium", "chromium-browser",
         "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
         "/Applications/Chromium.app/Contents/MacOS/Chromium")

PAGE = """<!doctype html>
<meta charset="utf-8">
{document}
<script>
const svg = document.querySelector("svg");
svg.pauseAnimations();

// All that is visible at `time`: each character and its look, by its place.
async function screen(time) {{
  svg.setCurrentTime(time);
  // Animations take effect with the next frame of the page. This time is virtual.
  await new Promise(resolve => setTimeout(resolve, 50));
  const places = {{}};
  for (const element of svg.querySelectorAll("text, path")) {{
    if (getComputedStyle(element.closest("svg > *")).opacity === "0") continue;
    const style = getComputedStyle(element);
    const look = [style.fill, style.fillOpacity, style.fontWeight, style.textDecorationLine];
    if (element.tagName === "path") {{
      const lines = element.getAttribute("d").matchAll(/M(\\d+) (\\S+?)((?:h9)+)/g);
      for (const [, x, y, cells] of lines) {{
        for (let index = 0; index < cells.length / 2; index++) {{
          places[`ground ${{Number(x) + 9 * index}} ${{y}}`] = ["", style.stroke];
        }}
      }}
      continue;
    }}
    [...element.textContent].forEach((glyph, index) => {{
      if (glyph.trim() === "") return;
      const {{x, y}} = element.getStartPositionOfChar(index);
      places[`${{9 * Math.round(x / 9)}} ${{Math.round(y)}}`] = [glyph, ...look];
    }});
  }}
  return places;
}}

addEventListener("load", async () => {{
  const screens = [];
  for (const time of {times}) screens.push(await screen(time));
  document.body.textContent = JSON.stringify(screens);
}});
</script>
"""


def screens(document, times):
    """Returns what an SVG document shows at each of `times`, in seconds: looks by place."""
    program = next(filter(None, map(shutil.which, NAMES)), None)
    if program is None:
        pytest.skip("needs Chromium or Google Chrome")
    # Ubuntu's Chromium is a snap, which has a /tmp of its own but can read the home folder.
    is_snap = "chromium" in program and pathlib.Path("/snap/bin/chromium").exists()
    parent = pathlib.Path.home() if is_snap else None
    with tempfile.TemporaryDirectory(prefix="browser-", dir=parent) as folder:
        page = pathlib.Path(folder) / "page.html"
        page.write_text(PAGE.format(document=document, times=json.dumps(times)), encoding="utf-8")
        shown = subprocess.run(
            [program, "--headless", "--no-sandbox", "--disable-gpu", "--virtual-time-budget=600000",
             f"--user-data-dir={folder}/profile", "--dump-dom", page.as_uri()],
            capture_output=True, text=True, timeout=PATIENCE, check=True).stdout
    return json.loads(html.unescape(re.search(r"<body>(.*?)</body>", shown, re.DOTALL).group(1)))


def text(screen):
    """Returns the characters of a screen as text, one line per row, without blanks at line ends."""
    rows = {}
    for place, (glyph, *_) in screen.items():
        if glyph:
            x, y = map(int, place.split())
            rows.setdefault(y // 17, {})[x // 9] = glyph
    lines = []
    for row in range(max(rows, default=-1) + 1):
        cells = rows.get(row, {})
        line = "".join(cells.get(column, " ") for column in range(max(cells, default=-1) + 1))
        lines.append(line.rstrip())
    return "\n".join(lines)
