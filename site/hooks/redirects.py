"""Redirects the pages and sections in site/redirects.txt, which the messages of earlier releases name."""

import json
from collections import defaultdict
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.plugins import get_plugin_logger
from mkdocs.structure.files import File, Files
from mkdocs.utils import write_file

REDIRECTS = Path(__file__).parents[1] / "redirects.txt"

# A server never receives the anchor, so only a script can follow it.
MOVED_SECTIONS = """<script>{{
  const target = {sections}[location.hash];
  if (target) location.replace(target);
}}</script>"""

MOVED_PAGE = """<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="robots" content="noindex">
<title>This page has moved</title>
<script>
  const target = new URL("{target}", location);
  target.hash = location.hash || target.hash;
  location.replace({sections}[location.hash] ?? target);
</script>
<noscript><meta http-equiv="refresh" content="0; url={target}"></noscript>
<p>This page has <a href="{target}">moved</a>.</p>
</html>
"""

log = get_plugin_logger("site/redirects.txt")


def on_env(_: object, config: MkDocsConfig, files: Files) -> None:
    """Runs when the anchors of all pages are known, and before the pages are written."""
    for path, moves in read_moves().items():
        old = files.get_file_from_path(path) or File(path, None, config.site_dir, config.use_directory_urls)
        urls = {fragment: url_of(target, old, files) for fragment, target in moves.items()}
        sections = json.dumps(urls)
        for fragment in moves:
            if exists(old, fragment):
                log.warning(f"{path}{fragment} exists; remove its redirect")
        if old.page:
            old.page.content = f"{old.page.content}{MOVED_SECTIONS.format(sections=sections)}"
        elif "" in urls:
            write_file(MOVED_PAGE.format(target=urls[""], sections=sections).encode(), old.abs_dest_path)
        else:
            log.warning(f"{path} does not exist; add a redirect for the whole page")


def read_moves() -> dict[str, dict[str, str]]:
    """Returns the targets by old page and fragment. The empty fragment stands for the whole page."""
    moves: dict[str, dict[str, str]] = defaultdict(dict)
    for line in REDIRECTS.read_text(encoding="utf-8").splitlines():
        if line and not line.startswith("#"):
            old, _, new = line.partition(" ")
            path, fragment = split(old)
            moves[path][fragment] = new
    return moves


def url_of(target: str, old: File, files: Files) -> str:
    path, fragment = split(target)
    file = files.get_file_from_path(path)
    if file and exists(file, fragment):
        return file.url_relative_to(old) + fragment
    log.warning(f"{old.src_uri} redirects to '{target}', which does not exist; correct the target")
    return ""


def exists(file: File, fragment: str) -> bool:
    return file.page is not None and (not fragment or fragment[1:] in (file.page.present_anchor_ids or ()))


def split(link: str) -> tuple[str, str]:
    path, mark, anchor = link.partition("#")
    return path, mark + anchor
