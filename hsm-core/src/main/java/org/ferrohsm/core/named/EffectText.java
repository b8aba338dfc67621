// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KmipKey;

/**
 * Describes the effects of a change in words. The confirmation prompt, the approval request, the audit record and the
 * result all use this text.
 */
final class EffectText {
    /** The most clauses, and the most remarks, that are written out. A request must fit on an approver's screen. */
    private static final int MOST_CLAUSES = 8;

    private static final int MOST_RANGES = 8;
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    private final Draft draft;
    private final long added;

    /**
     * Whether a new version retires older ones. The text then says "rotate" once at its start, and not in each clause.
     */
    private final boolean isRotation;

    private EffectText(Draft draft) {
        this.draft = draft;
        this.added = draft.steps(Action.ADD).stream()
                .mapToLong(step -> step.number)
                .max()
                .orElse(0);
        this.isRotation = added > 0 && draft.steps(Action.RETIRE).stream().anyMatch(this::makesWay);
    }

    /** Returns whether a step retires or relabels an older version because the same key gets a new version. */
    private boolean makesWay(Step step) {
        return added > 0
                && !draft.recovers
                && (step.action == Action.RETIRE || step.action == Action.RELABEL)
                && step.key != null
                && step.number > 0
                && step.name().equals(draft.key.name());
    }

    /**
     * Returns the step that relabels the retired version, if a rotation affects only that one older version. The
     * relabelling is then described in the same clause as the retirement.
     */
    private Optional<Step> relabellingOfRetired() {
        List<Step> both = draft.steps.stream().filter(this::makesWay).toList();
        return both.size() == 2
                        && both.get(0).object().id().equals(both.get(1).object().id())
                ? both.stream().filter(step -> step.action == Action.RELABEL).findFirst()
                : Optional.empty();
    }

    static String of(Draft draft) {
        EffectText text = new EffectText(draft);
        // Each recovered key gets a clause of its own. It must never be hidden in "and N more changes".
        List<Step> recovered = draft.recovers ? draft.steps(Action.ADD) : List.of();
        Optional<Step> merged = text.relabellingOfRetired();
        Map<List<Object>, List<Step>> groups = draft.steps.stream()
                .filter(step -> !recovered.contains(step) && !merged.equals(Optional.of(step)))
                .collect(Collectors.groupingBy(EffectText::group, LinkedHashMap::new, Collectors.toList()));
        String clauses = Stream.concat(
                        recovered.stream().map(step -> step.detail),
                        groups.values().stream().limit(MOST_CLAUSES).map(text::clause))
                .collect(Collectors.joining("; "));
        boolean exempts = draft.steps(Action.RENAME, Action.RETAG).stream()
                .anyMatch(step -> Edits.exempts(draft, step.object(), draft.change.after(step.object())));
        return (text.isRotation ? "rotate the key " + quoted(draft.key.name()) + ": " : "")
                + clauses
                + (groups.size() > MOST_CLAUSES ? "; and " + (groups.size() - MOST_CLAUSES) + " more changes" : "")
                + (exempts ? ", which exempts it from a policy rule" : "")
                + text.keptByClient()
                + text.takenFromClient()
                + draft.remarks.stream().limit(MOST_CLAUSES).map("; "::concat).collect(Collectors.joining())
                + (draft.remarks.size() > MOST_CLAUSES ? "; and more remarks, which are NOT SHOWN" : "");
    }

    /** Describes the addition of a version whose value is not known yet, as before it is unwrapped. */
    static String ofAddition(Draft draft, long number) {
        return "add " + (number == 1 ? "" : "version " + number + " of ") + "the key " + quoted(draft.key.name())
                + (draft.replaced.isPresent() ? ", in place of its current version" : "");
    }

