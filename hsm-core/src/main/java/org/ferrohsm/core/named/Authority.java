// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

/** The party on whose behalf a change is made. All but the user act on a standing approval, which covers less. */
public enum Authority {
    /** Somebody with the user PIN, who is shown all effects. */
    USER,
    /** A client of the HTTP service, within its rights. */
    CLIENT,
    /** A change of the whole token, which has its own approval, and may bring the policy that mentions a key's tags. */
    CHANGE,
    /** A job, within the policy's lifecycle rules. */
    JOB,
    /** The token itself, when a key has encrypted as much as is safe. */
    TOKEN,
    /** A KMIP client, with a key that it has created. Only destroying it can need approval. */
    KMIP
}
