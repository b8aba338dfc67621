// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.OverviewOperations.Effect;
import org.ferrohsm.core.admin.OverviewOperations.Rule;

/** Describes a policy in English sentences. */
public final class PolicyWording {
    private PolicyWording() {}

    /** Describes a whole policy: its rules, its default, its lifecycle rules and its administration, in that order. */
    public static List<Rule> of(PolicyDocument policy) {
        return parts(policy, rule -> true, rule -> true);
    }

    /**
     * Describes the parts of a policy that apply to one key. {@code halves} has the private and the public key of a
     * pair, or one secret key.
     */
    public static List<Rule> forKey(PolicyDocument policy, List<KeyFacts> halves) {
        Set<String> tags = new TreeSet<>();
        halves.forEach(half -> tags.addAll(half.tags()));
        List<String> unknown =
                tags.stream().filter(tag -> !policy.tags().contains(tag)).toList();
        return unknown.isEmpty()
                ? parts(policy, rule -> halves.stream().anyMatch(rule.keys()::fits), rule -> rule.covers(tags))
                : List.of(unusable("no rule mentions its tag " + names(unknown)), administration(policy));
    }

    /** Describes what applies to a key while its token has no policy. */
    public static Rule withoutPolicy(KeyFacts key) {
        return key.tags().isEmpty()
                ? new Rule("", Effect.ALLOW, "No policy is in force, so nothing needs approval.", List.of())
                : unusable("it has policy tags, and no policy is in force");
    }

    /** Describes a quorum, such as {@code 2 people from "release" and 1 from "officers"}. */
    public static String people(Quorum quorum) {
        List<String> groups = new ArrayList<>();
        quorum.counts()
                .forEach((group, count) -> groups.add(count
                        + (!groups.isEmpty() ? "" : count == 1 ? " person" : " people") + " from " + quoted(group)));
        return list(groups, "and");
    }

    private static Rule unusable(String why) {
        return new Rule("", Effect.DENY, "The key cannot be used or destroyed: " + why + ".", List.of());
    }

    private static List<Rule> parts(
            PolicyDocument policy, Predicate<PolicyRule> applies, Predicate<LifecycleRule> keeps) {
        List<Rule> parts = new ArrayList<>();
        policy.rules().stream().filter(applies).map(PolicyWording::rule).forEach(parts::add);
        parts.add(
                policy.allowsByDefault()
                        ? new Rule(
                                "default",
                                Effect.ALLOW,
                                "What no rule covers is allowed.",
                                List.of("A key with tags can only be exported if a rule says so."))
                        : new Rule("default", Effect.DENY, "What no rule covers is denied.", List.of()));
        policy.lifecycle().stream().filter(keeps).map(PolicyWording::lifecycle).forEach(parts::add);
        parts.add(administration(policy));
        return parts;
    }

    private static Rule rule(PolicyRule rule) {
        String keys = keys(rule.keys());
        if (rule.deny()) {
            return new Rule(rule.name(), Effect.DENY, keys + " cannot " + actions(rule, "or") + ".", List.of());
        }
        List<String> terms = new ArrayList<>();
        if (!rule.accounts().isEmpty()) {
            terms.add("Only " + names(new TreeSet<>(rule.accounts())) + " can ask.");
        }
        if (!rule.mechanisms().isEmpty()) {
            terms.add("Only with " + list(new TreeSet<>(rule.mechanisms()), "or") + ".");
        }
        if (!rule.formats().isEmpty()) {
            terms.add("They make only " + SignedFormat.inWords(rule.formats()) + ".");
        }
        if (!rule.times().isEmpty()) {
            terms.add("Only "
                    + String.join(
                            ", or ",
                            rule.times().stream().map(PolicyWording::window).toList()) + ".");
        }
        rule.limits().forEach(limit -> terms.add(limit(limit)));
        RuleModule module = rule.module();
        if (module != null) {
            terms.addAll(module(module));
        }
        ApprovalTerms approval = rule.approval();
        if (approval == null) {
            String ending = terms.isEmpty() ? ", unless another rule objects." : " on these terms.";
            return new Rule(rule.name(), Effect.ALLOW, keys + " can " + actions(rule, "and") + ending, terms);
        }
        terms.addAll(terms(approval));
        return new Rule(
                rule.name(),
                Effect.APPROVAL,
                keys + " can " + actions(rule, "or") + " only with the approval of " + people(approval.quorum()) + ".",
                terms);
    }

