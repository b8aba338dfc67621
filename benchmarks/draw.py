# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Draws the comparison with SoftHSM2 in docs/reference/benchmarks.md as softhsm.svg beside it. Run it when that table changes."""
import re
from pathlib import Path

import matplotlib
from matplotlib.figure import Figure

PAGE = Path(__file__).resolve().parent.parent / "docs/reference/benchmarks.md"


def ratios() -> dict[str, float]:
    table = next(block for block in PAGE.read_text().split("\n\n") if block.startswith("| times SoftHSM2's speed"))
    return {name.replace("`", ""): float(ratio) for name, ratio in re.findall(r"^\| ([^|]+) \| ([\d.]+) \(", table, re.MULTILINE)}


def main() -> None:
    names, values = zip(*sorted(ratios().items(), key=lambda row: row[1]), strict=True)
    matplotlib.rcParams.update({"svg.fonttype": "none", "svg.hashsalt": "softhsm", "axes.spines.top": False, "axes.spines.right": False})
    figure = Figure(figsize=(8, 4.5), layout="constrained")
    axes = figure.subplots()
    bars = axes.barh(names, [value - 1 for value in values], left=1, color=["C0" if value >= 1 else "C1" for value in values])
    axes.bar_label(bars, [f"{value:.2f}" for value in values], padding=3)
    axes.axvline(1, color="black", linewidth=1)
    axes.set_xscale("log", base=2)
    axes.set(xlabel="FerroHSM's speed in the default mode (SoftHSM2 = 1)", xlim=(min(values) / 1.5, max(values) * 1.5))
    axes.xaxis.set_major_formatter("{x:g}")
    figure.savefig(PAGE.with_name("softhsm.svg"), metadata={"Date": None})


if __name__ == "__main__":
    main()
