"""The rows of the manual's tables of limits, and the numbers in them."""

import re

from effects.inventory import CHECKOUT

# None stands for all sections of a page.
SECTIONS = {"limits.md": None, "kms-api.md": "Limits", "sqs-api.md": "Limits", "batch.md": "Limits"}
UNITS = {"": 1, "million": 10**6, "KiB": 1 << 10, "MiB": 1 << 20, "GiB": 1 << 30, "TiB": 1 << 40}


def rows_of(text, only=None):
    """The item and the limit of each row, without links."""
    for section in re.sub(r"\[([^]]*)]\([^)]*\)", r"\1", text).split("\n## "):
        heading = section.partition("\n")[0]
        for table in re.findall(r"(?m)(?:^\|.*\n)+", section + "\n") if only in (None, heading) else []:
            for line in table.splitlines()[2:]:
                item, limit = (cell.strip() for cell in line.split("|")[1:3])
                yield heading, item, limit


def rows():
    """The limits by "PAGE/SECTION: ITEM"."""
    return {f"{page.removesuffix('.md')}/{heading}: {item}": limit for page, only in SECTIONS.items()
            for heading, item, limit in rows_of((CHECKOUT / "docs/reference" / page).read_text(), only)}


def numbers(limit):
    found = re.findall(rf"(?<![\w.])(\d+(?:,\d{{3}})*)(?: ({'|'.join(filter(None, UNITS))}))?", limit)
    return [int(digits.replace(",", "")) * UNITS[unit] for digits, unit in found]
