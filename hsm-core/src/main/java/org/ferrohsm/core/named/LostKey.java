// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.token.DestroyedKeys;
import org.ferrohsm.core.token.DestroyedKeys.Last;
import org.ferrohsm.core.token.KeyStates;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.core.token.TokenKeys;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.SharedKey;

/**
 * A key that a source has and the token lacks, in the form in which it would be recovered (docs/spec/recovery.md). The
 * source supplies the key's value. For everything else, what the running store knows takes precedence over the source.
 *
 * @param found the key as the source has it
 * @param key the key with the attributes that it will get, before its label and the tags of a protected name are
 *     assigned
 * @param version the last version that its row is known to have had
 * @param history the description of its loss, for approvers
 * @param obstacle why it must not be recovered, or empty if it can be
 */
record LostKey(
        HsmObject found,
        HsmObject key,
        long version,
        boolean wasDestroyed,
        String history,
        Optional<HsmException> obstacle) {
    /** The states, ordered from the most permissive to the most restrictive. */
    private static final List<KeyState> STRICTNESS =
            List.of(KeyState.ACTIVE, KeyState.PLANNED, KeyState.RETIRED, KeyState.SUSPENDED, KeyState.COMPROMISED);

    static LostKey of(KeyRecovery recovery, HsmObject found, boolean asImport) {
        TokenAccess access = recovery.session().access();
        TokenKeys keys = access.keys();
        KeyHistory log = KeyHistory.read(recovery.log(), access.token(), found.id());
        Optional<Last> here = access.store()
                .read(tx -> DestroyedKeys.find(tx, keys, found, recovery.named().random()));
        Optional<Last> there = recovery.source()
                .entries()
                .read(tx -> DestroyedKeys.find(tx, keys, found, recovery.named().random()))
                .filter(last -> last.version() >= found.version());
        long version = there.map(Last::version).orElse(found.version());
        boolean isForeign =
                here.isEmpty() && (!log.admits(found.id()) || (log.version() > 0 && version > log.version()));

        AttributeSet last = here.map(Last::attributes)
                .orElseGet(() -> unremembered(
                        recovery, found, log.updated(there.map(Last::attributes).orElse(found.attributes()), version)));
        HsmObject key = recovery.named()
                .guard()
                .past(access, found)
                .restrict(found.seenAs(completed(recovery, found, isForeign ? imported(last) : last)));

        Optional<AuditRecord> destruction = log.last(AuditAction.OBJECT_DESTROY);
        boolean wasDestroyed = here.isPresent() || there.isPresent() || destruction.isPresent();
        return new LostKey(
                found,
                key,
                Math.max(
                        Math.max(version, log.version()),
                        here.map(Last::version).orElse(0L)),
                wasDestroyed,
                history(wasDestroyed, destruction, isForeign),
                obstacle(recovery, key, here.map(Last::hasSameValue).orElse(true), isForeign && !asImport));
    }

    /**
     * Returns the attributes for a key whose destruction the running store has no entry for. The key loses CKA_TRUSTED,
     * and the source cannot loosen the state that the store knows, because trust may have been withdrawn or the state
     * tightened since the source was written.
     */
    private static AttributeSet unremembered(KeyRecovery recovery, HsmObject found, AttributeSet row) {
        AttributeSet key = untrusted(row);
        if (!KeyStates.sharesState(found)) {
            return key;
        }
        KeyStatus theirs = KeyStatus.ofValue(key).orNewer(KeyStatus.ofValue(recovery.bindingInSource(found)));
        KeyStatus ours = KeyStatus.ofValue(recovery.binding(found));
        KeyStatus status =
                STRICTNESS.indexOf(ours.state()) > STRICTNESS.indexOf(theirs.state()) ? ours : ours.orNewer(theirs);
        return status.equals(KeyStatus.INITIAL) ? key : status.appliedTo(key);
    }

    static AttributeSet untrusted(AttributeSet key) {
        return key.flag(Cka.CKA_TRUSTED)
                ? key.toBuilder().put(Cka.CKA_TRUSTED, false).build()
                : key;
    }

    private static AttributeSet imported(AttributeSet key) {
        return key.toBuilder()
                .put(Cka.CKA_LOCAL, false)
                .put(Cka.CKA_KEY_GEN_MECHANISM, -1L)
                .put(Cka.CKA_ALWAYS_SENSITIVE, false)
                .put(Cka.CKA_NEVER_EXTRACTABLE, false)
                .build();
    }

    /**
     * Returns the key's attributes as they are outside the trash and the key archive, with the templates and any newer
     * state from the store's binding of its value.
     */
    private static AttributeSet completed(KeyRecovery recovery, HsmObject found, AttributeSet last) {
        AttributeSet.Builder key = KeyStatus.revealed(last).toBuilder();
        Optional.ofNullable(found.attributes().get(Cka.CKA_CHECK_VALUE))
                .ifPresent(value -> key.put(Cka.CKA_CHECK_VALUE, value));
        AttributeSet binding = recovery.binding(found);
        for (long template : List.of(Cka.CKA_UNWRAP_TEMPLATE, Cka.CKA_DERIVE_TEMPLATE)) {
            Optional.ofNullable(binding.get(template)).ifPresent(value -> key.put(template, value));
        }
        KeyStatus status = KeyStatus.ofValue(last).orNewer(KeyStatus.ofValue(binding));
        return KeyStates.sharesState(found)
                        && status.since() > KeyStatus.ofValue(last).since()
                ? status.appliedTo(key.build())
                : key.build();
    }

    private static String history(boolean wasDestroyed, Optional<AuditRecord> destruction, boolean isForeign) {
        String destroyed = "it was destroyed on purpose"
                + destruction
                        .map(record -> " at "
                                + Instant.ofEpochMilli(record.wallMillis()).truncatedTo(ChronoUnit.SECONDS))
                        .orElse("");
        if (isForeign) {
            return "it was made or changed in a copy of this store, so anybody may know its value"
                    + (wasDestroyed ? ", and " + destroyed : "");
        }
        return wasDestroyed ? destroyed : "this store has no record of how it was lost, and cannot confirm its origin";
    }

    private static Optional<HsmException> obstacle(
            KeyRecovery recovery, HsmObject key, boolean hasSameValue, boolean isForeign) {
        if (isShared(recovery, key)) {
            return Optional.of(Fault.ACTION_PROHIBITED.because(
                    "co-signers share or have shared it, and only `ferrohsm key share` brings such a key back"));
        }
        if (!hasSameValue) {
            return Optional.of(Fault.DATA_INVALID.because(
                    "its value is not that of the key which was destroyed: somebody has changed the source"));
        }
        return isForeign
                ? Optional.of(
                        Fault.ACTION_PROHIBITED.because(
                                "it was made or changed in a copy of this store. If you know that copy, as after the store's files were put back, add --as-import"))
                : Optional.empty();
    }

    /**
     * Returns whether the key is or has been shared among co-signers. An old backup can have the whole key that was
     * split later, or a share that had to be erased, and neither may be recovered.
     */
    private static boolean isShared(KeyRecovery recovery, HsmObject key) {
        PublicKeyBits bits = PublicKeyBits.of(key);
        return SharedKey.is(key.attributes())
                || key.attributes().contains(SharedKey.DEALING)
                || (bits.isKnown()
                        && recovery
                                .named()
                                .index()
                                .withPublicKey(recovery.session().access(), bits)
                                .stream()
                                .anyMatch(other -> SharedKey.is(other.attributes())));
    }

    String name() {
        return NamedKey.nameOf(key);
    }

    long number() {
        return Version.of(key).number();
    }

    KeyState state() {
        return KeyStatus.ofValue(key.attributes()).state();
    }

    /** Returns the words by which messages refer to the key. */
    String title() {
        return name().isEmpty()
                ? "the key without a label"
                : (number() == 1 && !Version.isReplaced(key.attributes()) ? "" : "version " + number() + " of ")
                        + "the key " + KeyWording.quoted(name());
    }
}
