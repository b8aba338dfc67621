// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

/**
 * One operation on one key that the policy's rules must allow. A call can have several: wrapping uses two keys, and
 * some functions effectively perform other operations too.
 */
public record Ask(GovernedOperation operation, KeyFacts key, Why why) {
    /** Why the rules for this operation apply to the call. */
    public enum Why {
        /** The caller has asked for this operation itself. */
        CALLED,
        /** The result of this operation can be computed from the call's output. */
        GIVEN,
        /**
         * The call creates a key that can perform this operation, and that inherits the tags of the key that is used.
         */
        MADE,
        /** The key is exported, so the operation can be performed outside the token. */
        LEAVES,
        /** The key is exported as shares, and its rules in this token still apply to it. */
        SPLIT,
        /** A KMIP client fetches the key, and can then perform the operation outside the token. */
        FETCHED
    }

    /** Returns the entry for the operation that the caller has asked for itself. */
    public static Ask called(GovernedOperation operation, KeyFacts key) {
        return new Ask(operation, key, Why.CALLED);
    }
}
