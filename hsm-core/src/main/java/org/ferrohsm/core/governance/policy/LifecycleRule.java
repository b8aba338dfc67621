// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.PolicyTags;

/**
 * A rule for how long keys stay in each state.
 *
 * @param tags the rule covers keys with one of these tags, or all keys if the set is empty. It cannot select by label,
 *     because anybody can change a label
 * @param hold why the keys must not be destroyed; empty if they may be
 * @param forbidsRecovery whether it is forbidden to recover one of the keys from a backup into the running store
 */
public record LifecycleRule(
        Set<String> tags, Map<Term, Duration> terms, Optional<String> hold, boolean forbidsRecovery) {
    /** The rule without any terms, which applies to a key that no rule covers. */
    public static final LifecycleRule NONE = new LifecycleRule(Set.of(), Map.of(), Optional.empty(), false);

    private static final LifecycleRule KMIP_TRASH =
            new LifecycleRule(Set.of(), Map.of(Term.TRASH, Duration.ofDays(30)), Optional.empty(), false);

    /** The durations that a rule can have. */
    public enum Term {
        ROTATE_AFTER,
        ARCHIVE_AFTER,
        TRASH_AFTER,
        /** The minimum time that a key stays in the trash. */
        TRASH,
        PURGE_AFTER;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Returns the combined lifecycle rules for an object. {@code policy} is empty if the token has none. */
    public static LifecycleRule of(Optional<PolicyDocument> policy, AttributeSet key) {
        return of(policy.map(PolicyDocument::lifecycle).orElse(List.of()), key);
    }

    /**
     * Combines all rules that cover a key.
     *
     * <p>A KMIP client remembers its key's id, and loses its data if the key is lost. So only a rule that names a tag
     * can take a KMIP key out of use, or shorten its 30 days in the trash.
     */
    static LifecycleRule of(List<LifecycleRule> rules, AttributeSet key) {
        Set<String> tags = PolicyTags.of(key);
        boolean isKmip = KmipKey.is(key);
        LifecycleRule all = rules.stream()
                .filter(rule -> rule.covers(tags))
                .map(rule -> isKmip && rule.tags.isEmpty() ? rule.onlyForTrash() : rule)
                .reduce(NONE, LifecycleRule::and);
        return isKmip && rules.stream().noneMatch(rule -> rule.setsTrashByTag(tags)) ? all.and(KMIP_TRASH) : all;
    }

    private boolean setsTrashByTag(Set<String> keyTags) {
        return !Collections.disjoint(tags, keyTags) && terms.containsKey(Term.TRASH);
    }

    private LifecycleRule onlyForTrash() {
        Map<Term, Duration> kept = new HashMap<>(terms);
        kept.keySet().retainAll(Set.of(Term.TRASH, Term.PURGE_AFTER));
        return new LifecycleRule(tags, kept, hold, forbidsRecovery);
    }

    boolean covers(Set<String> keyTags) {
        return tags.isEmpty() || !Collections.disjoint(tags, keyTags);
    }

    /** Combines two rules: the key is rotated after the shorter time, and kept for the longer one. */
    LifecycleRule and(LifecycleRule other) {
        Map<Term, Duration> both = new HashMap<>(terms);
        other.terms.forEach((term, duration) -> both.merge(
                term,
                duration,
                term == Term.ROTATE_AFTER
                        ? BinaryOperator.minBy(Duration::compareTo)
                        : BinaryOperator.maxBy(Duration::compareTo)));
        return new LifecycleRule(Set.of(), both, hold.or(other::hold), forbidsRecovery || other.forbidsRecovery);
    }

    public Optional<Duration> term(Term term) {
        return Optional.ofNullable(terms.get(term));
    }

    /**
     * Returns why a key may not be moved to the trash or, if it is already there, be purged. It is empty if that is
     * allowed.
     */
    public Optional<String> objection(AttributeSet key, Instant now) {
        if (hold.isPresent()) {
            return Optional.of("the policy has put the key on hold: " + hold.get());
        }
        KeyStatus hidden = KeyStatus.ofHidden(key);
        if (hidden == null || hidden.state() != KeyState.TRASHED) {
            return Optional.empty();
        }
        return term(Term.TRASH)
                .map(Instant.ofEpochMilli(hidden.since())::plus)
                .filter(now::isBefore)
                .map(until -> (KmipKey.is(key) ? "a KMIP client's key stays" : "the policy keeps the key")
                        + " in the trash until " + until);
    }
}
