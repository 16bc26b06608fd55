"""Builds the navigation from the tables of docs/README.md, and ranks the pages for the search."""

import re
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.pages import Page

type Entry = str | dict[str, str | list[Entry]]

FIRST_CELL = re.compile(r"^\| \[(.+?)\]\((.+?\.md)\)", re.MULTILINE)
# A reader who searches for a task needs its guide before the reference, and the reasons for the design last.
SEARCH_BOOSTS = {"guides": 2.0, "troubleshooting.md": 1.5, "decisions": 0.2, "repository": 0.2}


def on_config(config: MkDocsConfig) -> None:
    docs = Path(config.docs_dir)
    navigation: list[Entry] = [{"Overview": "README.md"}]
    for section in (docs / "README.md").read_text(encoding="utf-8").split("\n## ")[1:]:
        heading = section.partition("\n")[0]
        navigation.append({heading: [entry(docs, title, path) for title, path in FIRST_CELL.findall(section)]})
    config["nav"] = navigation


def on_page_markdown(markdown: str, page: Page, **_: object) -> str:
    if boost := SEARCH_BOOSTS.get(page.file.src_uri.partition("/")[0]):
        page.meta.setdefault("search", {"boost": boost})
    # MkDocs finds the title only in the first block, and a generated page starts with a comment.
    return re.sub(r"\A<!--.*-->\s*", "", markdown)


def entry(docs: Path, title: str, path: str) -> Entry:
    if path.startswith("../"):  # repository_links.py adds these pages.
        return {title: path.replace("../", "repository/", 1)}
    if path.endswith("/README.md"):
        rows = FIRST_CELL.findall((docs / path).read_text(encoding="utf-8"))
        return {title: [path, *(path.removesuffix("README.md") + name for _, name in rows)]}
    return {title: path}
