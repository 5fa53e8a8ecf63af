"""An MkDocs hook that makes the search list the pages for users and operators before those for contributors."""

from mkdocs.structure.pages import Page

FOR_CONTRIBUTORS = ("design/", "repository/")


def on_page_markdown(_markdown: str, page: Page, **_: object) -> None:
    if page.file.src_uri.startswith(FOR_CONTRIBUTORS):
        page.meta = {"search": {"boost": 0.2}, **page.meta}