    private static List<String> module(RuleModule module) {
        List<String> lines = new ArrayList<>();
        lines.add("A module can deny each call. Its SHA-256 is " + module.sha256() + ".");
        if (module.seesData() > 0) {
            lines.add("The module reads the message, of at most " + count(module.seesData(), "byte")
                    + ". A digest is denied.");
        }
        ApprovalTerms approval = module.approval();
        if (approval != null) {
            lines.add("The module can ask for the approval of " + people(approval.quorum()) + ".");
            lines.addAll(terms(approval));
        }
        return lines;
    }

    private static Rule administration(PolicyDocument policy) {
        List<String> terms = new ArrayList<>(exceptions(policy));
        terms.add("Suspending a key, removing a client and revoking a credential never wait for approval.");
        terms.addAll(terms(policy.administration()));
        return new Rule(
                "administration",
                Effect.APPROVAL,
                "Administration needs the approval of "
                        + people(policy.administration().quorum()) + ".",
                terms);
    }

    private static List<String> exceptions(PolicyDocument policy) {
        List<String> free =
                policy.excepted().stream().map(PolicyWording::administered).toList();
        return List.of(
                "This covers every administrative act, also those that later releases add"
                        + (free.isEmpty() ? "" : ", except " + String.join("; ", free)) + ".",
                policy.administered().contains(GovernedOperation.BACKUP)
                        ? "Making a backup needs this approval too."
                        : "Making a backup needs no approval.");
    }

    /** Describes an administrative operation, such as {@code setting a PIN}. */
    static String administered(GovernedOperation operation) {
        return switch (operation) {
            case PIN -> "setting a PIN";
            case INITIALISE -> "initialising the token again";
            case BACKUP -> "making a backup";
            case ROTATE -> "rotating a key over HTTP";
            case ATTRIBUTES -> "changing the uses or dates of a key that needs approval";
            case CERTIFICATE -> "storing a certificate for a key that needs approval";
            case CREDENTIAL -> "making a credential that can fetch keys, or moving an identity to another client";
            case TRUST -> "trusting a wrapping key or a certificate";
            case TEMPLATE -> "giving a key a template";
            case PRUNE -> "pruning the audit log";
            default -> operation.toString();
        };
    }

    private static List<String> terms(ApprovalTerms terms) {
        List<String> lines = new ArrayList<>();
        Long uses = terms.activationUses();
        if (uses != null) {
            lines.add("One approval covers " + count(uses, "use") + ", whatever the data.");
        }
        lines.add("Approvers have " + duration(terms.decideWithin()) + " to decide, with a "
                + (terms.passkeys() ? "passkey or key file" : "key file") + ". An approval lasts "
                + duration(terms.useWithin()) + ".");
        if (terms.keepsSignature()) {
            lines.add("In that time, the same caller can fetch the same signature again. No new one is made.");
        }
        if (terms.barsStarter()) {
            lines.add("Whoever started a CI run cannot approve its requests, if their account is on record.");
        }
        BreakGlass glass = terms.breakGlass();
        if (glass != null) {
            lines.add(
                    "In an emergency, " + people(glass.quorum()) + " can approve instead, once the request has waited "
                            + duration(glass.after()) + ". That use is reviewed afterwards.");
        }
        return lines;
    }

    private static Rule lifecycle(LifecycleRule rule) {
        String keys = keys(new KeyMatch(rule.tags(), Set.of(), List.of()));
        List<String> terms = Stream.of(LifecycleRule.Term.values())
                .flatMap(term -> rule.term(term).map(time -> term(term, duration(time))).stream())
                .toList();
        return new Rule(
                "lifecycle",
                Effect.LIFECYCLE,
                rule.hold()
                        .map(why -> keys + " are on hold, and cannot be destroyed: " + quoted(why) + ".")
                        .orElse(keys + " follow this schedule."),
                rule.forbidsRecovery()
                        ? Stream.concat(
                                        terms.stream(),
                                        Stream.of("Once they are gone, `key recover` does not bring them back."))
                                .toList()
                        : terms);
    }

