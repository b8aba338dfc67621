// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.sandbox.Limits;
import org.jspecify.annotations.Nullable;

/**
 * Parses and validates a policy document. Anything that docs/spec/policy.md does not define is refused, with its line
 * number.
 */
public final class PolicyReader {
    /** The maximum length of a document, in bytes. */
    public static final int MAX_LENGTH = 24 * 1024;

    private static final String WHAT = "policy";
    private static final String SAME_SIGNATURE = "same-signature";
    private static final int MAX_PERSONS = 16;
    private static final int MAX_MODULES = 16;

    private PolicyReader() {}

    /**
     * Parses a policy.
     *
     * @throws org.ferrohsm.core.fault.HsmException ARGUMENTS_BAD if it is invalid, with a message that names the line
     */
    public static PolicyDocument read(byte[] json) {
        if (json.length > MAX_LENGTH) {
            throw org.ferrohsm.core.fault.Fault.ARGUMENTS_BAD.because(
                    "the policy is longer than " + MAX_LENGTH + " bytes");
        }
        JsonFields document = JsonFields.parse(json, WHAT);
        long format = document.number("ferrohsm-policy");
        if (format < 1 || format > PolicyDocument.WITH_GROUPS) {
            throw document.wrong("\"ferrohsm-policy\" must be 1, 2 or 3");
        }
        long version = document.number("version");
        if (version < 1) {
            throw document.wrong("version", "\"version\" must be 1 or higher");
        }
        document.optionalText("description");
        boolean allows = effect(document, "default", document.text("default"));
        JsonFields own = document.object("administration");
        if (own.names().contains(SAME_SIGNATURE)) {
            throw own.wrong(SAME_SIGNATURE, "\"same-signature\" belongs in a rule, not in administration");
        }
        ApprovalTerms administration = terms(own, format);
        Set<GovernedOperation> administered = format == 1 ? ofFirstFormat(own) : allButExcepted(own);
        own.requireNoMore();
        if (administration == null || administration.activationUses() != null || administration.breakGlass() != null) {
            throw own.wrong("administration needs \"approvals\", and cannot have \"activation\" or \"break-glass\"");
        }
        if (administration.passkeys()) {
            throw own.wrong("passkeys cannot approve administration");
        }
        if (administration.barsStarter()) {
            throw own.wrong("run-starter", "\"run-starter\" belongs in a rule, not in administration");
        }
        List<PolicyRule> rules = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (JsonFields fields : document.objects("rules")) {
            PolicyRule rule = rule(fields, format);
            if (!names.add(rule.name())) {
                throw fields.wrong("there is another rule \"" + rule.name() + "\"");
            }
            rules.add(rule);
        }
        List<LifecycleRule> lifecycle = document.objects("lifecycle").stream()
                .map(PolicyReader::lifecycle)
                .toList();
        document.requireNoMore();
        PolicyDocument policy = new PolicyDocument(
                (int) format, version, allows, administration, administered, List.copyOf(rules), lifecycle);
        if (policy.modules().size() > MAX_MODULES) {
            throw document.wrong("rules", "a policy can have at most " + MAX_MODULES + " modules");
        }
        return policy;
    }

    /**
     * Returns the operations that a policy of format 1 lists under {@code administration}. Only they needed approval
     * before its store was migrated.
     */
    public static Set<GovernedOperation> listedInFirstFormat(byte[] json) {
        return listed(JsonFields.parse(json, WHAT).object("administration"));
    }

    private static Set<GovernedOperation> listed(JsonFields administration) {
        Set<GovernedOperation> listed = EnumSet.noneOf(GovernedOperation.class);
        for (String name : administration.texts("operations")) {
            listed.add(GovernedOperation.optionalAdministration(name)
                    .orElseThrow(
                            () -> administration.wrong("administration cannot govern the operation \"" + name + "\"")));
        }
        return listed;
    }

    /** Gives format 1 the meaning of the other formats, without exceptions. Backups need approval if it lists them. */
    private static Set<GovernedOperation> ofFirstFormat(JsonFields administration) {
        Set<GovernedOperation> administered = allOptional();
        administered.remove(GovernedOperation.BACKUP);
        administered.addAll(listed(administration));
        return administered;
    }

    private static Set<GovernedOperation> allOptional() {
        Set<GovernedOperation> all = EnumSet.allOf(GovernedOperation.class);
        all.removeIf(operation -> !operation.isOptionalAdministration());
        return all;
    }

