// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.Collection;
import java.util.Set;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.text.Spelling;
import org.ferrohsm.crypto.object.PolicyTags;

/**
 * Checks that a key gets only tags that the policy mentions. A key with any other tag cannot be used at all, and
 * correcting its tags needs the administration's approval.
 */
public final class KnownTags {
    private static final int MOST_TYPOS = 2;

    private KnownTags() {}

    static void require(Draft draft, AttributeSet key) {
        if (draft.policy.isPresent() && draft.authority != Authority.CHANGE) {
            require(draft.policy.get().policy(), PolicyTags.of(key));
        }
    }

    /** Refuses a tag that the policy does not mention, and suggests the known tag with the most similar spelling. */
    public static void require(PolicyDocument policy, Collection<String> tags) {
        Set<String> known = policy.tags();
        for (String tag : tags) {
            if (!known.contains(tag)) {
                throw Reason.UNKNOWN_TAG.because("no rule of the policy mentions the tag \"" + tag
                        + "\", so the key could not be used: "
                        + Spelling.nearest(tag, known, MOST_TYPOS)
                                .map(other -> "did you mean \"" + other + "\"?")
                                .orElse("see `ferrohsm policy show`, or add a rule for it first"));
            }
        }
    }
}