    private static String term(LifecycleRule.Term term, String time) {
        return switch (term) {
            case ROTATE_AFTER -> "They are rotated after " + time + ".";
            case ARCHIVE_AFTER -> "They are archived after " + time + " in retirement.";
            case TRASH_AFTER -> "They go to the trash after " + time + " in the archive.";
            case TRASH -> "A destroyed key stays in the trash for at least " + time + ".";
            case PURGE_AFTER -> "They are purged after " + time + " in the trash.";
        };
    }

    private static String keys(KeyMatch match) {
        List<String> filters = new ArrayList<>();
        if (!match.tags().isEmpty()) {
            filters.add(" tagged " + names(new TreeSet<>(match.tags())));
        }
        if (!match.labels().isEmpty()) {
            filters.add(" labelled " + names(match.labels()));
        }
        List<String> classes = match.classes().stream()
                .sorted()
                .map(name -> name.replace("-key", ""))
                .toList();
        String text = (classes.isEmpty() ? "" : list(classes, "and") + " ") + "keys" + String.join(" and", filters);
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    /**
     * Lists a rule's operations as verbs, such as {@code sign, be exported or destroyed}. The passive verbs come last,
     * and share one "be".
     */
    private static String actions(PolicyRule rule, String last) {
        String text = list(
                rule.operations().stream().sorted().map(PolicyWording::verb).toList(), last);
        int passive = text.indexOf("be ") + 1;
        return text.substring(0, passive) + text.substring(passive).replace(" be ", " ");
    }

    private static String verb(GovernedOperation operation) {
        return switch (operation) {
            case DERIVE, WRAP, UNWRAP -> operation + " keys";
            case EXPORT -> "be exported";
            case DIGEST -> "be hashed";
            case DESTROY -> "be destroyed";
            default -> operation.toString();
        };
    }

    private static String window(TimeWindow window) {
        List<String> days = window.days().stream()
                .sorted()
                .map(day -> day.getDisplayName(TextStyle.FULL, Locale.ENGLISH))
                .toList();
        return (days.size() == DayOfWeek.values().length ? "" : "on " + list(days, "and") + " ") + "from "
                + window.from() + " to " + window.to().toString().replace("00:00", "midnight") + " (" + window.zone()
                + ")";
    }

    private static String limit(UseLimit limit) {
        Duration per = limit.per();
        return "At most " + count(limit.uses(), "use") + " of each key"
                + (per == null ? ", ever" : " in " + duration(per)) + ".";
    }

    /** Formats a duration in the largest unit that represents it exactly. One day is written as 24 hours. */
    private static String duration(Duration time) {
        long seconds = time.toSeconds();
        if (time.toNanosPart() != 0) {
            return count(time.toMillis(), "millisecond");
        }
        if (seconds > Duration.ofDays(1).toSeconds() && time.equals(Duration.ofDays(time.toDays()))) {
            return count(time.toDays(), "day");
        }
        if (time.equals(Duration.ofHours(time.toHours()))) {
            return count(time.toHours(), "hour");
        }
        return time.toSecondsPart() == 0 ? count(time.toMinutes(), "minute") : count(seconds, "second");
    }

    private static String count(long number, String unit) {
        return String.format(Locale.ENGLISH, "%,d %s%s", number, unit, number == 1 ? "" : "s");
    }

    private static String names(Collection<String> names) {
        return list(names.stream().map(PolicyWording::quoted).toList(), "or");
    }

    private static String quoted(String name) {
        return '"' + name.replace('"', '\'') + '"';
    }

    private static String list(Collection<String> items, String last) {
        List<String> all = List.copyOf(items);
        int end = all.size() - 1;
        return end < 1
                ? String.join("", all)
                : String.join(", ", all.subList(0, end)) + " " + last + " " + all.get(end);
    }
}
