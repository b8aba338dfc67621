// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.compliance.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.cli.compliance.archive.Row;
import org.ferrohsm.cli.compliance.archive.Sheet;
import org.ferrohsm.cli.compliance.archive.Table;
import org.ferrohsm.cli.compliance.collect.Collector;
import org.ferrohsm.cli.compliance.collect.Scope;
import org.ferrohsm.cli.compliance.control.Assessment;
import org.ferrohsm.cli.compliance.control.Check;
import org.ferrohsm.cli.compliance.control.Criterion;
import org.ferrohsm.cli.compliance.control.Status;
import org.ferrohsm.cli.compliance.control.Words;

/** The page that a person reads or prints. It has no script and loads nothing, and its links work without the other files. */
public final class Report {
    private final StringBuilder page = new StringBuilder();
    private final Scope scope;
    private final Assessment assessment;
    private final Collector.Origin origin;

    private Report(Scope scope, Collector.Origin origin) {
        this.origin = origin;
        this.scope = scope;
        this.assessment = scope.assessment();
    }

    public static void write(Scope scope, Collector.Origin origin) {
        Report report = new Report(scope, origin);
        report.head();
        for (Status status : Status.values()) {
            report.checks(status);
        }
        report.frameworks();
        report.limits();
        report.evidence();
        report.add("</main></body></html>");
        scope.draft().file("report.html", report.page.toString().getBytes(UTF_8));
    }

    /** The result in a sentence. */
    public static String headline(Assessment assessment) {
        return "Of %d checks, %d are met, %d not met, %d not seen and %d yours to show"
                .formatted(
                        Check.values().length,
                        assessment.with(Status.MET).size(),
                        assessment.with(Status.NOT_MET).size(),
                        assessment.with(Status.NOT_SEEN).size(),
                        assessment.with(Status.YOURS_TO_SHOW).size());
    }

