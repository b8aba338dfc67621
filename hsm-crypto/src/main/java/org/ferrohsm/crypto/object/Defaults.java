// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.object;

import java.util.Set;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.jspecify.annotations.Nullable;

/**
 * What the rules of a token say of keys whose template is silent.
 *
 * @param oneRole whether a key has one role alone
 * @param onePurpose whether a sensitive secret key has one purpose alone
 * @param hiddenWrap whether sensitive keys alone wrap sensitive ones
 * @param hiddenUnwrapped whether an unwrapped key is sensitive
 * @param softHsm whether keys get SoftHSM2's defaults: every use but deriving, and not sensitive
 */
public record Defaults(
        boolean oneRole, boolean onePurpose, boolean hiddenWrap, boolean hiddenUnwrapped, boolean softHsm) {

    private static final Set<Long> ON_IN_SOFTHSM = Set.of(
            Cka.CKA_ENCRYPT,
            Cka.CKA_DECRYPT,
            Cka.CKA_WRAP,
            Cka.CKA_UNWRAP,
            Cka.CKA_SIGN_RECOVER,
            Cka.CKA_VERIFY_RECOVER);

    /** The value of an attribute about which the template is silent; null if the object then lacks it. */
    @Nullable
    AttributeValue of(AttributeRule rule, ObjectSchema schema, Origin origin, Template template) {
        if (rule.type() == Cka.CKA_SENSITIVE) {
            return sensitive(schema, origin, template);
        }
        return softHsm && ON_IN_SOFTHSM.contains(rule.type()) ? AttributeValue.of(true) : rule.byDefault();
    }
    /**
     * CKA_SENSITIVE of a secret key: false, as PKCS#11 3.2 section 4.10 has it, but for keys that could not be made or could not do
     * what they are for otherwise.
     */
    private AttributeValue sensitive(ObjectSchema schema, Origin origin, Template template) {
        if (schema.objectClass() != Cko.CKO_SECRET_KEY && !softHsm) {
            return AttributeValue.of(true);
        }
        boolean wraps = hiddenWrap && KeyRole.asked(template).equals(Set.of(KeyRole.TRANSPORT));
        boolean unwrapped = hiddenUnwrapped && origin == Origin.UNWRAP;
        return AttributeValue.of(wraps || unwrapped || template.contains(PolicyTags.ATTRIBUTE));
    }
}