    /**
     * Returns the optional administrative operations that need approval: all that {@code except} does
     * not list. Backups alone need no approval unless the policy asks for it, because the loss of a quorum must not
     * stop them.
     */
    private static Set<GovernedOperation> allButExcepted(JsonFields administration) {
        if (administration.names().contains("operations")) {
            throw administration.wrong(
                    "operations",
                    "every operation is administered: remove \"operations\", and list in \"except\" what needs no approval");
        }
        Set<GovernedOperation> administered = allOptional();
        for (String name : administration.texts("except")) {
            administered.remove(GovernedOperation.optionalAdministration(name)
                    .filter(operation -> operation != GovernedOperation.BACKUP)
                    .orElseThrow(() -> administration.wrong("except", "\"except\" cannot name \"" + name + "\"")));
        }
        String backups = administration.optionalText("backups");
        if (backups == null || backups.equals("allow")) {
            administered.remove(GovernedOperation.BACKUP);
        } else if (!backups.equals("approve")) {
            throw administration.wrong("backups", "\"backups\" must be \"allow\" or \"approve\"");
        }
        return administered;
    }

    private static LifecycleRule lifecycle(JsonFields fields) {
        Map<LifecycleRule.Term, Duration> terms = new EnumMap<>(LifecycleRule.Term.class);
        for (LifecycleRule.Term term : LifecycleRule.Term.values()) {
            String text = fields.optionalText(term.toString());
            if (text != null) {
                terms.put(term, duration(fields, text));
            }
        }
        String recover = fields.optionalText("recover");
        if (recover != null && !recover.equals("deny")) {
            throw fields.wrong("recover", "\"recover\" can only be \"deny\"");
        }
        LifecycleRule rule = new LifecycleRule(
                names(fields, "tags"), terms, Optional.ofNullable(fields.optionalText("hold")), recover != null);
        fields.requireNoMore();
        if (terms.isEmpty() && rule.hold().isEmpty() && !rule.forbidsRecovery()) {
            throw fields.wrong("a lifecycle rule needs a duration or \"hold\" or \"recover\"");
        }
        Duration least = rule.term(LifecycleRule.Term.TRASH).orElse(Duration.ZERO);
        if (rule.term(LifecycleRule.Term.PURGE_AFTER).orElse(least).compareTo(least) < 0) {
            throw fields.wrong("\"purge-after\" cannot be shorter than \"trash\"");
        }
        return rule;
    }

    private static PolicyRule rule(JsonFields fields, long format) {
        String name = name(fields, fields.text("name"));
        JsonFields keys = fields.object("keys");
        KeyMatch match = new KeyMatch(
                names(keys, "tags"), among(keys, "classes", KeyMatch.CLASSES), List.copyOf(keys.texts("labels")));
        keys.requireNoMore();
        Set<GovernedOperation> operations = EnumSet.noneOf(GovernedOperation.class);
        for (String operation : fields.texts("operations")) {
            operations.add(GovernedOperation.named(operation)
                    .orElseThrow(
                            () -> fields.wrong("there is no operation \"" + operation + "\" that a rule can govern")));
        }
        if (operations.isEmpty()) {
            throw fields.wrong("\"operations\" is missing");
        }
        String effect = fields.optionalText("effect");
        PolicyRule rule = new PolicyRule(
                name,
                fields.line(),
                match,
                operations,
                effect != null && !effect(fields, "effect", effect),
                mechanisms(fields),
                SignedFormat.listedIn(fields),
                new TreeSet<>(fields.texts("accounts")),
                times(fields),
                limits(fields, name),
                terms(fields, format),
                module(fields, operations, format));
        fields.requireNoMore();
        if (!rule.formats().isEmpty() && (rule.deny() || !operations.contains(GovernedOperation.SIGN))) {
            throw fields.wrong("formats", "\"formats\" belongs in a rule that allows \"sign\"");
        }
        if (rule.keepsSignatures() && (rule.deny() || !operations.contains(GovernedOperation.SIGN))) {
            throw fields.wrong("\"same-signature\" belongs in a rule that allows \"sign\"");
        }
        if (rule.module() != null && rule.deny()) {
            throw fields.wrong("module", "a rule that denies would never ask its module: remove one of the two");
        }
        if (rule.module() != null && rule.possibleApprovals().anyMatch(terms -> terms.activationUses() != null)) {
            throw fields.wrong("module", "a rule with a module decides each call, so it cannot have \"activation\"");
        }
        return rule;
    }

