"""An MkDocs hook that gives each row in the table of health conditions its name as an anchor. The console links to these anchors."""

import re

from mkdocs.structure.pages import Page

ROW = re.compile(r"<tr>(\s*<td><code>([A-Z_]+)</code></td>)")


def on_page_content(html: str, page: Page, **_: object) -> str:
    return ROW.sub(r'<tr id="\2">\1', html) if page.file.src_uri == "reference/health.md" else html
