#!/usr/bin/python3
"""Checks that every relative link and anchor in the READMEs and in doc/ resolves.

usage: links.py [ROOT]    ROOT is the source tree, or the directory of the installed manual
"""
import re
import sys
from collections import Counter
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from urllib.parse import unquote, urlsplit

from markdown_it import MarkdownIt
from markdown_it.token import Token


@cache
def parse(page: Path) -> list[Token]:
    return MarkdownIt().enable("table").parse(page.read_text(encoding="utf-8"))


def find_attributes(page: Path, *names: str) -> Iterator[tuple[int, str]]:
    """Yields the values of these attributes, in Markdown and in HTML, with their block's line."""
    in_html = re.compile(rf"""\s(?:{"|".join(names)})=["']([^"']*)""")
    line = 1
    for block in parse(page):
        line = block.map[0] + 1 if block.map else line
        for token in block.children or [block]:
            if token.type.startswith("html_"):
                yield from ((line, value) for value in in_html.findall(token.content))
            yield from ((line, str(token.attrs[name])) for name in names if name in token.attrs)


@cache
def list_anchors(page: Path) -> set[str]:
    """Returns the explicit anchors of a page, and those that GitHub derives from its headings."""
    anchors = {value for _, value in find_attributes(page, "id", "name")}
    seen: Counter[str] = Counter()
    tokens = parse(page)
    for opening, heading in zip(tokens, tokens[1:]):
        if opening.type != "heading_open":
            continue
        text = "".join(t.content for t in heading.children if t.type in ("text", "code_inline"))
        slug = re.sub(r"[^\w -]", "", text.lower()).replace(" ", "-")
        anchors.add(f"{slug}-{seen[slug]}" if seen[slug] else slug)
        seen[slug] += 1
    return anchors


def check_link(page: Path, link: str) -> str | None:
    """Returns what is wrong with a link, or None."""
    url = urlsplit(link)
    if url.scheme or url.netloc:
        return None
    if url.path.startswith("/"):
        return "the path must be relative to the page"
    target = page.parent / unquote(url.path) if url.path else page
    if not target.exists():
        return "no such file"
    if url.fragment and target.suffix == ".md":
        return None if unquote(url.fragment) in list_anchors(target) else "no such heading"
    return None


def main() -> int:
    root = Path(sys.argv[1] if len(sys.argv) > 1 else ".")
    pages = [*root.glob("README.md"), *root.glob("tests/README.md"), *root.glob("tests/loops/*.md"),
             *sorted(root.glob("doc/**/*.md"))]
    if not pages:
        sys.exit(f"links.py: no pages found in {root}")
    status = 0
    for page in pages:
        for line, link in find_attributes(page, "href", "src"):
            if problem := check_link(page, link):
                print(f"{page}:{line}: broken link {unquote(link)}: {problem}", file=sys.stderr)
                status = 1
    return status


if __name__ == "__main__":
    sys.exit(main())