    private static @Nullable RuleModule module(JsonFields rule, Set<GovernedOperation> operations, long format) {
        JsonFields fields = rule.optionalObject("module");
        if (fields == null) {
            return null;
        }
        String sha256 = fields.text("sha256");
        if (!sha256.matches("[0-9a-fA-F]{64}")) {
            throw fields.wrong("sha256", "\"sha256\" must be 64 hexadecimal digits, as sha256sum prints them");
        }
        Long sees = fields.optionalNumber("sees-data");
        if (sees != null && (sees < 1 || sees > Limits.DATA_BYTES)) {
            throw fields.wrong("sees-data", "\"sees-data\" must be a number of bytes from 1 to " + Limits.DATA_BYTES);
        }
        if (sees != null && !operations.stream().allMatch(GovernedOperation::hasMessage)) {
            throw fields.wrong(
                    "sees-data", "only sign, encrypt and decrypt have data: give the other operations their own rule");
        }
        RuleModule module = new RuleModule(
                sha256.toLowerCase(Locale.ROOT), sees == null ? 0 : sees.intValue(), terms(fields, format));
        fields.requireNoMore();
        return module;
    }

    private static boolean effect(JsonFields fields, String field, String value) {
        if (!value.equals("allow") && !value.equals("deny")) {
            throw fields.wrong(field, "\"" + field + "\" must be \"allow\" or \"deny\"");
        }
        return value.equals("allow");
    }

    private static Set<String> mechanisms(JsonFields fields) {
        Set<String> mechanisms = new TreeSet<>(fields.texts("mechanisms"));
        for (String mechanism : mechanisms) {
            if (!mechanism.matches("CKM_[A-Z0-9_]+")) {
                throw fields.wrong("mechanisms", "\"" + mechanism + "\" is not a mechanism name such as CKM_ECDSA");
            }
        }
        return mechanisms;
    }

    private static List<TimeWindow> times(JsonFields fields) {
        List<TimeWindow> windows = new ArrayList<>();
        for (JsonFields window : fields.objects("times")) {
            Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
            for (String day : window.texts("days")) {
                days.add(value(
                        window, day, "a day such as monday", () -> DayOfWeek.valueOf(day.toUpperCase(Locale.ROOT))));
            }
            if (days.isEmpty()) {
                days.addAll(EnumSet.allOf(DayOfWeek.class));
            }
            String from = window.text("from");
            String to = window.text("to");
            String zone = window.text("zone");
            TimeWindow read = new TimeWindow(
                    days,
                    value(window, from, "a time such as 09:00", () -> LocalTime.parse(from)),
                    value(window, to, "a time such as 17:00", () -> LocalTime.parse(to)),
                    value(window, zone, "a time zone such as Europe/Berlin", () -> ZoneId.of(zone)));
            if (!read.to().equals(LocalTime.MIDNIGHT) && !read.from().isBefore(read.to())) {
                throw window.wrong("\"from\" is not before \"to\"; to span midnight, use two windows");
            }
            windows.add(read);
            window.requireNoMore();
        }
        return List.copyOf(windows);
    }

    private static List<UseLimit> limits(JsonFields fields, String rule) {
        List<UseLimit> limits = new ArrayList<>();
        JsonFields rate = fields.optionalObject("rate");
        if (rate != null) {
            limits.add(new UseLimit(rule, positive(rate, "uses"), duration(rate, rate.text("per"))));
            rate.requireNoMore();
        }
        Long total = fields.optionalNumber("total");
        if (total != null) {
            if (total < 1) {
                throw fields.wrong("total", "\"total\" is not positive");
            }
            limits.add(new UseLimit(rule, total, null));
        }
        return List.copyOf(limits);
    }

