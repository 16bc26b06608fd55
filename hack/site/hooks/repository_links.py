"""Adds a page for each linked file or folder outside docs, so that the site needs no Git host."""

import posixpath
import re
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File, Files

ROOT = Path(__file__).resolve().parents[3]
DOCS = ROOT / "docs"
CODE_OR_LINK = re.compile(r"(?P<ticks>`+).+?(?P=ticks)|(?<=\]\()(?P<path>[\w.][\w./-]*)(?=[#)])", re.DOTALL)


def on_files(files: Files, config: MkDocsConfig) -> None:
    def add(source: Path) -> None:
        if source.suffix == ".md":
            file = File.generated(config, site_path(source), abs_src_path=str(source))
            pending.append((file, source))
        else:
            file = File.generated(config, site_path(source), content=listing(source))
        files.append(file)

    def rewrite_links(markdown: str, page: Path) -> str:
        def rewrite(match: re.Match[str]) -> str:
            if not match["path"]:
                return match[0]
            target = (page.parent / match["path"]).resolve()
            if not (target.is_relative_to(ROOT) and target.exists()):
                raise PluginError(f"{page.relative_to(ROOT)} links to {match['path']}, which is not in the repository")
            if not target.is_relative_to(DOCS) and site_path(target) not in files.src_uris:
                add(target)
            return posixpath.relpath(site_path(target), posixpath.dirname(site_path(page)) or ".")

        return CODE_OR_LINK.sub(rewrite, markdown)

    pending = [(file, DOCS / file.src_uri) for file in files.documentation_pages()]
    while pending:
        file, source = pending.pop()
        file.content_string = rewrite_links(file.content_string, source)


def site_path(source: Path) -> str:
    if source.is_relative_to(DOCS):
        return source.relative_to(DOCS).as_posix()
    return f"repository/{source.relative_to(ROOT).as_posix().removesuffix('.md')}.md"


def listing(source: Path) -> str:
    """Returns a page that shows a text file, or all files of a folder."""
    blocks = ["---\nsearch: {exclude: true}\n---", f"# `{source.relative_to(ROOT)}`"]
    if source.is_file():
        blocks.append(code_block(source))
    else:
        for file in sorted(filter(Path.is_file, source.rglob("*"))):
            blocks += [f"## `{file.relative_to(source)}`", code_block(file)]
    return "\n\n".join(blocks)


def code_block(file: Path) -> str:
    try:
        return f"`````{file.suffix.lstrip('.')}\n{file.read_text(encoding='utf-8').rstrip()}\n`````"
    except UnicodeDecodeError as error:
        raise PluginError(f"the manual links to {file}, which is not text; move it to docs") from error
