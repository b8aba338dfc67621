// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.governance.approval.Digests;

/**
 * A credential as the token stores it. Like a PIN, its secret unwraps the token key; unlike a PIN, it has 256 random bits and
 * needs no slow hash.
 */
record Credential(byte[] digest, boolean certificate, long expires, Optional<String> account, byte[] wrappedKey) {
    /** A secret names its slot and its client, so that it is found without a search. */
    static final Pattern SECRET = Pattern.compile("fhs[mc]_([0-9]{1,9})_([a-z0-9._-]{1,64})_[0-9a-f]{64}");

    /** Only ever copied, which every call does faster than asking a provider. */
    private static final MessageDigest PREFIXED = Digests.begin("ferrohsm-credential-v1");

    private static final int BYTES = 32;
    private static final int ID_BYTES = 6;

    static String newSecret(long slot, String client, boolean certificate, SecureRandom random) {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        return (certificate ? "fhsc_" : "fhsm_") + slot + "_" + client + "_"
                + HexFormat.of().formatHex(bytes);
    }

    static byte[] digestOf(String secret) {
        try {
            return ((MessageDigest) PREFIXED.clone()).digest(secret.getBytes(StandardCharsets.UTF_8));
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the JDK's digests can be copied", e);
        }
    }

    CredentialInfo info() {
        return new CredentialInfo(HexFormat.of().formatHex(digest, 0, ID_BYTES), certificate, expires, account);
    }

    RecordFields encode() {
        RecordFields fields = new RecordFields();
        fields.put(1, digest);
        fields.put(2, certificate ? 1 : 0);
        fields.put(3, expires);
        fields.put(4, account.orElse(null));
        fields.put(5, wrappedKey);
        return fields;
    }

    static Credential decode(RecordFields fields) {
        return new Credential(
                fields.bytes(1, BYTES),
                fields.number(2) == 1,
                fields.number(3),
                Optional.ofNullable(fields.optionalText(4)),
                fields.anyBytes(5));
    }
}
