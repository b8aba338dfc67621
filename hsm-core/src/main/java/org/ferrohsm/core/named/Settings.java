// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.time.Duration;
import java.util.Optional;
import org.ferrohsm.core.admin.Derivation;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.SharedKey;
import org.ferrohsm.crypto.object.VersionSettings;

/**
 * Plans changes to two settings of a key: the minimum version for decryption, and the period of automatic rotation.
 * Changes to both can be undone.
 */
public final class Settings {
    private static final Duration SHORTEST = Duration.ofHours(1);
    private static final Duration LONGEST = Duration.ofDays(36_500);

    private Settings() {}

    /**
     * Disables the versions below {@code number} that have CKA_PRIVATE, and enables those from {@code number} on. This
     * includes hidden versions, so that one that is restored cannot get around the minimum.
     */
    static void disableBelow(Draft draft, long number) {
        for (Version version : draft.key.versions()) {
            HsmObject key = version.key();
            boolean disabled = VersionSettings.isDisabled(key.attributes());
            if (!disabled && version.number() < number && key.isPrivate()) {
                draft.change.put(key, VersionSettings.DISABLED, AttributeValue.of(true));
                draft.add(Action.DISABLE, draft.key, key, "");
            } else if (disabled && version.number() >= number) {
                draft.change.update(key, draft.change.after(key).without(VersionSettings.DISABLED));
                draft.add(Action.ENABLE, draft.key, key, "");
            }
        }
    }

    static void schedule(Draft draft, long seconds) {
        HsmObject key = draft.key
                .current()
                .map(Version::key)
                .orElseThrow(() -> Fault.ARGUMENTS_BAD.because(
                        "only a key with a current private or secret version can rotate by itself"));
        requireSchedulable(draft, key.attributes(), seconds);
        if (seconds != VersionSettings.rotateAfter(key.attributes())) {
            draft.change.put(key, VersionSettings.ROTATE_AFTER, AttributeValue.of(seconds));
            draft.add(
                    Action.SCHEDULE,
                    draft.key,
                    key,
                    seconds == 0 ? "only on request" : "every " + seconds + " seconds");
        }
    }

    /**
     * Returns the attributes of a new version with the requested settings. If the version that it replaces has a
     * rotation period, the new one gets that period instead of any requested one, unless it is a shared key.
     */
    static AttributeSet ofNew(Draft draft, AttributeSet version) {
        AttributeSet asked = version.toBuilder().putAll(draft.settings).build();
        requireSchedulable(draft, asked, VersionSettings.rotateAfter(asked));
        long inherited = draft.replaced
                .map(key -> VersionSettings.rotateAfter(key.attributes()))
                .orElse(0L);
        return inherited == 0 || SharedKey.is(version)
                ? asked
                : asked.toBuilder().put(VersionSettings.ROTATE_AFTER, inherited).build();
    }

    /**
     * Makes a new private, secret or public key a derived key if the version that it replaces is one. A derived key, as
     * in Vault's transit API, is used only through the keys that are derived from it for each context. Otherwise all
     * contexts would share the new version.
     */
    static HsmObject derivedAlike(Draft draft, HsmObject key) {
        HsmObject model = draft.replaced.orElse(key);
        AttributeValue wanted = model.attributes().get(Cka.CKA_ALLOWED_MECHANISMS);
        AttributeValue own = key.attributes().get(Cka.CKA_ALLOWED_MECHANISMS);
        Derivation derivation = Derivation.of(wanted);
        if (derivation == Derivation.NONE || derivation == Derivation.of(own)) {
            return key;
        }
        if (key.keyType() != model.keyType() || (own != null && own.length() > 0)) {
            throw Fault.TEMPLATE_INCONSISTENT.because(
                    "the key with that label is derived, so its next version must have the same type, and no CKA_ALLOWED_MECHANISMS");
        }
        return key.seenAs(key.attributes().toBuilder()
                .put(Cka.CKA_ALLOWED_MECHANISMS, derivation.allowedMechanisms())
                .build());
    }

    private static void requireSchedulable(Draft draft, AttributeSet key, long seconds) {
        if (seconds == 0) {
            return;
        }
        if (seconds < SHORTEST.toSeconds() || seconds > LONGEST.toSeconds()) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the period of automatic rotation must be 0, or from an hour to 100 years");
        }
        objection(draft.policy, key).ifPresent(why -> {
            throw Fault.ARGUMENTS_BAD.because("the key cannot rotate by itself, because " + why);
        });
    }

    /** Returns why a key cannot be rotated automatically at present, or empty if it can. */
    public static Optional<String> objection(NamedKeys named, Session session, HsmObject key) {
        return objection(
                        Optional.ofNullable(
                                named.governance().activePolicy(session.access().token())),
                        key.attributes())
                .or(() -> inactive(new KeyLookup(named, session).state(key)));
    }

    static Optional<String> objection(Draft draft, HsmObject key) {
        return objection(draft.policy, key.attributes()).or(() -> inactive(draft.change.state(key)));
    }

    /**
     * Returns an objection unless the newest version is active. A new version of a suspended key would end the
     * emergency stop.
     */
    private static Optional<String> inactive(KeyState state) {
        return state == KeyState.ACTIVE ? Optional.empty() : Optional.of("its newest version is " + state);
    }

    /**
     * Returns why the policy or the key's attributes rule out automatic rotation. A rotation period must do no more
     * than the client that set it could do now without approval.
     */
    private static Optional<String> objection(Optional<ActivePolicy> policy, AttributeSet key) {
        if (policy.filter(activePolicy -> activePolicy.policy().administered().contains(GovernedOperation.ROTATE))
                .isPresent()) {
            return Optional.of("the policy asks for approval of each rotation: use \"rotate-after\" in its lifecycle");
        }
        if (SharedKey.is(key)) {
            return Optional.of("it is shared: use `ferrohsm cosigner group --rotate`");
        }
        if (!VersionSettings.allowsRotation(key)) {
            return Optional.of("it was imported without \"allow_rotation\"");
        }
        if (key.flag(Cka.CKA_DERIVE) || (policy.isPresent() && !key.flag(Cka.CKA_LOCAL))) {
            return Optional.of("it has CKA_DERIVE, or was imported and is under a policy: use `ferrohsm key rotate`");
        }
        return key.flag(Cka.CKA_SIGN) || key.flag(Cka.CKA_DECRYPT)
                ? Optional.empty()
                : Optional.of("it neither signs nor decrypts");
    }
}
