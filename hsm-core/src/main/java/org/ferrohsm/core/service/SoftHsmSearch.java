// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.stream.Stream;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.token.TokenAccess;

/**
 * A search that also takes SoftHSM2's spelling of X25519 and X448. Its programs ask for CKK_EC_EDWARDS, and an import has given
 * their keys the type CKK_EC_MONTGOMERY.
 */
final class SoftHsmSearch {

    private static final AttributeValue EDWARDS = AttributeValue.of(Ckk.CKK_EC_EDWARDS);

    private SoftHsmSearch() {}

    /** The other type is tried only for a key that is named and not found, so that no list of Edwards keys gets other ones. */
    static long[] find(TokenAccess access, Template template) {
        long[] found = access.find(template);
        if (found.length > 0
                || !EDWARDS.equals(template.get(Cka.CKA_KEY_TYPE))
                || Stream.of(Cka.CKA_LABEL, Cka.CKA_ID, Cka.CKA_EC_PARAMS).noneMatch(template::contains)) {
            return found;
        }
        Template.Builder montgomery = Template.builder().put(Cka.CKA_KEY_TYPE, Ckk.CKK_EC_MONTGOMERY);
        for (long type : template.types()) {
            AttributeValue value = template.get(type);
            if (type != Cka.CKA_KEY_TYPE && value != null) {
                montgomery.put(type, value);
            }
        }
        return access.find(montgomery.build());
    }
}
