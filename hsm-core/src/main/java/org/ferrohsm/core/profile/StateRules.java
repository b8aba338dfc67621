// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.profile;

import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Set;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.CkDate;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.crypto.object.VersionSettings;

/** What a key may do in each state (docs/use/keys.md). */
public final class StateRules {
    /** Uses that process what was protected before. */
    private static final Set<Long> PROCESSING =
            Set.of(Cka.CKA_VERIFY, Cka.CKA_VERIFY_RECOVER, Cka.CKA_DECRYPT, Cka.CKA_UNWRAP, Cka.CKA_DECAPSULATE);

    /** Dates have no time zone, so a day lasts as long as it is that day anywhere. */
    private static final ZoneOffset FIRST_ZONE = ZoneOffset.ofHours(14);

    private static final ZoneOffset LAST_ZONE = ZoneOffset.ofHours(-12);

    /** What a state says about a use. */
    public enum Permission {
        ALLOWED,
        WITH_APPROVAL,
        REFUSED
    }

    private StateRules() {}

    /** {@code usage} is the attribute that permits the use. */
    public static Permission permission(KeyState state, long usage, long mechanism) {
        return switch (state) {
            case ACTIVE -> Permission.ALLOWED;
            case RETIRED -> onlyProcesses(usage, mechanism) ? Permission.ALLOWED : forRecovery(usage);
            case SUSPENDED, COMPROMISED -> forRecovery(usage);
            case PLANNED, ARCHIVED, TRASHED -> Permission.REFUSED;
        };
    }

    /** Some clients never activate their keys, and old backups need retired ones. */
    public static Permission toFetch(KeyState state) {
        if (state == KeyState.COMPROMISED) {
            return Permission.WITH_APPROVAL;
        }
        return state.allowsExport() ? Permission.ALLOWED : Permission.REFUSED;
    }

    /** The refusal of a use that the key's state forbids. */
    public static HsmException refusal(KeyState state, String detail) {
        return switch (state) {
            case PLANNED -> Reason.KEY_PLANNED.because(detail);
            case SUSPENDED -> Reason.KEY_SUSPENDED.because(detail);
            case RETIRED -> Reason.KEY_RETIRED.because(detail);
            case COMPROMISED -> Reason.KEY_COMPROMISED.because(detail);
            case ACTIVE, ARCHIVED, TRASHED -> Fault.KEY_FUNCTION_NOT_PERMITTED.because(detail);
        };
    }

    /** Raw RSA decryption also makes signatures. */
    private static boolean onlyProcesses(long usage, long mechanism) {
        return PROCESSING.contains(usage)
                && (mechanism != Ckm.CKM_RSA_X_509 || usage == Cka.CKA_VERIFY || usage == Cka.CKA_VERIFY_RECOVER);
    }

    /** A derived key can protect new data, but old data may need it too. */
    private static Permission forRecovery(long usage) {
        return PROCESSING.contains(usage) || usage == Cka.CKA_DERIVE ? Permission.WITH_APPROVAL : Permission.REFUSED;
    }

    /** The state of a key, including the effect of its dates. */
    public static KeyState withDates(KeyState state, ProfileRules rules, AttributeSet key, Clock clock) {
        if (state != KeyState.ACTIVE
                || !rules.has(Rule.DATES)
                || (key.bytes(Cka.CKA_START_DATE).length == 0 && key.bytes(Cka.CKA_END_DATE).length == 0)) {
            return state;
        }
        if (CkDate.of(key.bytes(Cka.CKA_START_DATE))
                .filter(LocalDate.ofInstant(clock.instant(), FIRST_ZONE)::isBefore)
                .isPresent()) {
            return KeyState.PLANNED;
        }
        return CkDate.of(key.bytes(Cka.CKA_END_DATE))
                        .filter(LocalDate.ofInstant(clock.instant(), LAST_ZONE)::isAfter)
                        .isPresent()
                ? KeyState.RETIRED
                : state;
    }

    /** No approval overrides a date. */
    public static boolean datesAllow(ProfileRules rules, AttributeSet key, long usage, Clock clock) {
        KeyState state = withDates(KeyState.ACTIVE, rules, key, clock);
        return state == KeyState.ACTIVE || (state == KeyState.RETIRED && PROCESSING.contains(usage));
    }

    /** Refuses a version that is below its key's minimum for decryption. */
    public static void requireEnabled(AttributeSet key) {
        if (VersionSettings.isDisabled(key)) {
            throw Reason.KEY_DISABLED.because(
                    "version " + VersionId.of(key).number()
                            + " of the key is too old: a Vault client has raised its min_decryption_version, and can lower it again");
        }
    }

    static void requireDates(ProfileRules rules, AttributeSet key, long usage, Clock clock) {
        if (!datesAllow(rules, key, usage, clock)) {
            throw withDates(KeyState.ACTIVE, rules, key, clock) == KeyState.PLANNED
                    ? Reason.KEY_PLANNED.because("the key's CKA_START_DATE is in the future")
                    : Reason.KEY_RETIRED.because("the key's CKA_END_DATE has passed");
        }
    }
}
