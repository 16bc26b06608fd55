# The site loads nothing from other hosts. A repo_url, web fonts or Mermaid diagrams would make the theme do so.
site_name: GitOpsKafka
site_description: Run Apache Kafka on Kubernetes from a Git repository.
site_url: !ENV [SITE_URL, ""]
docs_dir: ../../docs
site_dir: ../../artifacts/site

theme:
  name: material
  custom_dir: theme
  font: false
  features: [content.code.copy, navigation.footer, navigation.indexes, search.highlight, toc.follow]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: {icon: material/weather-night, name: Switch to dark mode}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: {icon: material/weather-sunny, name: Switch to light mode}
extra_css: [manual.css]
extra_javascript: [search-flags.js]

plugins:
  - search:
      # A field is found without its path. The theme always splits a query at hyphens, so the index must do the same.
      separator: '[\s\-,:;=./()\[\]{}"]+'

markdown_extensions:
  - toc: {permalink: true}
  - sane_lists
  - pymdownx.highlight
  - pymdownx.magiclink
  - pymdownx.saneheaders
  - pymdownx.superfences

hooks:
  - hooks/github_markdown.py
  - hooks/navigation.py
  - hooks/repository_links.py

not_in_nav: /repository/
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
