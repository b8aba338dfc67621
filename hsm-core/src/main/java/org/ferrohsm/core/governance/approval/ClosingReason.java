// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

/**
 * The texts that say why a request was closed by a {@link RequestState.Event#SUPERSESSION}, as far as a waiting command
 * acts on them. A request stores its reason only as text, and the HTTP service passes that text on, so these words are
 * a stored format and cannot change.
 */
public final class ClosingReason {
    public static final String POLICY_CHANGED = "the policy has changed";
    public static final String APPROVALS_VOID =
            "its approvals are no longer valid: the policy or the approvers have changed";
    public static final String KEY_ROTATED = "the key was rotated";

    /** The reason for any change of the key other than a rotation. A colon and the key's new state may follow. */
    public static final String KEY_CHANGED = "the key has changed";

    private ClosingReason() {}

    public static boolean isNewPolicy(String reason) {
        return reason.equals(POLICY_CHANGED) || reason.equals(APPROVALS_VOID);
    }

    /**
     * Inserts the phrase {@code when} into a reason that says that the key was rotated or has changed. Other reasons
     * are returned unchanged.
     */
    public static String dated(String reason, String when) {
        return reason.replaceFirst("^(" + KEY_ROTATED + "|" + KEY_CHANGED + ")", "$0 " + when);
    }
}
