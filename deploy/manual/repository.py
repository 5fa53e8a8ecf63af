"""An MkDocs hook that gives links out of docs/ a target: it adds the files that they name to the site, below repository/.

A Markdown file becomes an ordinary page, whose own links are followed in turn. Any other file is shown as a listing, and a folder as its
README or as the names in it. A link to something that does not exist is left as it is, for MkDocs to report.
"""

import os
import posixpath
import re
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files, InclusionLevel

FOLDER = "repository"
# Code comes first among the alternatives, so that a link in an example is matched as a part of that example.
CODE_OR_LINK = re.compile(r"(?ms:^ *```.*?^ *```$)|`[^`\n]*`|\]\((?P<path>[^)\s#:]+)(?P<anchor>#[^)\s]*)?\)")


class Site:
    """The pages of the site, by the files of the checkout that they show."""

    def __init__(self, files: Files, config: MkDocsConfig) -> None:
        self.files = files
        self.config = config
        self.docs = Path(config.docs_dir).resolve()
        self.checkout = self.docs.parent

    def redirect_links(self, page: File, source: Path) -> None:
        def redirected(match: re.Match[str]) -> str:
            if not match["path"]:
                return match[0]
            target = Path(os.path.normpath(source.parent / match["path"]))
            if not target.exists() or not target.is_relative_to(self.checkout):
                return match[0]
            path = posixpath.relpath(self.uri_of(target), posixpath.dirname(page.src_uri) or ".")
            return f"]({path}{match['anchor'] or ''})"

        page.content_string = CODE_OR_LINK.sub(redirected, page.content_string)

    def uri_of(self, target: Path) -> str:
        """Returns where the site has a file or folder, and adds it if necessary."""
        if (target / "README.md").is_file():
            target /= "README.md"
        if target.is_relative_to(self.docs):
            return target.relative_to(self.docs).as_posix()
        name = target.relative_to(self.checkout)
        # MkDocs leaves out names that begin with a dot, such as .ci.
        uri = posixpath.join(FOLDER, *(part.lstrip(".") for part in name.parts)).removesuffix(".md") + ".md"
        if self.files.get_file_from_path(uri) is None:
            self.add(uri, target)
        return uri

    def add(self, uri: str, source: Path) -> None:
        page = File(uri, None, self.config.site_dir, self.config.use_directory_urls)
        self.files.append(page)
        if source.suffix == ".md":
            page.content_string = source.read_text(encoding="utf-8")
            self.redirect_links(page, source)
        else:
            page.content_string = self.listing(source)
            page.inclusion = InclusionLevel.NOT_IN_NAV

    def listing(self, source: Path) -> str:
        text = "\n".join(sorted(os.listdir(source))) if source.is_dir() else source.read_text(encoding="utf-8")
        fence = "`" * max([3, *(len(run) + 1 for run in re.findall("`+", text))])
        return (
            "---\nsearch: {exclude: true}\nhide: [navigation, toc]\n---\n"
            f"# `{source.relative_to(self.checkout)}`\n\n"
            f"This {'folder' if source.is_dir() else 'file'} is in Coffer's source repository.\n\n"
            f"{fence}{source.suffix.lstrip('.')}\n{text.rstrip()}\n{fence}\n"
        )


def on_files(files: Files, config: MkDocsConfig) -> None:
    site = Site(files, config)
    for page in files.documentation_pages():
        site.redirect_links(page, site.docs / page.src_uri)
