"""The ahead-of-time cache stays valid after pip has installed the wheel."""

import os
import subprocess

from coffer_pytest import installation


def assert_cache_is_used(launcher):
    subprocess.run([launcher, "version"], env={**os.environ, "COFFER_JAVA_OPTS": "-XX:AOTMode=on"}, check=True)


def test_times_are_put_back():
    launcher = installation.launcher()
    assert launcher.is_relative_to(installation.BUNDLED)
    assert_cache_is_used(launcher)


def test_a_read_only_installation_is_copied(monkeypatch, tmp_path):
    in_place = installation._in_place

    def unless_bundled(folder):
        if folder == installation.BUNDLED:
            raise PermissionError(folder)
        return in_place(folder)

    monkeypatch.setattr(installation, "_in_place", unless_bundled)
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    launcher = installation.launcher()
    assert launcher.is_relative_to(tmp_path)
    assert installation.launcher() == launcher
    assert_cache_is_used(launcher)
