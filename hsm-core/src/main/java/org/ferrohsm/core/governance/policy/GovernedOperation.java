// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.ferrohsm.core.ck.Cka;

/** The operations that a rule can cover. Policies and signed requests contain these names, so they must never change. */
public enum GovernedOperation {
    SIGN,
    VERIFY,
    ENCRYPT,
    DECRYPT,
    DERIVE,
    /** The key wraps another. */
    WRAP,
    UNWRAP,
    ENCAPSULATE,
    DECAPSULATE,
    /** The key is wrapped by another. */
    EXPORT,
    /** The key goes into a digest (C_DigestKey). */
    DIGEST,
    DESTROY,
    /** The key gets other policy tags. Always decided by the policy's own quorum. */
    RETAG,
    /** The token gets another policy. Always decided by the policy's own quorum. */
    POLICY,
    /** Approvers come, go or change. Always decided by the policy's own quorum. */
    PEOPLE,
    /** A use by the way of an emergency, or a restored backup, is looked at afterwards by those who should have approved it. */
    REVIEW,
    /** A PIN is changed or reset. The administration quorum decides, if the policy says so. */
    PIN,
    /** The token is reinitialised, possibly with another profile. Decided like {@link #PIN}. */
    INITIALISE,
    /** The token is written to a backup. Decided as {@link #PIN} is. */
    BACKUP,
    /** A seal of the store is added, rotated or removed. Always decided by the policy's own quorum. */
    SEAL,
    /** The key gets another state, or a new version. Always decided by the policy's own quorum. */
    STATE,
    /** A client of the HTTP service replaces or retires a version. Decided as {@link #PIN} is. */
    ROTATE,
    /** The uses or dates of a key whose rules need approvals are changed. Decided as {@link #PIN} is. */
    ATTRIBUTES,
    /** Several things in the token change together, as a text says. Always decided by the policy's own quorum. */
    CHANGE,
    /** The key is handed to the client that it is held for. */
    FETCH,
    /** A protected key's certificate is stored or replaced. Administered by a policy of format 2. */
    CERTIFICATE,
    /** A client that can fetch keys gets a credential, or an identity moves to another client. Decided like {@link #CERTIFICATE}. */
    CREDENTIAL,
    /** The SO trusts a wrapping key or a certificate. Decided like {@link #CERTIFICATE}. */
    TRUST,
    /** The SO gives a key a template for the keys that come from it. Decided like {@link #CERTIFICATE}. */
    TEMPLATE,
    /** Old records of the audit log move to an archive. Decided like {@link #CERTIFICATE}. */
    PRUNE,
    /** The token's time is set back. Always decided by the policy's own quorum. */
    TIME;

    private static final Map<Long, GovernedOperation> USES = Map.of(
            Cka.CKA_SIGN, SIGN,
            Cka.CKA_VERIFY, VERIFY,
            Cka.CKA_ENCRYPT, ENCRYPT,
            Cka.CKA_DECRYPT, DECRYPT,
            Cka.CKA_DERIVE, DERIVE,
            Cka.CKA_WRAP, WRAP,
            Cka.CKA_UNWRAP, UNWRAP,
            Cka.CKA_ENCAPSULATE, ENCAPSULATE,
            Cka.CKA_DECAPSULATE, DECAPSULATE);

    /** The use of a key that an attribute permits. */
    public static GovernedOperation ofUse(long attribute) {
        return Objects.requireNonNull(USES.get(attribute), () -> Cka.name(attribute));
    }

    /** The attribute that permits it, empty where none does. */
    public OptionalLong use() {
        return USES.entrySet().stream()
                .filter(use -> use.getValue() == this)
                .mapToLong(Map.Entry::getKey)
                .findFirst();
    }

    /** Whether it has a message that a module can know. */
    public boolean hasMessage() {
        return this == SIGN || this == ENCRYPT || this == DECRYPT;
    }

    /** Whether the policy's own quorum decides, whatever the rules say. */
    public boolean isAdministration() {
        return this == RETAG
                || this == POLICY
                || this == PEOPLE
                || this == REVIEW
                || this == SEAL
                || this == STATE
                || this == CHANGE
                || this == TIME;
    }

    /**
     * Whether the policy's own quorum decides, if a policy of format 1 lists it, or one of format 2 does not except it. That is
     * the default, so an operation that is added later needs approval under every policy of format 2.
     */
    public boolean isOptionalAdministration() {
        return !isAdministration() && !isDecidedByRules();
    }

    private boolean isDecidedByRules() {
        return USES.containsValue(this) || this == EXPORT || this == DIGEST || this == DESTROY || this == FETCH;
    }

    /** Whether a policy of format 1 can list it. The others are free there, and release 1.0.0 does not know their names. */
    boolean isListedInFormat1() {
        return this == PIN || this == INITIALISE || this == BACKUP || this == ROTATE || this == ATTRIBUTES;
    }

    /** The operation that the administration of a policy calls {@code name}. */
    static Optional<GovernedOperation> optionalAdministration(String name) {
        return Arrays.stream(values())
                .filter(GovernedOperation::isOptionalAdministration)
                .filter(operation -> operation.toString().equals(name))
                .findFirst();
    }

    /** The operation that a policy calls {@code name}; administration has no rules. */
    public static Optional<GovernedOperation> named(String name) {
        return Arrays.stream(values())
                .filter(GovernedOperation::isDecidedByRules)
                .filter(operation -> operation.toString().equals(name))
                .findFirst();
    }

    /** The name that people write. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
