// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The approvals that an operation needs, and how long they stay valid.
 *
 * @param quorum who must approve
 * @param decideWithin how long a request waits for its quorum
 * @param useWithin how long an approval may be used
 * @param activationUses how many uses of the key, with any data, one approval allows; null if each operation needs its
 *     own approval
 * @param breakGlass the terms for an emergency; null if there are none
 * @param passkeys whether votes by passkey count towards {@code quorum}
 * @param barsStarter whether the person who started a CI run counts as a requester
 * @param keepsSignature whether the caller can fetch the approved signature again within {@code useWithin}
 */
public record ApprovalTerms(
        Quorum quorum,
        Duration decideWithin,
        Duration useWithin,
        @Nullable Long activationUses,
        @Nullable BreakGlass breakGlass,
        boolean passkeys,
        boolean barsStarter,
        boolean keepsSignature) {
    static final Duration DECIDE_WITHIN = Duration.ofHours(24);
    static final Duration USE_WITHIN = Duration.ofHours(1);

    /**
     * Combines two sets of terms into the stricter of each: more persons, less time and fewer uses. The result allows
     * an activation or break-glass approval only if both do.
     */
    ApprovalTerms and(ApprovalTerms other) {
        Long mine = activationUses;
        Long theirs = other.activationUses;
        BreakGlass emergency = breakGlass;
        BreakGlass otherEmergency = other.breakGlass;
        return new ApprovalTerms(
                quorum.and(other.quorum),
                shorter(decideWithin, other.decideWithin),
                shorter(useWithin, other.useWithin),
                mine == null || theirs == null ? null : Long.valueOf(Math.min(mine, theirs)),
                emergency == null || otherEmergency == null ? null : emergency.and(otherEmergency),
                passkeys && other.passkeys,
                barsStarter || other.barsStarter,
                keepsSignature && other.keepsSignature);
    }

    /**
     * Combines these terms, which come from a key's rules, with those of the policy's administration. The two quorums
     * are counted separately, unless one already implies the other. Passkeys count only towards the rules' quorum.
     */
    ApprovalTerms withAdministration(ApprovalTerms administration) {
        ApprovalTerms both = and(administration);
        if (administration.quorum.covers(quorum) || (quorum.covers(administration.quorum) && !passkeys)) {
            return both;
        }
        return new ApprovalTerms(
                new Quorum(quorum.counts(), administration.quorum.counts()),
                both.decideWithin,
                both.useWithin,
                both.activationUses,
                both.breakGlass,
                passkeys,
                both.barsStarter,
                both.keepsSignature);
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) <= 0 ? one : other;
    }
}
