// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

/**
 * The reasons for a {@link RequestState.Event#SUPERSESSION} that a waiting command acts on. A request stores its reason only as text, and the HTTP
 * service passes that on, so these words are a stored format and cannot change.
 */
public final class ClosingReason {
    public static final String POLICY_CHANGED = "the policy has changed";
    public static final String APPROVALS_VOID =
            "its approvals are no longer valid: the policy or the approvers have changed";
    public static final String KEY_ROTATED = "the key was rotated";

    /** The key's new state may follow, after a colon. */
    public static final String KEY_CHANGED = "the key has changed";

    private ClosingReason() {}

    public static boolean isNewPolicy(String reason) {
        return reason.equals(POLICY_CHANGED) || reason.equals(APPROVALS_VOID);
    }

    /** Says {@code when} it has happened, if the reason is a change of the key. Other reasons stay as they are. */
    public static String dated(String reason, String when) {
        return reason.replaceFirst("^(" + KEY_ROTATED + "|" + KEY_CHANGED + ")", "$0 " + when);
    }
}
