// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.UUID;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.policy.GovernedOperation;

/**
 * The administration's approval for a stored copy of a protected key, or for a change to its certificate or chain.
 *
 * @param data the digest that it is bound to
 */
public record ObjectApproval(Governance governance, GovernedAction action, byte[] data) {
    /** Does the work once it is approved. Few programs can repeat a call, so the refusal of a certificate names the commands that can wait. */
    public void perform(Governance.Work work) {
        try {
            governance.perform(action, data, work);
        } catch (HsmException e) {
            UUID request = e.request();
            if (request == null || action.operation() == GovernedOperation.ATTRIBUTES) {
                throw e;
            }
            throw Fault.FUNCTION_REJECTED.awaiting(
                    request, e.getMessage() + ", or use `ferrohsm cert import --wait` or `cert destroy --wait`");
        }
    }
}
