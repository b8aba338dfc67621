// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.disclosure;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.tally.Counter;
import org.ferrohsm.audit.tally.Line;
import org.ferrohsm.audit.tally.Outcome;

/** What a summary says: the totals that it shows, and the bounds that it proves. Both maps keep their order. */
public record Claims(Map<Counter, Long> totals, Map<Counter, Long> bounds) {
    static final int MOST_TOTALS = 1024;
    static final int MOST_BOUNDS = 64;

    /** Only these records always have the tags of their key. */
    private static final Pattern USES = Pattern.compile(
            "SIGN|COSIGN|VERIFY|ENCRYPT|DECRYPT|DIGEST_KEY|APPROVAL_USE|KEY_(READ|FETCH|WRAP|UNWRAP|DERIVE|ENCAPSULATE|DECAPSULATE)");

    /** These have a second record, without tags, for the new key. */
    private static final Pattern MAKES_KEY = Pattern.compile("KEY_(UNWRAP|DERIVE|ENCAPSULATE|DECAPSULATE)");

    /** Only these records tell of an emergency. */
    private static final Set<String> EMERGENCIES = Set.of("APPROVAL_APPROVE", "APPROVAL_USE");

    private static final Map<String, String> NOUNS = Map.of(
            "SIGN", "signature",
            "VERIFY", "verification",
            "ENCRYPT", "encryption",
            "DECRYPT", "decryption",
            "LOGIN", "login");

    /** The totals without which a claim about this counter would mislead. */
    static List<Counter> companions(Counter counter) {
        List<Counter> needed = new ArrayList<>();
        boolean isTagged = !counter.line().tag().isEmpty() && !counter.equals(counter.cut());
        if (counter.outcome() == Outcome.PLAIN) {
            needed.add(counter.with(Outcome.LEASES));
        }
        if (isTagged) {
            needed.add(counter.cut());
            needed.addAll(companions(counter.cut()));
        }
        return needed;
    }

    /** Why these claims cannot be made, whatever the log has. */
    Optional<String> objection() {
        if (totals.isEmpty() && bounds.isEmpty()) {
            return Optional.of("it has no total and no bound");
        }
        if (totals.size() > MOST_TOTALS || bounds.size() > MOST_BOUNDS) {
            return Optional.of("it has over " + MOST_TOTALS + " totals or " + MOST_BOUNDS + " bounds");
        }
        return Stream.concat(totals.keySet().stream(), bounds.keySet().stream())
                .flatMap(counter -> objection(counter).stream())
                .findFirst();
    }

    private Optional<String> objection(Counter counter) {
        String operation = counter.line().operation();
        if (Stream.of(AuditAction.values()).noneMatch(action -> action.name().equals(operation))) {
            return Optional.of("no record of this release has the operation " + operation);
        }
        if (counter.outcome() == Outcome.EMERGENCY && !EMERGENCIES.contains(operation)) {
            return Optional.of(counter + " is always 0, because what is done in an emergency counts as approved: use "
                    + new Counter(new Line("APPROVAL_USE", counter.line().tag()), Outcome.EMERGENCY));
        }
        if (operation.startsWith("KEY_USE_")) {
            return Optional.of("a lease counts under the operation that it covers, such as SIGN");
        }
        if (!counter.line().tag().isEmpty() && !USES.matcher(operation).matches()) {
            return Optional.of("only uses of keys are counted by tag, and " + operation + " is none");
        }
        if (totals.containsKey(counter) && bounds.containsKey(counter)) {
            return Optional.of(counter + " is both shown and bounded");
        }
        for (Counter companion : companions(counter)) {
            if (!totals.containsKey(companion)) {
                return Optional.of(counter + " must be shown with " + companion);
            }
            if (bounds.containsKey(counter)
                    && companion.outcome() == Outcome.LEASES
                    && counter.outcome() == Outcome.PLAIN
                    && total(companion) > 0) {
                return Optional.of(
                        counter + " has no bound, because a crash can leave a lease open: set audit.mode = per-use");
            }
        }
        return Optional.empty();
    }

