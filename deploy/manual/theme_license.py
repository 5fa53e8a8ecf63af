"""An MkDocs hook that puts the theme's license and version beside its scripts and styles, which the packages redistribute."""

from importlib import metadata
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig


def on_post_build(config: MkDocsConfig) -> None:
    theme = metadata.distribution("mkdocs-material")
    [license_file] = [file for file in theme.files or [] if file.match("*.dist-info/licenses/LICENSE")]
    assets = Path(config.site_dir, "assets")
    (assets / "LICENSE").write_bytes(license_file.read_binary())
    (assets / "version").write_text(theme.version + "\n", encoding="utf-8")
