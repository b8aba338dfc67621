// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.util.List;
import java.util.Map;

/**
 * A set of signatures that share one approval. Approvers agree to what the signatures mean, such as a list of files,
 * rather than to the bytes that the key signs. The token computes both from the same input.
 *
 * @param description what approvers read
 * @param parameters replaces the digest of the mechanism's parameters in the request, so that no other kind of call can
 *     spend the approval
 * @param data the digest that approvers agree to
 * @param text the text that is stored with the request for approvers; empty if the description says it all
 * @param details the details for the audit record of each signature
 * @param isAdministered whether the administration quorum must approve, in addition to what the key's rules demand
 */
public record Batch(
        String description,
        byte[] parameters,
        byte[] data,
        byte[] text,
        List<Map<String, String>> details,
        boolean isAdministered) {}
