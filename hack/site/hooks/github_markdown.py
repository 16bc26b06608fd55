"""Renders anchors and backslash escapes as GitHub does, where Python-Markdown differs."""

import re
from collections import Counter

from mkdocs.config.defaults import MkDocsConfig

CODE_OR_ESCAPE = re.compile(r"(?P<ticks>`+).+?(?P=ticks)|\\(?P<escaped>.)", re.DOTALL)
TABLE_CELL = re.compile(r"<td\b.*?</td>", re.DOTALL)

anchors_of_page: Counter[str] = Counter()


def on_config(config: MkDocsConfig) -> None:
    config.mdx_configs["toc"]["slugify"] = next_anchor


def on_page_markdown(markdown: str, **_: object) -> str:
    anchors_of_page.clear()
    return CODE_OR_ESCAPE.sub(replace_unsupported_escape, markdown)


def on_page_content(html: str, **_: object) -> str:
    """Unescapes the pipes in the code spans of tables."""
    return TABLE_CELL.sub(lambda cell: cell[0].replace(r"\|", "|"), html)


def next_anchor(heading: str, separator: str) -> str:
    anchor = re.sub(r"[^\w -]", "", heading.lower()).replace(" ", separator)
    repetitions = anchors_of_page[anchor]
    anchors_of_page[anchor] += 1
    return f"{anchor}-{repetitions}" if repetitions else anchor


def replace_unsupported_escape(match: re.Match[str]) -> str:
    character = match["escaped"]
    return f"&#{ord(character)};" if character and character in "\"$%&',/:;<=?@^~" else match[0]
