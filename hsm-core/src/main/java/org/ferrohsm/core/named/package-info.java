// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/**
 * Resolves the names of keys, and plans and commits every change to a named key. The rules, including the numbered
 * invariants that comments here cite, are in docs/spec/named-keys.md.
 *
 * <p>A <em>named key</em> is the set of stored objects that have one name. Its private or secret keys are its
 * <em>versions</em>. The current version has the <em>plain label</em> {@code NAME}, and older ones have {@code NAME@N}.
 * A <em>part</em> is a public key or a certificate that belongs to a version. A <em>copy</em> is another key with the
 * same value. A <em>hidden</em> object is in the key archive or the trash.
 *
 * <p>A <em>change by name</em> is one that goes through {@link org.ferrohsm.core.named.NamedKeys}. A PKCS#11 call
 * changes single objects instead. The <em>administration</em> is the policy's quorum for administrative changes. A key
 * is <em>protected</em> if the policy can demand approvals for it, and the policy then guards its name and CKA_ID too.
 * An object is <em>foreign</em> if it has such a name or CKA_ID, but does not belong to that key.
 */
@NullMarked
package org.ferrohsm.core.named;

import org.jspecify.annotations.NullMarked;
