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

/**
 * The operations that a policy decides on. Policies and signed requests contain these names, so they must never change.
 */
public enum GovernedOperation {
    SIGN,
    VERIFY,
    ENCRYPT,
    DECRYPT,
    DERIVE,
    /** The key wraps another key. */
    WRAP,
    UNWRAP,
    ENCAPSULATE,
    DECAPSULATE,
    /** The key is wrapped by another key, or leaves the token as shares. */
    EXPORT,
    /** The key's value is hashed (C_DigestKey). */
    DIGEST,
    DESTROY,
    /** The key's policy tags change. This always needs the administration quorum. */
    RETAG,
    /** The token gets a new policy. This always needs the administration quorum. */
    POLICY,
    /**
     * Approvers, clients or issuers are added, removed or changed. Such a request always goes to the administration
     * quorum.
     */
    PEOPLE,
    /**
     * A break-glass use or a restore from a backup is reviewed afterwards, by those who would normally have approved
     * it.
     */
    REVIEW,
    /**
     * A PIN is changed or reset. This needs the administration quorum if the policy
     * {@linkplain #isOptionalAdministration says so}.
     */
    PIN,
    /** The token is initialised again, possibly with another profile. It is decided like {@link #PIN}. */
    INITIALISE,
    /**
     * The token is written to a backup. This needs the administration quorum only if the policy explicitly asks for it.
     */
    BACKUP,
    /** A seal of the store is added, rotated or removed. This always needs the administration quorum. */
    SEAL,
    /** The key gets another state or a new version. This always needs the administration quorum. */
    STATE,
    /** A client of the HTTP service replaces or retires a version of a key. It is decided like {@link #PIN}. */
    ROTATE,
    /**
     * The permitted uses or the dates of a key change, and the key's rules ask for approvals. It is decided like
     * {@link #PIN}.
     */
    ATTRIBUTES,
    /**
     * Several parts of the token's configuration change together, as with {@code ferrohsm apply}. This always needs the
     * administration quorum.
     */
    CHANGE,
    /** A KMIP client fetches the value of a key that is held for it. */
    FETCH,
    /**
     * A protected key's certificate is stored or replaced. This needs the administration
     * quorum unless the policy excepts it.
     */
    CERTIFICATE,
    /**
     * A client that can fetch keys gets a credential, or an identity moves to another client. It is decided like
     * {@link #CERTIFICATE}.
     */
    CREDENTIAL,
    /** The SO marks a wrapping key or a certificate as trusted. It is decided like {@link #CERTIFICATE}. */
    TRUST,
    /** The SO gives a key a template for the keys that are made with it. It is decided like {@link #CERTIFICATE}. */
    TEMPLATE,
    /** Old records of the audit log move to a log archive. It is decided like {@link #CERTIFICATE}. */
    PRUNE,
    /** The token's time is set back. This always needs the administration quorum. */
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

    /** Returns the operation that a usage attribute, such as CKA_SIGN, permits. */
    public static GovernedOperation ofUse(long attribute) {
        return Objects.requireNonNull(USES.get(attribute), () -> Cka.name(attribute));
    }

    /** Returns the usage attribute that permits this operation, or empty if there is none. */
    public OptionalLong use() {
        return USES.entrySet().stream()
                .filter(use -> use.getValue() == this)
                .mapToLong(Map.Entry::getKey)
                .findFirst();
    }

    /** Whether the operation has input data that a policy module can be shown. */
    public boolean hasMessage() {
        return this == SIGN || this == ENCRYPT || this == DECRYPT;
    }

    /** Whether the operation always needs the administration quorum, whatever the rules say. */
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
     * Whether the policy chooses if the operation needs the administration quorum. It does unless the policy
     * excepts it. Backups are free unless the policy asks for their approval.
     *
     * <p>Every operation that is not classified otherwise is of this kind, so one that is added later needs approval
     * under every policy.
     */
    public boolean isOptionalAdministration() {
        return !isAdministration() && !isDecidedByRules();
    }

    private boolean isDecidedByRules() {
        return USES.containsValue(this) || this == EXPORT || this == DIGEST || this == DESTROY || this == FETCH;
    }

    /** Finds an operation by a name that a policy's {@code administration} can except. */
    static Optional<GovernedOperation> optionalAdministration(String name) {
        return Arrays.stream(values())
                .filter(GovernedOperation::isOptionalAdministration)
                .filter(operation -> operation.toString().equals(name))
                .findFirst();
    }

    /**
     * Finds an operation by a name that a rule can list. Administrative operations are not found, because rules do not
     * cover them.
     */
    public static Optional<GovernedOperation> named(String name) {
        return Arrays.stream(values())
                .filter(GovernedOperation::isDecidedByRules)
                .filter(operation -> operation.toString().equals(name))
                .findFirst();
    }

    /** Returns the name as it is written in a policy. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
