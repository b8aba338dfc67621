// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

/**
 * The party on whose behalf a change is made. Every party but {@link #USER} acts on a permission that was given in
 * advance, such as a client's rights or a lifecycle rule. That permission covers fewer effects than a user can ask for.
 */
public enum Authority {
    /** A person or program that has logged in with the user PIN, and is shown all effects of the change. */
    USER,
    /** A client of the HTTP service, which acts within its rights. */
    CLIENT,
    /**
     * A larger change that has its own approval, such as {@code ferrohsm apply}. It may also install the policy that
     * first mentions a key's tags.
     */
    CHANGE,
    /** A job, which acts within the policy's lifecycle rules. */
    JOB,
    /**
     * The token itself, which adds a version when a key has encrypted as much as is safe, or when its rotation period
     * has passed.
     */
    TOKEN,
    /** A KMIP client that changes a key which it has created. Of its changes, only a destruction can need approval. */
    KMIP
}
