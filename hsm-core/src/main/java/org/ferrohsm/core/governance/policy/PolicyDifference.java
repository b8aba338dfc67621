// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.time.DayOfWeek;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One difference between two policies.
 *
 * @param change "added", "removed" or "changed"
 * @param what a rule's name, or one of "format", "default", "administration" and "lifecycle"
 * @param line the line on which the rule begins in the document that has it; 0 if this is not about a rule
 * @param details the changed settings, such as {@code approvals 2 → 1 of release}; all settings if the whole part is
 *     added or removed
 */
public record PolicyDifference(String change, String what, int line, List<String> details) {
    private static final String NONE = "(none)";
    private static final String ANY = "(any)";
    private static final String APPROVALS = "approvals";
    private static final Pattern ONE_GROUP = Pattern.compile("([0-9]+) of (\\S+) → ([0-9]+) of \\2");

    /** One setting in words. A setting that has its default value is shown only if it changes. */
    private record Term(String name, String value, boolean isDefault) {
        static Term of(String name, Collection<?> values, String otherwise) {
            return values.isEmpty()
                    ? new Term(name, otherwise, true)
                    : new Term(
                            name,
                            values.stream()
                                    .map(Object::toString)
                                    .distinct()
                                    .sorted()
                                    .collect(Collectors.joining(", ")),
                            false);
        }

        static Term of(String name, Optional<String> value, String otherwise) {
            return new Term(
                    name, value.orElse(otherwise), value.orElse(otherwise).equals(otherwise));
        }
    }

    /** Names the part that differs, such as {@code rule release}. */
    public String title() {
        return line == 0 ? what : "rule " + what;
    }

    /**
     * Lists the differences between two policies. If {@code before} is empty, all of {@code after} is listed as added.
     * The version numbers are not compared.
     */
    public static List<PolicyDifference> between(Optional<PolicyDocument> before, PolicyDocument after) {
        List<PolicyDifference> all = new ArrayList<>();
        before.map(PolicyDocument::format)
                .filter(format -> format != after.format())
                .ifPresent(format -> all.add(new PolicyDifference(
                        "changed", "format", 0, List.of("version " + format + " → " + after.format()))));
        compare(all, "default", 0, before.map(PolicyDifference::byDefault), byDefault(after));
        compare(all, "administration", 0, before.map(PolicyDifference::administration), administration(after));
        compareLifecycles(all, before.map(PolicyDocument::lifecycle).orElse(List.of()), after.lifecycle());
        Map<String, PolicyRule> added = new LinkedHashMap<>();
        after.rules().forEach(rule -> added.put(rule.name(), rule));
        for (PolicyRule rule : before.map(PolicyDocument::rules).orElse(List.of())) {
            PolicyRule next = added.remove(rule.name());
            if (next == null) {
                all.add(new PolicyDifference("removed", rule.name(), rule.line(), List.of(inWords(terms(rule)))));
            } else {
                compare(all, rule.name(), next.line(), Optional.of(terms(rule)), terms(next));
            }
        }
        added.values().forEach(rule -> compare(all, rule.name(), rule.line(), Optional.empty(), terms(rule)));
        return all;
    }

    private static void compare(
            List<PolicyDifference> all, String what, int line, Optional<List<Term>> before, List<Term> after) {
        if (before.isEmpty()) {
            all.add(new PolicyDifference("added", what, line, List.of(inWords(after))));
            return;
        }
        List<String> details = new ArrayList<>();
        for (int i = 0; i < after.size(); i++) {
            Term old = before.get().get(i);
            if (!old.value.equals(after.get(i).value)) {
                String change = old.value + " → " + after.get(i).value;
                Matcher sameGroup = ONE_GROUP.matcher(change);
                details.add(old.name + " " + (sameGroup.matches() ? sameGroup.replaceFirst("$1 → $3 of $2") : change));
            }
        }
        if (!details.isEmpty()) {
            all.add(new PolicyDifference("changed", what, line, details));
        }
    }

    /** Compares the lifecycle rules. They have no names, so a changed rule is shown as one removed and one added. */
    private static void compareLifecycles(
            List<PolicyDifference> all, List<LifecycleRule> before, List<LifecycleRule> after) {
        List<String> details = new ArrayList<>();
        before.stream()
                .filter(rule -> !after.contains(rule))
                .forEach(rule -> details.add("no longer " + inWords(rule)));
        after.stream().filter(rule -> !before.contains(rule)).forEach(rule -> details.add("now " + inWords(rule)));
        if (!details.isEmpty()) {
            all.add(new PolicyDifference("changed", "lifecycle", 0, details));
        }
    }

