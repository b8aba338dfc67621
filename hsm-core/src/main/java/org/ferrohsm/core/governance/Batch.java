// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.util.List;
import java.util.Map;

/**
 * A set of signatures that are approved together, by their meaning and not by the bytes that the key gets. The token computes both
 * from the same input.
 *
 * @param description what approvers read
 * @param parameters stands in the request for the mechanism's, so that no other call can spend its approval
 * @param data the digest that approvers agree to
 * @param text what is kept beside the request for approvers; empty if the description says it all
 * @param details for the record of each signature
 * @param isAdministered whether the policy's administration must approve as well as its rules
 */
public record Batch(
        String description,
        byte[] parameters,
        byte[] data,
        byte[] text,
        List<Map<String, String>> details,
        boolean isAdministered) {}
