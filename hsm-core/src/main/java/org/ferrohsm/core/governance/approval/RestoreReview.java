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
 * The text that the reviewers of a restore read: a headline, and a line for each fact (docs/spec/approval.md, "The
 * review of a restore"). It is stored as the request's description, so the votes cover it.
 */
public record RestoreReview(String action, List<Fact> facts) {
    /** The title of the fact that names who ran the restore. */
    public static final String BY = "By";

    private static final Pattern FACT = Pattern.compile("([A-Z][a-z ]{1,8}): (.*)");

    /**
     * One line of the review. Several facts can have the same title. The text is reduced to one line, so that a label
     * in it cannot be mistaken for another fact.
     */
    public record Fact(String title, String text) {
        public Fact {
            text = Printable.line(text);
        }
    }

    /**
     * Parses the description of a request to review a restore; empty for any other request. A review that an earlier
     * release opened has no facts.
     */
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

    /**
     * Parses one line. A request file is untrusted, so a line that does not begin with a short title is kept whole, as
     * a fact without a title.
     */
    private static Fact fact(String line) {
        Matcher parts = FACT.matcher(line);
        return parts.matches() ? new Fact(parts.group(1), parts.group(2)) : new Fact("", line);
    }

    /** Returns the account that ran the restore, by the name that it had on the machine where it ran. */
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