    private void head() {
        add("<!DOCTYPE html><html lang=\"en\"><head><meta charset=\"utf-8\">");
        add("<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'\">");
        add("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">");
        add("<title>FerroHSM evidence, " + Words.day(scope.now()) + "</title><style>" + Style.CSS
                + "</style></head><body><main>");
        add("<p class=\"quiet\">FerroHSM compliance evidence</p><h1>" + headline(assessment) + "</h1><dl>");
        fact("Period", Words.minute(origin.since()) + " to " + Words.minute(scope.until()));
        fact("State", "keys, access and settings on " + Words.minute(scope.now()));
        fact(
                "Tokens",
                origin.tokens().stream()
                        .map(name -> Html.sentence(Words.quoted(name)))
                        .collect(Collectors.joining(", ")));
        fact("Node", Html.sentence(Words.quoted(origin.node())) + ", FerroHSM " + Html.text(origin.version()));
        fact(
                "Audit log",
                "<code>" + origin.log() + "</code>, "
                        + origin.extent()
                                .began()
                                .map(time -> "which began on " + Words.minute(time))
                                .orElse("whose beginning was not seen"));
        if (!origin.extent().missing().isEmpty()) {
            fact(
                    "Missing",
                    origin.extent().missing().stream().map(Html::sentence).collect(Collectors.joining("<br>")));
        }
        add(
                "</dl><p>This is the product's own statement, and not an audit. It is part of a signed archive: run"
                        + " <code>ferrohsm compliance check</code> on that before you rely on it.</p><nav aria-label=\"Contents\">");
        for (Status status : Status.values()) {
            add(Html.link(
                    "#" + Html.anchor(status),
                    title(status) + " (" + assessment.with(status).size() + ")"));
        }
        add(Html.link("#frameworks", "By framework") + Html.link("#limits", "Not claimed")
                + Html.link("#evidence", "Evidence") + "</nav>");
        overview();
    }

    /** Most readers care about one framework. */
    private void overview() {
        add("<table class=\"overview\"><thead><tr><th>framework</th>");
        Arrays.stream(Status.values()).forEach(status -> add("<th class=\"number\">" + status + "</th>"));
        add("</tr></thead><tbody>");
        Criterion.byFramework().forEach((framework, criteria) -> {
            List<Status> results = criteria.stream()
                    .flatMap(criterion -> criterion.checks().stream())
                    .distinct()
                    .map(assessment::status)
                    .toList();
            add("<tr><th scope=\"row\">" + Html.link("#" + Html.anchor(framework), framework) + "</th>");
            Arrays.stream(Status.values())
                    .forEach(status -> add("<td class=\"number\">" + Collections.frequency(results, status) + "</td>"));
            add("</tr>");
        });
        add("</tbody></table>");
    }

    private void fact(String name, String html) {
        add("<dt>" + name + "</dt><dd>" + html + "</dd>");
    }

    private static String title(Status status) {
        return status.toString().substring(0, 1).toUpperCase(Locale.ROOT)
                + status.toString().substring(1);
    }

    private void checks(Status status) {
        String meaning = switch (status) {
            case NOT_MET -> "The evidence contradicts these statements.";
            case NOT_SEEN ->
                "Nothing contradicts these statements, but part of the evidence was out of reach, or there was nothing to test.";
            case YOURS_TO_SHOW ->
                "These are about people, procedures and machines. The archive only has material for them.";
            case MET -> "The evidence was seen, and supports these statements.";
        };
        List<Check> checks = assessment.with(status);
        add("<section id=\"" + Html.anchor(status) + "\"><h2>" + title(status) + "</h2><p class=\"quiet\">"
                + (checks.isEmpty() ? "None." : meaning) + "</p>");
        checks.forEach(check -> check(check, status));
        add("</section>");
    }

    private void check(Check check, Status status) {
        add("<article id=\"" + check + "\"><h3>" + Html.badge(status) + " &middot; " + Html.text(check.requirement())
                + "</h3>");
        if (!assessment.findings(check).isEmpty()) {
            add("<ul>");
            for (Assessment.Shortfall shortfall : assessment.findings(check)) {
                add("<li>" + (shortfall.status() == status ? "" : Html.badge(shortfall.status()) + ": ")
                        + Html.sentence(shortfall.text()) + " "
                        + Html.link(
                                "#" + Html.anchor(shortfall.row()),
                                shortfall.row().toString()) + "</li>");
            }
            if (assessment.unlisted(check) > 0) {
                add("<li>" + Html.link(Sheet.FINDINGS.file(), Sheet.FINDINGS.file()) + " has "
                        + Words.count(assessment.unlisted(check), "more finding") + ".</li>");
            }
            add("</ul>");
        }
        add("<p>"
                + (status == Status.MET
                        ? Html.sentence(assessment.conclusion(check))
                        : "<b>What to do:</b> " + Html.advice(check.remedy()))
                + "</p>");
        add("<p class=\"fine quiet\">Evidence: "
                + check.evidence().stream()
                        .map(sheet -> Html.link("#" + Html.anchor(sheet), sheet.file()))
                        .collect(Collectors.joining(", "))
                + "<br>Check <code>" + check + "</code>, for "
                + Criterion.ALL.stream()
                        .filter(criterion -> criterion.checks().contains(check))
                        .map(Criterion::framework)
                        .distinct()
                        .collect(Collectors.joining(", "))
                + "</p></article>");
    }

    private void frameworks() {
        add("<section id=\"frameworks\"><h2>By framework</h2><p>The same lines are in "
                + Html.link(Sheet.CONTROLS.file(), Sheet.CONTROLS.file())
                + ". A check that is met supports a criterion, and does not fulfil it by itself.</p>");
        Criterion.byFramework().forEach((framework, criteria) -> {
            add(
                    "<h3 id=\"" + Html.anchor(framework) + "\">" + framework
                            + "</h3><div class=\"table narrow\"><table><thead><tr><th>criterion</th><th>check</th><th>status</th></tr></thead><tbody>");
            criteria.forEach(this::criterion);
            add("</tbody></table></div>");
        });
        add("</section>");
    }

    private void criterion(Criterion criterion) {
        String name = "<th scope=\"row\" rowspan=\"" + criterion.checks().size() + "\">" + Html.text(criterion.name())
                + "</th>";
        for (Check check : criterion.checks()) {
            add("<tr>" + (check == criterion.checks().get(0) ? name : "") + "<td>"
                    + Html.link("#" + check, check.requirement()) + "</td><td>" + Html.badge(assessment.status(check))
                    + "</td></tr>");
        }
    }

    private void limits() {
        add("""
                <section id="limits"><h2>Not claimed</h2><ul>
                <li>FerroHSM is not validated or certified, and makes no qualified signatures. The lines for FIPS 140-3 and EN 419221-5 only show readiness; <code>docs/assessor/gaps.md</code> in the manual lists the gaps by area.</li>
                <li>With a validated engine, sealing the store, PINs, the audit log and TLS still stay outside the validated module.</li>
                <li>The mapping to frameworks is the product's own, and no auditor has reviewed it.</li>
                <li>The signature shows that an officer of this store recorded exactly these files in its audit log. It does not show that the officer or the machine was honest.</li>
                </ul></section>""");
    }

    private void evidence() {
        add(
                "<section id=\"evidence\"><h2>Evidence</h2><p>Times are in UTC. Labels, names and reasons are the words of those who chose them."
                        + " Rows are numbered as in a spreadsheet, and those that a finding cites are marked. The files have all rows, and whole identifiers.</p>");
        List<Row> cited = Arrays.stream(Check.values())
                .flatMap(check -> assessment.findings(check).stream())
                .map(Assessment.Shortfall::row)
                .toList();
        for (Sheet sheet : Sheet.values()) {
            if (sheet != Sheet.CONTROLS && sheet != Sheet.FINDINGS) {
                table(sheet, cited);
            }
        }
        List<String> others = scope.draft().otherFiles();
        if (!others.isEmpty()) {
            add("<h3>Other files</h3><p>"
                    + others.stream().map(file -> Html.link(file, file)).collect(Collectors.joining(", ")) + "</p>");
        }
        add("</section>");
    }

    private void table(Sheet sheet, List<Row> cited) {
        Table table = scope.draft().table(sheet);
        Map<Long, Row> rows = new TreeMap<>();
        Stream.concat(table.shown().stream(), cited.stream().filter(row -> row.sheet() == sheet && !row.isHeader()))
                .forEach(row -> rows.put(row.number(), row));
        add("<h3 id=\"" + Html.anchor(sheet) + "\">" + Html.text(sheet.title()) + "</h3><p class=\"fine quiet\">"
                + Html.link(sheet.file(), sheet.file())
                + " has " + (table.size() == 0 ? "no rows" : Words.count(table.size(), "row"))
                + (rows.size() < table.size() ? ", of which " + rows.size() + " are shown" : "") + "."
                + (sheet.comesFromLog() && !origin.gap().isEmpty()
                        ? " <b>It can be incomplete.</b> " + Html.sentence(origin.gap())
                        : "")
                + "</p>");
        if (rows.isEmpty()) {
            return;
        }
        add("<div class=\"table\" tabindex=\"0\" role=\"region\" aria-labelledby=\"" + Html.anchor(sheet)
                + "\"><table><thead><tr><th class=\"number\">row</th>");
        List<Boolean> numeric = IntStream.range(0, sheet.columns().size())
                .mapToObj(column -> Html.areNumbers(rows.values(), column))
                .toList();
        for (int column = 0; column < numeric.size(); column++) {
            add("<th" + (numeric.get(column) ? " class=\"number\">" : ">")
                    + Html.text(sheet.columns().get(column)) + "</th>");
        }
        add("</tr></thead><tbody>");
        for (Row row : rows.values()) {
            add("<tr id=\"" + Html.anchor(row) + (cited.contains(row) ? "\" class=\"cited" : "")
                    + "\"><th scope=\"row\" class=\"number\">" + row.number() + "</th>"
                    + IntStream.range(0, numeric.size())
                            .mapToObj(column -> Html.cell(
                                    sheet.columns().get(column), row.cells().get(column), numeric.get(column)))
                            .collect(Collectors.joining())
                    + "</tr>");
        }
        add("</tbody></table></div>");
    }

    private void add(String html) {
        page.append(html).append('\n');
    }
}
