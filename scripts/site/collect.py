# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""collect.py FOLDER: copies README.md and all that its links reach to FOLDER, and adds the site's navigation.

The files keep their paths, so links need no change. Sphinx offers a linked source file as a download.
"""
import os
import re
import shutil
import sys
from pathlib import Path

HOME = Path("README.md")
INDEX = Path("docs/README.md")
INTERNALS = {Path("docs/spec"): "Specifications", Path("docs/adr"): "Decisions"}
LINK = re.compile(r'(?:\]\(|<img src=")([^)"#:\s]+)[)"#]')


def links(page: Path, text: str) -> list[Path]:
    """Leaves out broken links, which Sphinx reports."""
    targets = [Path(os.path.normpath(page.parent / link)) for link in LINK.findall(text)]
    return [target for target in targets if target.exists()]


def toctree(pages: list[Path], option: str) -> str:
    return "\n".join(["", "```{toctree}", option, *(f"/{page.with_suffix('')}" for page in pages), "```", ""])


def listing(folder: Path, files: list[Path]) -> str:
    """The page that a link to a folder leads to."""
    pages = [file for file in files if file.suffix == ".md"]
    others = "".join(f"- [{file.name}]({folder.name}/{file.name})\n" for file in files if file not in pages)
    return f"# {INTERNALS.get(folder, folder)}\n{toctree(pages, ':maxdepth: 1')}\n{others}"


def navigation() -> str:
    """The sidebar has the sections of the index. Each page is in the first that names it."""
    sections = {}
    placed = {HOME}
    for heading, text in re.findall(r"(?ms)^## (.*?)$(.*?)(?=^## |\Z)", INDEX.read_text(encoding="utf-8")):
        pages = dict.fromkeys(links(INDEX, text))
        sections[heading] = [page for page in pages if page.suffix == ".md" and page not in placed and page.parent not in INTERNALS]
        placed.update(pages)
    sections["Specifications and decisions"] = list(INTERNALS)
    return toctree([INDEX], ":hidden:") + "".join(toctree(pages, f":hidden:\n:caption: {name}") for name, pages in sections.items())


def collect(path: Path, destination: Path) -> None:
    copy = destination / (f"{path}.md" if path.is_dir() else path)
    if copy.exists():
        return
    copy.parent.mkdir(parents=True, exist_ok=True)
    if path.is_dir():
        reached = sorted(file for file in path.iterdir() if file.is_file())
        copy.write_text(listing(path, reached), encoding="utf-8")
    else:
        shutil.copy(path, copy)
        reached = links(path, path.read_text(encoding="utf-8")) if path.suffix == ".md" else []
    for each in reached:
        collect(each, destination)


if __name__ == "__main__":
    collect(HOME, Path(sys.argv[1]))
    with Path(sys.argv[1], HOME).open("a", encoding="utf-8") as home:
        home.write(navigation())
