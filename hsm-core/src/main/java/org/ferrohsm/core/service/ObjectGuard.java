// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.TokenAdmin;
import org.ferrohsm.core.token.TokenDescription;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.store.api.StoreWriter;
import org.jspecify.annotations.Nullable;

/** Keeps single objects and new tokens away from the names that a policy protects (docs/spec/named-keys.md). */
public interface ObjectGuard {
    /**
     * A new object as it is to be kept. A key that the token governs, or has governed, gets the restrictions that it last had.
     * The result has the secrets of {@code made}.
     *
     * @throws org.ferrohsm.core.fault.HsmException FUNCTION_REJECTED if it would escape a rule
     */
    HsmObject restricted(Session session, AuditAction action, HsmObject made);

    /**
     * Checks the change of a stored object, and returns what its transaction must do first.
     *
     * @param before null for a new object
     * @param after null for one that is destroyed
     * @throws org.ferrohsm.core.fault.HsmException FUNCTION_REJECTED if it would take a protected name or CKA_ID
     */
    Consumer<StoreWriter> admit(
            Session session, AuditAction action, @Nullable HsmObject before, @Nullable HsmObject after);

    /**
     * The approval that a change of stored objects needs because it stores a copy of a protected key, or affects such a key's certificate or chain.
     *
     * @param before null for new objects
     * @param after empty for one that is destroyed
     */
    Optional<ObjectApproval> approval(
            Session session, AuditAction action, @Nullable HsmObject before, List<HsmObject> after);

    /** The part of {@link #admit} that needs only the label of a new object. */
    void requireFreeLabel(Session session, AuditAction action, HsmObject object);

    /** What the transaction that erases a token must do first. */
    TokenAdmin.Erasure erasure(TokenDescription token);

    /** Refuses to initialise a token with a profile in which its policy could not protect keys. */
    void requireProfile(TokenDescription token, Profile profile);

    /** Refuses a label by which programs would take a new or erased token for one of {@code others} that protects names. */
    void requireOwnLabel(String label, Stream<TokenDescription> others);
}
