"""A pytest plugin that expects the cases of docs/reference/s3-tests.md to fail, and reports those that pass."""
import fnmatch
import pathlib
import re

import pytest

PAGE = pathlib.Path(__file__).resolve().parents[3] / "docs/reference/s3-tests.md"


def expected():
    """The patterns of the page's tables with their reasons."""
    rows = re.findall(r"^\| (`test_.*?) \| (.*) \|$", PAGE.read_text(encoding="utf-8"), re.M)
    return [(pattern, reason) for names, reason in rows for pattern in re.findall(r"`(test_\S+?)`", names)]


def pytest_collection_modifyitems(items):
    rows = expected()
    for item in items:
        for pattern, reason in rows:
            if fnmatch.fnmatchcase(item.name, pattern) or fnmatch.fnmatchcase(item.originalname, pattern):
                item.add_marker(pytest.mark.xfail(reason=reason, strict=True))
                break
