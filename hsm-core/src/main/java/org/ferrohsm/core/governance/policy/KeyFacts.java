// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.util.Set;
import org.ferrohsm.core.ck.Cko;

/**
 * The properties of a key that rules can match.
 *
 * @param tags its policy tags
 * @param objectClass CKO_*
 * @param label CKA_LABEL, empty if there is none
 */
public record KeyFacts(Set<String> tags, long objectClass, String label) {
    /** Returns the name that policies use for the key's class, or an empty string if the object is not a key. */
    String className() {
        if (objectClass == Cko.CKO_PRIVATE_KEY) {
            return "private-key";
        }
        if (objectClass == Cko.CKO_SECRET_KEY) {
            return "secret-key";
        }
        return objectClass == Cko.CKO_PUBLIC_KEY ? "public-key" : "";
    }
}