    /**
     * Returns a warning if a new label or new tags may keep a KMIP client from fetching its held key, and otherwise the
     * empty string. A server that uses the key would notice the loss only at its next start.
     */
    private String takenFromClient() {
        return draft.steps(Action.RENAME, Action.RETAG).stream()
                .filter(step -> draft.authority != Authority.KMIP
                        && KmipKey.isHeld(step.object().attributes()))
                .flatMap(step -> loss(step).stream())
                .findFirst()
                .orElse("");
    }

    private Optional<String> loss(Step step) {
        AttributeSet after = draft.change.after(step.object());
        String client = "; the client " + KmipKey.client(after);
        return KmipChanges.fetchDenial(draft, after, Instant.EPOCH)
                .map(reason -> client + " then cannot fetch it (" + reason + ")")
                .or(() -> Optional.of(client + " can fetch it only while that label is among its keys")
                        .filter(text -> step.action == Action.RENAME));
    }

    /**
     * Returns a warning if a KMIP client still uses a version that this change leaves alone, and otherwise the empty
     * string. The client remembers one version, so a change to another may not have the effect that the operator
     * expects.
     */
    private String keptByClient() {
        if (!draft.has(Action.ADD, Action.RETIRE, Action.COMPROMISE, Action.RESTORE)
                || draft.recovers
                || draft.authority == Authority.KMIP) {
            return "";
        }
        return draft.key.visible().stream()
                .filter(version ->
                        KmipKey.isKnownToClient(version.key().attributes()) && Additions.mayBeInUse(version.key()))
                .filter(version -> draft.steps.stream()
                        .noneMatch(step -> step.number == version.number() && step.action != Action.RELABEL))
                .findFirst()
                .map(version -> " (the KMIP client "
                        + KmipKey.client(version.key().attributes()) + " still has version " + version.number() + ")")
                .orElse("");
    }

    /**
     * Returns the value by which steps are grouped into clauses. Steps that differ only in their version share a
     * clause.
     */
    private static List<Object> group(Step step) {
        if (step.key == null) {
            return List.of(step.action, "copies");
        }
        if (step.number == 0) {
            return List.of(step.action, step.object().id());
        }
        boolean isUsual = step.action == Action.RELABEL && step.detail.equals(step.name() + "@" + step.number);
        return List.of(step.action, step.name(), isUsual ? "" : step.detail);
    }

    private String clause(List<Step> steps) {
        Step first = steps.get(0);
        String what = first.key == null
                ? copies(steps)
                : first.number == 0 ? part(first.object()) : versions(first.key, steps);
        String clause = switch (first.action) {
            case ADD -> "add " + what + first.detail;
            case PRESENT -> "leave " + what + " as it is: the token already has it, and it is " + first.detail;
            case RELABEL ->
                (makesWay(first) ? "keep " : "relabel ") + what + " as "
                        + quoted(steps.size() == 1 ? first.detail : first.name() + "@N");
            case RETIRE ->
                "retire " + what
                        + relabellingOfRetired()
                                .filter(step -> makesWay(first))
                                .map(step -> " and keep it as " + quoted(step.detail))
                                .orElse("");
            case COMPROMISE -> "mark " + what + " as compromised";
            case RESUME ->
                first.undoesRevocation()
                        ? "make " + what + " active again, although it is " + first.detail + holder(first.object())
                        : "resume " + what;
            case TRASH -> "move " + what + " to the trash";
            case RENAME -> "give " + what + " the label " + quoted(first.detail) + draft.remark;
            case RETAG -> "give " + what + " " + first.detail + holder(first.object());
            case CERTIFY -> first.object().isKey() ? "give " + what + " a new certificate" : "store " + what;
            case SCHEDULE -> "rotate the key " + quoted(first.name()) + " " + first.detail;
            case ANNOTATE ->
                first.detail.isEmpty()
                        ? "change the KMIP attributes of " + what
                        : "take the KMIP Name " + quoted(first.detail) + " from " + what
                                + ", because another key has it now";
            case UNCERTIFY -> "remove the certificate of " + what;
            default -> first.action.name().toLowerCase(Locale.ROOT) + " " + what;
        };
        // Mention the public key and certificates only where they can be lost.
        String with =
                Set.of(Action.DESTROY, Action.TRASH).contains(first.action) ? kinds(steps, step -> step.parts) : "";
        String without = kinds(steps, step -> step.staying);
        String their = steps.size() == 1 ? "its " : "their ";
        return clause
                + (with.isEmpty() ? "" : ", with " + their + with)
                + (without.isEmpty() ? "" : ", but leave " + their + "protected " + without);
    }

