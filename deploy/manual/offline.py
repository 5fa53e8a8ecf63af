"""An MkDocs hook that lets the site work without a network, also when it is opened from a folder.

The theme searches in a web worker, but a browser starts no worker from a file: URL. The theme's answer is a script from another host. This
hook replaces that script with one that holds the worker's source and starts it from memory.
"""

import json
import logging
import re
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.pages import Page

SCRIPT = "search/worker-from-memory.js"
STARTER = """if (location.protocol === 'file:') {
  window.Worker = class extends Worker {
    constructor() {
      super(URL.createObjectURL(new Blob([%s], {type: 'text/javascript'})));
    }
  };
}
"""
REMOTE_RESOURCE = re.compile(r'<(?:\w+ [^>]*\bsrc|link [^>]*\bhref)="((?:https?:)?//[^"]*)"')

log = logging.getLogger("mkdocs.hooks.offline")


def on_config(config: MkDocsConfig) -> None:
    config.extra["polyfills"] = [SCRIPT, *(script for script in config.extra["polyfills"] if "://" not in script)]
    # These are for a public web server: the page for errors has absolute links, and the site map needs the site's address.
    config.theme.static_templates.clear()


def on_post_page(output: str, page: Page, **_: object) -> None:
    for url in REMOTE_RESOURCE.findall(output):
        log.warning("The page '%s' loads %s from another host.", page.file.src_uri, url)


def on_post_build(config: MkDocsConfig) -> None:
    site = Path(config.site_dir)
    [worker] = site.glob("assets/javascripts/workers/search.*.js")
    (site / SCRIPT).write_text(STARTER % json.dumps(worker.read_text(encoding="utf-8")), encoding="utf-8")
