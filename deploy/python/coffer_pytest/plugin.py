"""The fixture, the marker and the settings that pytest finds through the wheel's entry point."""

from collections.abc import Generator
from typing import Any

import pytest

from coffer_pytest import hosts, redirection, variables
from coffer_pytest.errors import LabError
from coffer_pytest.lab import Lab
from coffer_pytest.options import Options
from coffer_pytest.pool import Pool

SEED = 1
SETTINGS = {
    "config": "the nodes' configuration file, which can declare buckets, keys and queues",
    "region": "the lab's region",
    "zone_ids": "the IDs of the lab's zones, such as use1-az4",
}

POOL = pytest.StashKey[Pool]()
LAB = pytest.StashKey[Lab]()
PATCH = pytest.StashKey[pytest.MonkeyPatch]()

# This must happen before a conftest.py or a test's module makes a client.
redirection.install()


def pytest_addoption(parser: pytest.Parser) -> None:
    for name, description in SETTINGS.items():
        parser.addini(f"coffer_{name}", description)


def pytest_configure(config: pytest.Config) -> None:
    marker = "coffer(zones, zone_ids, nodes, drives, region, config, strict, reset): run the test against a Coffer of this kind"
    config.addinivalue_line("markers", marker)
    config.stash[POOL] = Pool()
    config.add_cleanup(config.stash[POOL].close)


@pytest.fixture  # type: ignore[untyped-decorator, unused-ignore]
def coffer(request: pytest.FixtureRequest) -> Lab:
    """A Coffer without the data or faults of earlier tests. Until the test ends, AWS's clients use it and cannot reach AWS."""
    return _enter(request.node)


def pytest_runtest_setup(item: pytest.Item) -> None:
    """Enters the lab before the test's first fixture, which may use AWS without depending on `coffer`.

    Pytest calls this after it has evaluated the markers that skip a test, and before its own hook sets up the fixtures.
    """
    if "coffer" in getattr(item, "fixturenames", ()) or item.get_closest_marker("coffer"):
        _enter(item)


@pytest.hookimpl(wrapper=True)  # type: ignore[untyped-decorator, unused-ignore]
def pytest_runtest_teardown(item: pytest.Item) -> Generator[None, None, None]:
    """Leaves the lab after the test's last fixture."""
    try:
        yield
    finally:
        if LAB in item.stash:
            item.stash[PATCH].undo()
            del item.stash[LAB]


def _enter(item: pytest.Item) -> Lab:
    if LAB not in item.stash:
        lab = _take(item)
        patch = item.stash[PATCH] = pytest.MonkeyPatch()
        item.stash[LAB] = lab
        variables.point_at(lab, patch)
        redirection.point_at(lab, patch)
        hosts.guard(patch)
    entered: Lab = item.stash[LAB]
    return entered


def _take(item: pytest.Item) -> Lab:
    given: dict[str, Any] = {name: value for name in SETTINGS if (value := item.config.getini(f"coffer_{name}"))}
    try:
        # The marker of a test overrides those of its class and its module.
        for marker in reversed(list(item.iter_markers("coffer"))):
            if marker.args:
                raise ValueError("the marker coffer takes only keyword arguments, as in coffer(zones=3)")
            given.update(marker.kwargs)
        reset = given.pop("reset", True)
        lab: Lab = item.config.stash[POOL].take(Options.of(given, item.config.rootpath), reset)
        lab.seed(SEED)
        return lab
    except (LabError, ValueError) as failure:
        raise pytest.fail.Exception(str(failure), pytrace=False) from None
