// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.PolicyDocument;

/**
 * The policy that is in force in a token at one moment, with the token's approvers.
 *
 * @param policy the parsed policy
 * @param text the document as it was approved
 * @param hash the digest of {@code text}
 * @param people the approvers
 */
public record ActivePolicy(PolicyDocument policy, byte[] text, byte[] hash, People people) {}