    private long total(Counter counter) {
        return totals.getOrDefault(counter, 0L);
    }

    /** For a period that no earlier lease reaches into; see {@link Summary#sentences}. */
    public List<String> sentences() {
        return sentences(false);
    }

    /** The claims for people. Companions are folded into what they qualify. */
    List<String> sentences(boolean earlierLeases) {
        Set<Counter> folded = new HashSet<>();
        Stream.concat(totals.keySet().stream(), bounds.keySet().stream())
                .forEach(counter -> folded.addAll(companions(counter)));
        totals.keySet().stream()
                .filter(counter -> !earlierLeases && hasNoOthers(counter))
                .forEach(counter -> folded.add(counter.with(Outcome.PLAIN)));
        List<String> sentences = new ArrayList<>();
        totals.forEach((counter, total) -> {
            if (!folded.contains(counter)) {
                sentences.add(shown(counter, total, earlierLeases) + remark(counter.line()));
            }
        });
        bounds.forEach((counter, bound) -> sentences.add("at most " + counted(counter, bound) + cut(counter)
                + (earlierLeases && counter.outcome() == Outcome.PLAIN ? ", and any number under earlier leases" : "")
                + remark(counter.line())));
        return sentences;
    }

    private String shown(Counter counter, long total, boolean earlierLeases) {
        long leases = counter.outcome() == Outcome.PLAIN ? total(counter.with(Outcome.LEASES)) : 0;
        boolean mayBeMore = counter.outcome() == Outcome.PLAIN
                && (earlierLeases
                        || companions(counter).stream()
                                .anyMatch(each -> each.outcome() == Outcome.LEASES && total(each) > 0));
        return (mayBeMore ? "at least " : "")
                + counted(counter, total)
                + (leases > 0 ? ", in " + plural(leases, "", "lease") : "")
                + cut(counter)
                + (!earlierLeases && hasNoOthers(counter) ? ", and no others" : "");
    }

    /** Where a line does not count what its name suggests. */
    private static String remark(Line line) {
        if (line.tag().isEmpty()) {
            return MAKES_KEY.matcher(line.operation()).matches()
                    ? " (a call counts once for the key that it uses, and once for the key that it makes)"
                    : "";
        }
        return line.operation().equals("KEY_WRAP") ? " (as the wrapping key: exports of such keys do not count)" : "";
    }

    private boolean hasNoOthers(Counter counter) {
        Counter plain = counter.with(Outcome.PLAIN);
        return counter.outcome() == Outcome.APPROVED
                && !counter.line().operation().startsWith("APPROVAL_")
                && totals.containsKey(plain)
                && Stream.of(List.of(plain), companions(plain), companions(counter))
                        .flatMap(List::stream)
                        .allMatch(each -> total(each) == 0);
    }

    private String cut(Counter counter) {
        long more = companions(counter).contains(counter.cut()) ? total(counter.cut()) : 0;
        return more == 0 ? "" : ", and up to " + number(more) + " more with keys that have too many tags to record";
    }

    private static String counted(Counter counter, long count) {
        String operation = counter.line().operation();
        String noun = NOUNS.getOrDefault(operation, operation + " operation");
        String tag = counter.line().tag();
        String keys = tag.isEmpty() ? "" : " with `" + tag + "` keys";
        return switch (counter.outcome()) {
            case LEASES -> plural(count, "", "lease") + " for " + noun + "s" + keys;
            case PLAIN -> plural(count, "", noun) + keys + " without an approval";
            default -> plural(count, counter.outcome() + " ", noun) + keys;
        };
    }

    private static String plural(long count, String adjective, String noun) {
        return number(count) + " " + adjective + noun + (count == 1 ? "" : "s");
    }

    private static String number(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }
}
