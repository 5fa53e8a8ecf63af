# The site that deploy/bin/manual builds from docs/. The navigation is not listed here: navigation.py reads it from docs/README.md.
site_name: Coffer manual
docs_dir: !ENV MANUAL_PAGES

# Each warning fails the build.
strict: true
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

theme:
  name: material
  custom_dir: theme
  logo: icon.svg
  favicon: icon.svg
  # The theme would load its fonts from another host.
  font: false
  features: [content.code.copy, navigation.indexes, navigation.prune, navigation.tabs, navigation.footer, search.highlight]
  palette:
    - media: "(prefers-color-scheme)"
      toggle: {icon: material/brightness-auto, name: Use light colors}
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: white
      toggle: {icon: material/brightness-7, name: Use dark colors}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: black
      toggle: {icon: material/brightness-4, name: Use the system's colors}
extra_css: [manual.css]
extra:
  # The logo would link to the folder, which a browser shows as a list of files if the site is opened from disk.
  homepage: index.html
  # These run before the theme's own script.
  polyfills: [search-names.js]

# The theme's source maps and its search in other languages would add 2 MB to each package.
exclude_docs: |
  *.map
  /assets/javascripts/lunr/

plugins:
  - offline
  - search:
      # A search for "credentials" also finds root-credentials. A name such as QUORUM_LOST stays one word.
      separator: '[\s\-,:=/()\[\]"]+|\.(?!\d)'

hooks: [repository.py, navigation.py, lists.py, conditions.py, ranking.py, offline.py, theme_license.py]

markdown_extensions:
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      # Headings get the anchors that they have on GitHub, so that one link works in both places.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
