# The conda-forge packages that site.sh installs.
dependencies:
  - python=3.12.15
  - mkdocs=1.6.1
  - mkdocs-material=9.7.6
  - markdown=3.11.0
  - pymdown-extensions=10.21.0
  - pygments=2.21.0
  - mypy=1.20.0
  - ruff=0.16.9
