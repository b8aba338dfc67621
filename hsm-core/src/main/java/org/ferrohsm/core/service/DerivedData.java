// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.Set;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.SecretAttributes;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.mechanism.NewKey;
import org.ferrohsm.crypto.object.ObjectDraft;

/** The data object that CKM_HKDF_DATA makes where other derivations make a key (PKCS#11 3.2 section 6.62.4). */
final class DerivedData {
    /** What a template says of a key and means nothing for data. */
    private static final Set<Long> OF_KEYS = Set.of(
            Cka.CKA_KEY_TYPE,
            Cka.CKA_VALUE_LEN,
            Cka.CKA_ENCRYPT,
            Cka.CKA_DECRYPT,
            Cka.CKA_SIGN,
            Cka.CKA_VERIFY,
            Cka.CKA_WRAP,
            Cka.CKA_UNWRAP,
            Cka.CKA_DERIVE);

    private DerivedData() {}

    /**
     * The object's template of the caller's. Programs write one as for CKM_HKDF_DERIVE, NSS among them: what it says of a
     * key's class, type, length and uses is let go, but not that nobody shall read the value.
     *
     * @throws org.ferrohsm.core.fault.HsmException TEMPLATE_INCONSISTENT
     */
    static Template template(Template asked) {
        Template.Builder template = Template.builder();
        for (long type : asked.types()) {
            AttributeValue value = asked.get(type);
            boolean hides = (type == Cka.CKA_SENSITIVE
                            && !AttributeValue.of(false).equals(value))
                    || (type == Cka.CKA_EXTRACTABLE && !AttributeValue.of(true).equals(value));
            if (hides || type == Cka.CKA_VALUE) {
                throw Fault.TEMPLATE_INCONSISTENT.because(
                        "this mechanism derives a readable data object, which conflicts with " + Cka.name(type)
                                + "; use CKM_HKDF_DERIVE for keys");
            }
            boolean key = type == Cka.CKA_CLASS
                    && AttributeValue.of(Cko.CKO_SECRET_KEY).equals(value);
            boolean readable = type == Cka.CKA_SENSITIVE || type == Cka.CKA_EXTRACTABLE;
            if (value != null && !key && !readable && !OF_KEYS.contains(type)) {
                template.put(type, value);
            }
        }
        return template.build();
    }

    /** The object's parts: the draft's, with the derived value for all who may see the object. */
    static NewKey parts(ObjectDraft draft, NewKey derived) {
        try (SecretAttributes secrets = derived.secrets()) {
            SecretBytes value = secrets.get(Cka.CKA_VALUE);
            if (value == null) {
                throw new IllegalStateException("the derivation produced no value");
            }
            AttributeSet attributes = draft.attributes().toBuilder()
                    .put(Cka.CKA_VALUE, value.use(byte[]::clone))
                    .build();
            return new NewKey(attributes, SecretAttributes.none());
        }
    }
}
