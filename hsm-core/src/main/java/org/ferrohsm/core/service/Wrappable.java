// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.token.Matching;
import org.ferrohsm.crypto.object.HsmObject;

/** The check, by attributes alone, that one key may wrap another (PKCS#11 3.2 section 5.18.3). */
final class Wrappable {
    private Wrappable() {}

    /** KEY_NOT_WRAPPABLE, KEY_UNEXTRACTABLE or KEY_HANDLE_INVALID if it may not. */
    static void require(HsmObject wrappingKey, HsmObject key) {
        if (key.objectClass() != Cko.CKO_SECRET_KEY && key.objectClass() != Cko.CKO_PRIVATE_KEY) {
            throw Fault.KEY_NOT_WRAPPABLE.because("only secret and private keys can be wrapped");
        }
        if (!key.attributes().flag(Cka.CKA_EXTRACTABLE)) {
            throw Fault.KEY_UNEXTRACTABLE.because("the key's CKA_EXTRACTABLE is false");
        }
        if (key.attributes().flag(Cka.CKA_WRAP_WITH_TRUSTED)
                && !wrappingKey.attributes().flag(Cka.CKA_TRUSTED)) {
            throw Fault.KEY_NOT_WRAPPABLE.because("the key can only be wrapped with a trusted key");
        }
        AttributeValue wanted = wrappingKey.attributes().get(Cka.CKA_WRAP_TEMPLATE);
        if (wanted != null && wanted.isTemplate() && !Matching.matches(key, wanted.asTemplate())) {
            // Section 5.18.3 names this code for it.
            throw Fault.KEY_HANDLE_INVALID.because("the key does not match the wrapping key's CKA_WRAP_TEMPLATE");
        }
    }
}
