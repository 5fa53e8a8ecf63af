"""An MkDocs hook that lets lists be written as for GitHub.

There, a line belongs to a list item if it is indented as far as the item's text, usually by two or three spaces. MkDocs wants four spaces
for each level. With fewer it ends the list, and the numbers of a procedure would begin again after each command.
"""

import re

MARKER = re.compile(r" *(?:[-*]|\d+\.) +")


def on_page_markdown(markdown: str, **_: object) -> str:
    lines: list[str] = []
    # The columns at which the texts of the open list items begin, the outermost first.
    columns: list[int] = []
    fence = ""
    # After a paragraph or an example within an item, MkDocs recognizes the next item only behind an empty line.
    needs_gap = False
    for line in markdown.splitlines():
        text = line.lstrip(" ")
        while text and not fence and columns and len(line) - len(text) < columns[-1]:
            columns.pop()
        marker = None if fence else MARKER.match(line)
        if marker and needs_gap:
            lines.append("")
        lines.append("    " * len(columns) + line[columns[-1] :] if columns and text else line)
        if marker:
            columns.append(marker.end())
            needs_gap = False
        elif not text:
            needs_gap = True
        elif fence and text.rstrip() == fence:
            fence = ""
            needs_gap = True
        elif not fence and (opening := re.match("```+|~~~+", text)):
            fence = opening[0]
    return "\n".join(lines)
