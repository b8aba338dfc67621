// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.Optional;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.wire.Call;

/** What a PKCS#11 operation does with a key: the flag of its mechanisms, the key's attribute, and the policy's word. */
enum Purpose {
    NONE(0, 0, "", KeyUsage.SIGN),
    DIGEST(Ckf.CKF_DIGEST, 0, "", KeyUsage.SIGN),
    GENERATE(Ckf.CKF_GENERATE, 0, "", KeyUsage.SIGN),
    SIGN(Ckf.CKF_SIGN, Cka.CKA_SIGN, "sign", KeyUsage.SIGN),
    VERIFY(Ckf.CKF_VERIFY, Cka.CKA_VERIFY, "verify", KeyUsage.SIGN),
    SIGN_RECOVER(Ckf.CKF_SIGN_RECOVER, Cka.CKA_SIGN_RECOVER, "sign", KeyUsage.SIGN),
    VERIFY_RECOVER(Ckf.CKF_VERIFY_RECOVER, Cka.CKA_VERIFY_RECOVER, "verify", KeyUsage.SIGN),
    ENCRYPT(Ckf.CKF_ENCRYPT, Cka.CKA_ENCRYPT, "encrypt", KeyUsage.DECRYPT),
    DECRYPT(Ckf.CKF_DECRYPT, Cka.CKA_DECRYPT, "decrypt", KeyUsage.DECRYPT),
    ENCRYPT_MESSAGE(Ckf.CKF_MESSAGE_ENCRYPT, Cka.CKA_ENCRYPT, "encrypt", KeyUsage.DECRYPT),
    DECRYPT_MESSAGE(Ckf.CKF_MESSAGE_DECRYPT, Cka.CKA_DECRYPT, "decrypt", KeyUsage.DECRYPT),
    WRAP(Ckf.CKF_WRAP, Cka.CKA_WRAP, "wrap", KeyUsage.UNWRAP),
    UNWRAP(Ckf.CKF_UNWRAP, Cka.CKA_UNWRAP, "unwrap", KeyUsage.UNWRAP),
    WRAP_AUTHENTICATED(Ckf.CKF_MESSAGE_ENCRYPT, Cka.CKA_WRAP, "wrap", KeyUsage.UNWRAP),
    UNWRAP_AUTHENTICATED(Ckf.CKF_MESSAGE_DECRYPT, Cka.CKA_UNWRAP, "unwrap", KeyUsage.UNWRAP),
    DERIVE(Ckf.CKF_DERIVE, Cka.CKA_DERIVE, "derive", KeyUsage.DERIVE),
    ENCAPSULATE(Ckf.CKF_ENCAPSULATE, Cka.CKA_ENCAPSULATE, "encapsulate", KeyUsage.DECAPSULATE),
    DECAPSULATE(Ckf.CKF_DECAPSULATE, Cka.CKA_DECAPSULATE, "decapsulate", KeyUsage.DECAPSULATE);

    final long flag;
    final long attribute;
    final String operation;

    /** The kind of key to make if the token has none for this. */
    final KeyUsage usage;

    Purpose(long flag, long attribute, String operation, KeyUsage usage) {
        this.flag = flag;
        this.attribute = attribute;
        this.operation = operation;
        this.usage = usage;
    }

    /** The call that makes a genuine input for this. */
    Optional<Call> source() {
        return Optional.ofNullable(
                switch (this) {
                    case VERIFY -> Call.C_Sign;
                    case VERIFY_RECOVER -> Call.C_SignRecover;
                    case DECRYPT -> Call.C_Encrypt;
                    case DECRYPT_MESSAGE -> Call.C_EncryptMessage2;
                    case UNWRAP -> Call.C_WrapKey;
                    case UNWRAP_AUTHENTICATED -> Call.C_WrapKeyAuthenticated;
                    case DECAPSULATE -> Call.C_EncapsulateKey;
                    default -> null;
                });
    }
}
