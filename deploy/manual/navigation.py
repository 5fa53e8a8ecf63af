"""An MkDocs hook that derives the navigation from the index of the manual, docs/README.md, so that pages are listed in one place.

Each heading of the index is a section, and a line such as "- Access: [users](...), [tenants](...)" is a group within it. The README of a
folder brings along the pages of that folder that it lists. MkDocs reports a page that is not reached in this way.
"""

import posixpath
import re

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import Files

INDEX = "README.md"
# The folder into which repository.py, which runs before this hook, puts the pages from outside of docs/.
REPOSITORY = "repository/"
PAGE_LINK = re.compile(r"\]\(([^)\s#:]+\.md)[#)]")
GROUP = re.compile(r"- ([^\[:]+): ")

Entry = str | dict[str, list["Entry"]]


class Navigation:
    """Hands out each page once, at the first place that links to it."""

    def __init__(self, files: Files) -> None:
        self.unplaced = {page.src_uri: page.content_string for page in files.documentation_pages() if page.inclusion.is_in_nav()}

    def entries(self) -> list[Entry]:
        introduction, *sections = re.split(r"(?m)^## ", self.unplaced.pop(INDEX))
        outside: list[Entry] = [*sorted((uri for uri in self.unplaced if uri.startswith(REPOSITORY)), key=outside_order)]
        self.unplaced = {uri: text for uri, text in self.unplaced.items() if uri not in outside}
        listed = [entry for section in sections for entry in self.section(section)]
        # The introduction comes last, since it also mentions pages that belong to a section.
        return [{"Start": [INDEX, *self.linked(introduction)]}, *listed, *titled("Repository", outside)]

    def section(self, text: str) -> list[Entry]:
        title, *lines = text.splitlines()
        entries: list[Entry] = []
        for line in lines:
            group = GROUP.match(line)
            entries += titled(group[1], self.linked(line)) if group else self.linked(line)
        return titled(title, entries)

    def linked(self, text: str, folder: str = "") -> list[Entry]:
        entries: list[Entry] = []
        for link in PAGE_LINK.findall(text):
            uri = posixpath.normpath(posixpath.join(folder, link))
            if uri not in self.unplaced or not uri.startswith(folder):
                continue
            page = self.unplaced.pop(uri)
            if posixpath.basename(uri) == INDEX:
                entries += titled(page.splitlines()[0].lstrip("# "), [uri, *self.linked(page, posixpath.dirname(uri))])
            else:
                entries.append(uri)
        return entries


def titled(title: str, entries: list[Entry]) -> list[Entry]:
    return [{title: entries}] if entries else []


def outside_order(uri: str) -> tuple[bool, str]:
    """The repository's own README comes first, as the page of its section."""
    return uri != REPOSITORY + INDEX, uri


def on_files(files: Files, config: MkDocsConfig) -> None:
    config.nav = Navigation(files).entries()
