// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.ferrohsm.core.text.Printable;

/**
 * What the reviewers of a restore read. It is the request's description, so their votes cover it, and earlier releases can show it: the
 * headline, and a line for each fact (docs/spec/approval.md, "The review of a restore").
 */
public record RestoreReview(String action, List<Fact> facts) {
    /** The title of the fact that names who has restored. */
    public static final String BY = "By";

    private static final Pattern FACT = Pattern.compile("([A-Z][a-z ]{1,8}): (.*)");

    /** Several facts can have one title. The text is one line, so that a label in it cannot pass for another fact. */
    public record Fact(String title, String text) {
        public Fact {
            text = Printable.line(text);
        }
    }

    /** Empty for any other request. A review that an earlier release has opened has no facts. */
    public static Optional<RestoreReview> of(Request request) {
        if (!request.isReview() || request.subject().object() != null) {
            return Optional.empty();
        }
        String[] lines = Objects.toString(request.description(), "").split("\n", -1);
        return Optional.of(new RestoreReview(
                lines[0],
                List.of(lines).subList(1, lines.length).stream()
                        .map(RestoreReview::fact)
                        .toList()));
    }

    /** A request's file can come from anywhere, so a line without a short title stays whole. */
    private static Fact fact(String line) {
        Matcher parts = FACT.matcher(line);
        return parts.matches() ? new Fact(parts.group(1), parts.group(2)) : new Fact("", line);
    }

    /** The account that has restored, by the name that it had on that machine. */
    public Optional<String> by() {
        return facts.stream()
                .filter(fact -> fact.title.equals(BY))
                .map(Fact::text)
                .findFirst();
    }

    public String description() {
        return action
                + facts.stream()
                        .map(fact -> "\n" + fact.title + ": " + fact.text)
                        .collect(Collectors.joining());
    }
}
