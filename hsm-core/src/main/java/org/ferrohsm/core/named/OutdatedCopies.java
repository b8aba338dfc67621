// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.SecretAttributes;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.policy.KeyFacts;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.service.CopyGuard;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.core.token.KeyRecords;
import org.ferrohsm.core.token.KeyRecords.By;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;

/**
 * Detects a key in memory that lacks restrictions which the stored keys with its value have. The process that has the
 * key in memory makes this comparison itself, so nothing depends on the process that changed the stored key, which may
 * run on another node.
 */
public record OutdatedCopies(KeyRecords records, ValueIndex index) implements CopyGuard {
    /**
     * Caches the store's revision at which a key was last found to be up to date. It lives as long as the opened key.
     */
    private static final class Checked {
        volatile OptionalLong revision = OptionalLong.empty();
    }

    @Override
    public boolean isOutdated(TokenAccess access, PolicyDocument policy, HsmObject key) {
        HsmObject stored = key.onToken() ? access.load(key.id()) : null;
        if (stored != null) {
            return stored.version() != key.version() && escapes(policy, key, List.of(stored.attributes()));
        }
        // Skip session keys that a program has created or derived. The program can compute with their values elsewhere
        // anyway, and TLS servers make such keys for every connection.
        if (!key.holdsSecret() || !key.firstUse().mayHaveStoredCopy()) {
            return false;
        }
        Checked checked = key.prepared(Checked.class, opened -> new Checked());
        OptionalLong revision = OptionalLong.of(access.store().revision());
        if (checked.revision.equals(revision)) {
            return false;
        }
        boolean escapes = escapes(policy, key, binding(access, policy, key));
        // Cache the result only after a login, because a login can reveal more stored keys.
        if (!escapes && access.seesPrivate()) {
            checked.revision = revision;
        }
        return escapes;
    }

    @Override
    public List<HsmObject> storedCopies(TokenAccess access, HsmObject key) {
        if (!mayHaveOriginal(key)) {
            return List.of();
        }
        return index.withValuesOf(access, List.of(key)).get(0).stream()
                .filter(copy -> !copy.id().equals(key.id()))
                .sorted(Comparator.comparing((HsmObject copy) ->
                                Identities.created(copy.id()).orElse(0L))
                        .thenComparing(Version::labelOf))
                .toList();
    }

    @Override
    public Optional<HsmObject> destroyedOriginal(TokenAccess access, PolicyDocument policy, HsmObject key) {
        return mayHaveOriginal(key)
                ? gone(access, key)
                        .filter(former -> policy.protects(GovernedAction.facts(former)))
                        .map(former -> new HsmObject(
                                UUID.nameUUIDFromBytes(records.valueOf(access.token(), key)),
                                1,
                                former,
                                SecretAttributes.none()))
                : Optional.empty();
    }

    private static boolean mayHaveOriginal(HsmObject key) {
        return key.holdsSecret() && (key.onToken() || key.firstUse().mayHaveStoredCopy());
    }

    /**
     * Returns the attributes of the stored keys whose rules apply to a key in memory. If none of them has tags or is
     * protected, it adds the record of a destroyed key with the same value.
     */
    private List<AttributeSet> binding(TokenAccess access, PolicyDocument policy, HsmObject key) {
        List<AttributeSet> copies = index.withValuesOf(access, List.of(key)).get(0).stream()
                .map(HsmObject::attributes)
                .filter(copy -> key.firstUse().isStored() || NameGuard.isGoverned(policy, copy))
                .toList();
        if (copies.stream().anyMatch(copy -> NameGuard.isGoverned(policy, copy))) {
            return copies;
        }
        return Stream.concat(copies.stream(), gone(access, key).stream()).toList();
    }

    private Optional<AttributeSet> gone(TokenAccess access, HsmObject key) {
        byte[] value = records.valueOf(access.token(), key);
        return access.store().read(tx -> records.get(tx, access.token(), By.VALUE, value));
    }

    /**
     * Returns whether a copy lacks a tag or a rule of one of the stored keys, or has a use that the administration has
     * taken from all of them.
     */
    static boolean escapes(PolicyDocument policy, HsmObject copy, List<AttributeSet> stored) {
        KeyFacts own = GovernedAction.facts(copy);
        List<AttributeSet> administered = stored.stream()
                .filter(key -> policy.administersUsesOf(GovernedAction.facts(key)))
                .toList();
        return stored.stream()
                        .map(GovernedAction::facts)
                        .anyMatch(key -> !own.tags().containsAll(key.tags())
                                || policy.ruleEscapedBy(own, key).isPresent())
                || (!administered.isEmpty()
                        && administered.stream().allMatch(key -> Restrictions.permitsMore(copy.attributes(), key)));
    }
}
