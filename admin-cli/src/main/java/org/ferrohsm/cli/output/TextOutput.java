// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.output;

import java.io.PrintWriter;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Results as text. */
public final class TextOutput implements Output {
    private static final String GAP = "  ";
    /** What a terminal has at least. */
    private static final int COLUMNS = 80;
    /** A longer cell widens only its own row. */
    private static final int WIDEST_COLUMN = 120;

    private final PrintWriter out;
    private final PrintWriter err;

    public TextOutput(PrintWriter out, PrintWriter err) {
        this.out = out;
        this.err = err;
    }

    @Override
    public void table(List<String> columns, List<Map<String, Object>> rows) {
        if (rows.isEmpty()) {
            return;
        }
        List<String> titles = columns.stream().map(TextOutput::title).toList();
        List<List<String>> cells = rows.stream()
                .map(row -> columns.stream()
                        .map(column -> PlainText.cell(text(row.getOrDefault(column, ""))))
                        .toList())
                .toList();
        int[] widths = new int[columns.size()];
        for (int i = 0; i < widths.length; i++) {
            int column = i;
            widths[i] = cells.stream()
                    .mapToInt(row -> row.get(column).length())
                    .filter(length -> length <= WIDEST_COLUMN)
                    .max()
                    .orElse(0);
            widths[i] = Math.max(widths[i], titles.get(i).length());
        }
        line(titles, widths);
        cells.forEach(row -> line(row, widths));
    }

    @Override
    public void details(Map<String, Object> fields) {
        int width = fields.keySet().stream()
                .mapToInt(name -> title(name).length())
                .max()
                .orElse(0);
        fields.forEach((name, value) -> {
            String title = title(name);
            for (String line : lines(value, COLUMNS - width - GAP.length())) {
                out.println((padded(title, width) + GAP + line).stripTrailing());
                title = "";
            }
        });
    }

    /** What stands under a title: a value that has lines keeps them. */
    private static List<String> lines(Object value, int columns) {
        if (value instanceof OutsideText outside) {
            return PlainText.folded(outside.text(), columns);
        }
        return value instanceof String text && text.contains("\n")
                ? text.lines().map(PlainText::line).toList()
                : List.of(text(value));
    }

    @Override
    public void stream(Iterator<Map<String, Object>> things, LineFormat line) {
        while (things.hasNext() && !out.checkError()) {
            print(line.format(things.next()));
        }
    }

    @Override
    public void statement(List<String> lines, Map<String, Object> fields) {
        print(lines);
    }

    private void print(List<String> lines) {
        lines.forEach(line -> out.println(PlainText.line(line)));
    }

    @Override
    public void error(ExitFailure failure) {
        err.println("ferrohsm: " + PlainText.paragraph(failure.message()));
    }

    private void line(List<String> cells, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            line.append(i == 0 ? "" : GAP).append(padded(cells.get(i), widths[i]));
        }
        out.println(line.toString().stripTrailing());
    }

    /** A value on one line. */
    public static String text(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(TextOutput::text).collect(Collectors.joining(", "));
        }
        if (value instanceof Boolean yes) {
            return yes ? "yes" : "no";
        }
        return PlainText.line(value.toString());
    }

    /** A value in a line of {@code name=value} pairs, where it must not pass for another pair. */
    public static String fieldValue(Object value) {
        return text(value).replaceAll("(\\h[^\\h=]*)=", "$1\\\\u{3d}");
    }

    /** {@code publicKey} as {@code PUBLIC KEY}. */
    private static String title(String name) {
        return name.replaceAll("([A-Z])", " $1").toUpperCase(Locale.ROOT);
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(Math.max(0, width - text.length()));
    }
}