    private static @Nullable ApprovalTerms terms(JsonFields fields, long format) {
        SortedMap<String, Integer> counts = counts(fields);
        String decide = fields.optionalText("decide-within");
        String use = fields.optionalText("use-within");
        JsonFields activation = fields.optionalObject("activation");
        Long uses = null;
        if (activation != null) {
            uses = positive(activation, "uses");
            activation.requireNoMore();
        }
        BreakGlass glass = breakGlass(fields);
        String passkeys = fields.optionalText("passkeys");
        String starter = fields.optionalText("run-starter");
        String same = sameSignature(fields, format);
        if (counts.isEmpty()) {
            if (decide != null
                    || use != null
                    || activation != null
                    || glass != null
                    || passkeys != null
                    || starter != null
                    || same != null) {
                throw fields.wrong("approval settings need \"approvals\"");
            }
            return null;
        }
        Duration waits = decide == null ? ApprovalTerms.DECIDE_WITHIN : duration(fields, decide);
        if (glass != null && glass.after().compareTo(waits) >= 0) {
            throw fields.wrong("\"break-glass\" would begin after the request expires: make \"after\" shorter than"
                    + " \"decide-within\"");
        }
        boolean barsStarter = starter != null && !effect(fields, "run-starter", starter);
        if (barsStarter && uses != null) {
            throw fields.wrong("run-starter", "an activation is for every run, so it cannot bar who started one");
        }
        boolean keepsSignature = "again".equals(same);
        if (keepsSignature && uses != null) {
            throw fields.wrong(
                    SAME_SIGNATURE, "an activation approves no particular signature: remove it, or \"same-signature\"");
        }
        return new ApprovalTerms(
                new Quorum(counts),
                waits,
                use == null ? ApprovalTerms.USE_WITHIN : duration(fields, use),
                uses,
                glass,
                passkeys != null && effect(fields, "passkeys", passkeys),
                barsStarter,
                keepsSignature);
    }

    private static @Nullable String sameSignature(JsonFields fields, long format) {
        String word = fields.optionalText(SAME_SIGNATURE);
        if (word != null && format < PolicyDocument.WITH_GROUPS) {
            throw fields.wrong(SAME_SIGNATURE, "\"same-signature\" needs \"ferrohsm-policy\": 3");
        }
        if (word != null && !word.equals("once") && !word.equals("again")) {
            throw fields.wrong(SAME_SIGNATURE, "\"same-signature\" must be \"once\" or \"again\"");
        }
        return word;
    }

    private static SortedMap<String, Integer> counts(JsonFields fields) {
        SortedMap<String, Integer> counts = new TreeMap<>();
        for (JsonFields approval : fields.objects("approvals")) {
            String group = name(approval, approval.text("group"));
            long count = positive(approval, "count");
            if (count > MAX_PERSONS || counts.put(group, (int) count) != null) {
                throw approval.wrong("at most " + MAX_PERSONS + " approvals, and each group once");
            }
            approval.requireNoMore();
        }
        return counts;
    }

    private static @Nullable BreakGlass breakGlass(JsonFields fields) {
        JsonFields emergency = fields.optionalObject("break-glass");
        if (emergency == null) {
            return null;
        }
        SortedMap<String, Integer> counts = counts(emergency);
        if (counts.isEmpty()) {
            throw emergency.wrong("\"break-glass\" needs \"approvals\"");
        }
        BreakGlass glass = new BreakGlass(new Quorum(counts), duration(emergency, emergency.text("after")));
        emergency.requireNoMore();
        return glass;
    }

    private static long positive(JsonFields fields, String name) {
        long number = fields.number(name);
        if (number < 1) {
            throw fields.wrong("\"" + name + "\" is not positive");
        }
        return number;
    }

    private static Duration duration(JsonFields fields, String text) {
        Duration duration = value(fields, text, "a duration such as PT15M, PT2H or P1D", () -> Duration.parse(text));
        if (duration.compareTo(Duration.ofSeconds(1)) < 0 || duration.compareTo(Duration.ofDays(3660)) > 0) {
            throw fields.wrong("\"" + text + "\" is not between a second and ten years");
        }
        return duration;
    }

    private static Set<String> names(JsonFields fields, String list) {
        Set<String> names = new TreeSet<>();
        fields.texts(list).forEach(each -> names.add(name(fields, each)));
        return names;
    }

    private static Set<String> among(JsonFields fields, String list, Set<String> known) {
        Set<String> chosen = new TreeSet<>(fields.texts(list));
        if (!known.containsAll(chosen)) {
            throw fields.wrong("\"" + list + "\" can only contain " + String.join(", ", new TreeSet<>(known)));
        }
        return chosen;
    }

    private static String name(JsonFields fields, String text) {
        if (!PolicyTags.NAME.matcher(text).matches()) {
            throw fields.wrong(
                    "\"" + text + "\" is not a valid name: use lower-case letters, digits, dot, dash and underscore");
        }
        return text;
    }

    private static <T> T value(JsonFields fields, String text, String expected, Supplier<T> parse) {
        try {
            return parse.get();
        } catch (DateTimeException | IllegalArgumentException e) {
            throw fields.wrong("\"" + text + "\" is not " + expected);
        }
    }
}