    /**
     * Returns a remark that a KMIP client can fetch this key, if it is a held key. Approvers must know that, because a
     * tag cannot take back a value that has left the token.
     */
    private static String holder(HsmObject key) {
        return KmipKey.isHeld(key.attributes())
                ? " (the client " + KmipKey.client(key.attributes()) + " can fetch its value)"
                : "";
    }

    private String versions(NamedKey key, List<Step> steps) {
        Step first = steps.get(0);
        long highest = Math.max(key.highest(), key.name().equals(draft.key.name()) ? added : 0);
        boolean isEdit = first.action == Action.RENAME || first.action == Action.RETAG;
        if (highest == 1 && key.versions().size() <= 1) {
            return "the key " + quoted(key.name());
        }
        if (isEdit && steps.size() == key.versions().size()) {
            return "all versions of the key " + quoted(key.name());
        }
        String name = PLAIN.matcher(key.name()).matches() ? key.name() : quoted(key.name());
        if (first.action == Action.ADD) {
            return "version " + first.number + (isRotation ? "" : " of " + name);
        }
        boolean hasTwin = steps.size() == 1 && key.numbered(first.number).size() > 1;
        return (steps.size() == 1 ? "version " : "versions ")
                + ranges(steps.stream().mapToLong(step -> step.number).sorted().toArray())
                + (makesWay(first) ? "" : " of " + highest + " of " + name)
                + (hasTwin ? " (the one with the id " + first.object().id() + ")" : "");
    }

    private static String ranges(long[] numbers) {
        List<String> ranges = new ArrayList<>();
        int from = 0;
        while (from < numbers.length && ranges.size() < MOST_RANGES) {
            int to = from;
            while (to + 1 < numbers.length && numbers[to + 1] == numbers[to] + 1) {
                to++;
            }
            to = to - from > 1 ? to : from;
            ranges.add(to == from ? Long.toString(numbers[from]) : numbers[from] + " to " + numbers[to]);
            from = to + 1;
        }
        if (from < numbers.length) {
            ranges.add((numbers.length - from) + " more");
        }
        return list(ranges);
    }

    private static String copies(List<Step> steps) {
        List<String> labels = steps.stream()
                .limit(MOST_RANGES)
                .map(step -> KeyWording.quoted(step.object()))
                .collect(Collectors.toCollection(ArrayList::new));
        if (steps.size() > MOST_RANGES) {
            labels.add((steps.size() - MOST_RANGES) + " more");
        }
        return (steps.size() == 1 ? "the copy " : "the copies ") + list(labels);
    }

    private static String part(HsmObject part) {
        return "the " + kind(part) + " " + KeyWording.quoted(part);
    }

    private static String kinds(List<Step> steps, Function<Step, List<HsmObject>> parts) {
        Map<String, Long> counts = steps.stream()
                .flatMap(step -> parts.apply(step).stream())
                .sorted(Comparator.comparing(part -> !part.isKey()))
                .collect(Collectors.groupingBy(EffectText::kind, LinkedHashMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .map(each -> each.getKey() + (each.getValue() == 1 ? "" : "s"))
                .collect(Collectors.joining(" and "));
    }

    static String kind(HsmObject object) {
        return object.holdsSecret() ? "key" : object.isKey() ? "public key" : "certificate";
    }

    private static String list(List<String> items) {
        int last = items.size() - 1;
        return last == 0 ? items.get(0) : String.join(", ", items.subList(0, last)) + " and " + items.get(last);
    }

    private static String quoted(String label) {
        return KeyWording.quoted(label);
    }
}
