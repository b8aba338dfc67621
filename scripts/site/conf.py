# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Sphinx's settings. Nothing here may make a page load anything from another host."""
from pathlib import Path

project = html_title = "FerroHSM"
root_doc = "README"

extensions = ["myst_parser"]
myst_enable_extensions = ["html_image"]
myst_heading_anchors = 6
smartquotes = False
highlight_language = "none"
# Examples leave parts out, and only the pages of the index are in the sidebar.
suppress_warnings = ["misc.highlighting_failure", "toc.not_included"]

html_theme = "furo"
html_search_scorer = str(Path(__file__).with_name("scorer.js"))
html_copy_source = html_show_copyright = html_use_index = False
