// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.engine;

import java.util.Arrays;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.jca.key.KeyKind;
import org.ferrohsm.jca.key.ObjectAttributes;

/** A derived secret whose caller goes on with its bytes in software: it passes through the token as an object that shows itself. */
final class ClearSecret {
    /** TLS goes on with the secret in software: it needs the bytes. */
    static final String TLS_ALGORITHM = "TlsPremasterSecret";

    private ClearSecret() {}

    /** The object that the secret is for as long as it is taken out. */
    static Template.Builder template() {
        return Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, KeyKind.GENERIC.keyType())
                .put(Cka.CKA_TOKEN, false)
                .put(Cka.CKA_SENSITIVE, false)
                .put(Cka.CKA_EXTRACTABLE, true);
    }

    /** The bytes of such an object, which ends. */
    static byte[] take(Session session, long handle) {
        byte[] value = ObjectAttributes.read(session, handle, Cka.CKA_VALUE).bytes(Cka.CKA_VALUE);
        session.destroy(handle);
        return value;
    }

    /** A software key of {@code value}, which is wiped. */
    static SecretKey key(byte[] value, String algorithm) {
        SecretKey key = new SecretKeySpec(value, algorithm);
        Arrays.fill(value, (byte) 0);
        return key;
    }
}
