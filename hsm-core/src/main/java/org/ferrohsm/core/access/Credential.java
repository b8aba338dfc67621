// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.admin.KmipFile;
import org.ferrohsm.core.governance.approval.Digests;

/**
 * A credential as the token stores it. Like a PIN, its secret unwraps the token key; unlike a PIN, it has 256 random bits and
 * needs no slow hash.
 */
record Credential(byte[] digest, boolean certificate, long expires, Optional<String> account, byte[] wrappedKey) {
    /** A secret names its slot and its client, so that it is found without a search. */
    static final Pattern SECRET = Pattern.compile("fhs[mc]_([0-9]{1,9})_([a-z0-9._-]{1,64})_[0-9a-f]{64}");

    /** The same for KMIP, followed by the certificate's fingerprint. */
    static final Pattern KMIP_SECRET =
            Pattern.compile("fhsk_([0-9]{1,9})_([a-z0-9._-]{1,64})_[0-9a-f]{64}_[0-9a-f]{64}");

    /** The secret of a remote client, which ends with a checksum. {@link #SECRET} does not match it, so HTTP refuses it. */
    static final Pattern REMOTE_SECRET = Pattern.compile(
            "(?<body>fhsr_(?<slot>[0-9]{1,9})_(?<client>[a-z0-9._-]{1,64})_[0-9a-f]{64})(?<sum>[0-9a-f]{8})");

    /** Only ever copied, which every call does faster than asking a provider. */
    private static final MessageDigest PREFIXED = Digests.begin("ferrohsm-credential-v1");

    private static final int BYTES = 32;
    private static final int ID_BYTES = 6;
    private static final int CHECKSUM_BYTES = 4;

    static String newSecret(long slot, String client, boolean certificate, SecureRandom random) {
        return (certificate ? "fhsc_" : "fhsm_") + body(slot, client, random);
    }

    static String newKmipSecret(long slot, String client, String fingerprint, SecureRandom random) {
        return KmipFile.PREFIX + body(slot, client, random) + "_" + fingerprint;
    }

    static String newRemoteSecret(UUID token, long slot, String client, SecureRandom random) {
        String body = "fhsr_" + body(slot, client, random);
        return body + checksum(token, body);
    }

    /** Tells a revoked secret, of which nothing is kept, from a damaged one or another store's. Anybody can compute it. */
    static String checksum(UUID token, String body) {
        byte[] digest =
                Digests.of("ferrohsm-credential-checksum-v1", (token + " " + body).getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(digest, 0, CHECKSUM_BYTES);
    }

    private static String body(long slot, String client, SecureRandom random) {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        return slot + "_" + client + "_" + HexFormat.of().formatHex(bytes);
    }

    static byte[] digestOf(String secret) {
        try {
            return ((MessageDigest) PREFIXED.clone()).digest(secret.getBytes(StandardCharsets.UTF_8));
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the JDK's digests can be copied", e);
        }
    }

    CredentialInfo info() {
        return new CredentialInfo(idOf(digest), certificate, expires, account);
    }

    static String idOf(byte[] digest) {
        return HexFormat.of().formatHex(digest, 0, ID_BYTES);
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