    private static String inWords(LifecycleRule rule) {
        List<Term> terms = new ArrayList<>();
        terms.add(
                new Term("for", rule.tags().isEmpty() ? "all keys" : "tags " + String.join(", ", rule.tags()), false));
        for (LifecycleRule.Term term : LifecycleRule.Term.values()) {
            terms.add(Term.of(term.toString(), rule.term(term).map(Durations::text), NONE));
        }
        terms.add(Term.of("hold", rule.hold().map(PolicyDifference::quoted), NONE));
        if (rule.forbidsRecovery()) {
            terms.add(new Term("recover", "deny", false));
        }
        return inWords(terms);
    }

    private static String inWords(List<Term> terms) {
        return terms.stream()
                .filter(term -> !term.isDefault)
                .map(term -> term.name + " " + term.value)
                .collect(Collectors.joining("; "));
    }

    private static List<Term> byDefault(PolicyDocument policy) {
        return List.of(new Term("effect", policy.allowsByDefault() ? "allow" : "deny", false));
    }

    private static List<Term> administration(PolicyDocument policy) {
        List<Term> terms = approval(Optional.of(policy.administration()));
        terms.add(new Term("operations", "(all)", false));
        terms.add(Term.of("except", policy.excepted(), NONE));
        boolean approved = policy.administered().contains(GovernedOperation.BACKUP);
        terms.add(new Term("backups", approved ? "approve" : "allow", false));
        return terms;
    }

    private static List<Term> terms(PolicyRule rule) {
        List<Term> terms = new ArrayList<>(List.of(
                new Term("effect", rule.deny() ? "deny" : "allow", !rule.deny()),
                Term.of("operations", rule.operations(), NONE),
                Term.of("tags", rule.keys().tags(), ANY),
                Term.of("classes", rule.keys().classes(), ANY),
                Term.of("labels", quoted(rule.keys().labels()), ANY)));
        terms.addAll(approval(Optional.ofNullable(rule.approval())));
        terms.add(Term.of("mechanisms", rule.mechanisms(), ANY));
        terms.add(Term.of("formats", rule.formats(), "(not named)"));
        terms.add(Term.of("accounts", quoted(rule.accounts()), ANY));
        terms.add(Term.of(
                "times", rule.times().stream().map(PolicyDifference::inWords).toList(), ANY));
        terms.add(Term.of(
                "limits", rule.limits().stream().map(PolicyDifference::inWords).toList(), NONE));
        Optional<RuleModule> module = Optional.ofNullable(rule.module());
        terms.add(Term.of("module", module.map(RuleModule::sha256), NONE));
        terms.add(Term.of(
                "sees-data", module.filter(each -> each.seesData() > 0).map(each -> each.seesData() + " bytes"), NONE));
        approval(module.map(RuleModule::approval))
                .forEach(term -> terms.add(new Term("module's " + term.name, term.value, term.isDefault)));
        return terms;
    }

    private static List<Term> approval(Optional<ApprovalTerms> terms) {
        return new ArrayList<>(List.of(
                Term.of(APPROVALS, terms.map(each -> each.quorum().toString()), NONE),
                Term.of("passkeys", terms.map(each -> each.passkeys() ? "allow" : "deny"), "deny"),
                Term.of("run-starter", terms.map(each -> each.barsStarter() ? "deny" : "allow"), "allow"),
                Term.of("same-signature", terms.map(each -> each.keepsSignature() ? "again" : "once"), "once"),
                Term.of(
                        "decide-within",
                        terms.map(each -> Durations.text(each.decideWithin())),
                        Durations.text(ApprovalTerms.DECIDE_WITHIN)),
                Term.of(
                        "use-within",
                        terms.map(each -> Durations.text(each.useWithin())),
                        Durations.text(ApprovalTerms.USE_WITHIN)),
                Term.of(
                        "activation",
                        terms.map(ApprovalTerms::activationUses).map(uses -> "for " + uses + " uses"),
                        NONE),
                Term.of(
                        "break-glass",
                        terms.map(ApprovalTerms::breakGlass)
                                .map(glass -> glass.quorum() + " after " + Durations.text(glass.after())),
                        NONE)));
    }

    private static String inWords(TimeWindow window) {
        String days = window.days().size() == DayOfWeek.values().length
                ? "daily"
                : window.days().stream()
                        .map(day -> day.name().toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining("/"));
        return days + " " + window.from() + " to " + window.to() + " " + window.zone();
    }

    private static String inWords(UseLimit limit) {
        Duration per = limit.per();
        return limit.uses() + " uses " + (per == null ? "in total" : "per " + Durations.text(per));
    }

    private static List<String> quoted(Collection<String> texts) {
        return texts.stream().map(PolicyDifference::quoted).toList();
    }

    /**
     * Puts free text in double quotes, and escapes backslashes and quotes so that the text cannot close the quotation.
     */
    public static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
