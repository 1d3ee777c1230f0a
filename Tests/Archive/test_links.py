"""The pages in the archive and in the wheel link only to files that are shipped with them."""

import os
import pathlib
import re
import shutil

import pytest

if "ARCHIVE" not in os.environ:
    pytest.skip("ARCHIVE names no archive", allow_module_level=True)

ARCHIVE = pathlib.Path(os.environ["ARCHIVE"]).resolve()
VERSION = ARCHIVE.name.split("-")[2]
# The path of a relative link or picture, in Markdown or HTML.
LINK = re.compile(r'(?:\]\(|(?:src|href)=")([^)"#:\s]+)[)"#]')


@pytest.mark.parametrize("pattern, packing", [
    (ARCHIVE.name, "gztar"), (f"gossip_tui-{VERSION}-*.whl", "zip")], ids=["archive", "wheel"])
def test_no_shipped_page_has_a_dead_link(folder, pattern, packing):
    (packed,) = ARCHIVE.parent.glob(pattern)
    shutil.unpack_archive(packed, folder, packing)
    (manual,) = folder.glob("**/share/doc/gossip-tui")
    links = [
        (page, target) for page in manual.rglob("*.md")
        for target in LINK.findall(page.read_text(encoding="utf-8"))]
    assert links
    dead = [
        f"{page.relative_to(manual)}: {target}" for page, target in links
        if not (page.parent / target).exists()]
    assert not dead, "\n".join(dead)
