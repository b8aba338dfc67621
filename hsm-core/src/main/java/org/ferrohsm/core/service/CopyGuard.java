// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;

/** Keeps a key in a program's memory from escaping the rules that its stored copy has come under since (docs/spec/policy.md). */
public interface CopyGuard {
    /**
     * Whether a key is free of something that now binds its value. It is a session key, or a stored key as it was when an operation
     * began. Not to be called inside a transaction.
     */
    boolean isOutdated(TokenAccess access, PolicyDocument policy, HsmObject key);

    /** The other stored keys with a key's value, oldest first. Not to be called inside a transaction. */
    List<HsmObject> storedCopies(TokenAccess access, HsmObject key);

    /**
     * For a key without stored copies: the destroyed, protected key that had its value, as the token remembers it. Its id follows from that value,
     * so that an approval is bound to it.
     */
    Optional<HsmObject> destroyedOriginal(TokenAccess access, PolicyDocument policy, HsmObject key);

    static HsmException refusal() {
        return Reason.POLICY_DENIED.because(
                "a stored key with this value has come under stricter rules since the program got it: start again with the stored key");
    }
}
