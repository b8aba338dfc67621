// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

/**
 * One action of a call on a key, to which rules are applied. A call can have several: wrapping uses two keys, and some functions
 * effectively perform other operations too.
 */
public record Ask(GovernedOperation operation, KeyFacts key, Why why) {
    /** Why the rules for an operation are looked at. */
    public enum Why {
        /** The call is called so. */
        CALLED,
        /** It can be computed from the call's answer. */
        GIVEN,
        /** A key that the call makes can do it, and has the tags of the first. */
        MADE,
        /** The key itself leaves, and can do it elsewhere. */
        LEAVES,
        /** The key leaves as shares, and stays under its rules in this token. */
        SPLIT,
        /** The key is handed to its client, which can do it elsewhere. */
        FETCHED
    }

    /** What the call is called. */
    public static Ask called(GovernedOperation operation, KeyFacts key) {
        return new Ask(operation, key, Why.CALLED);
    }
}
