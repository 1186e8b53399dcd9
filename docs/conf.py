"""Sphinx settings for ``make docs``.

The source folder is the repository, so a relative link works both on the site and in a Git browser.
"""

import sys
from importlib.metadata import version as installed_version
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[1] / "tools"))

project = "tlaverify"
release = installed_version(project)
extensions = ["myst_parser", "sphinx.ext.autodoc", "site_reference"]

root_doc = "docs/index"
include_patterns = [
    "docs/**",
    "specs/*/README.md",
    "bench/*.md",
    "findings/README.md",
    "tests/README.md",
    "ARCHITECTURE.md",
    "CHANGELOG.md",
    "CONTRIBUTING.md",
]
exclude_patterns = [".*", "build", "verifier", "encodings", "obligations"]

myst_heading_anchors = 3
myst_url_schemes = ["http", "https"]
highlight_language = "text"
smartquotes = False  # it would turn the dashes of an option into one

autodoc_default_options = {"members": True}
autodoc_member_order = "bysource"
autodoc_preserve_defaults = True
add_module_names = False
maximum_signature_line_length = 80
python_use_unqualified_type_names = True
toc_object_entries_show_parents = "hide"

html_theme = "furo"
html_title = f"{project} {release}"
html_static_path = ["site/site.css"]
html_css_files = ["site.css"]
html_extra_path = ["site/index.html"]
html_copy_source = False
html_show_copyright = False
