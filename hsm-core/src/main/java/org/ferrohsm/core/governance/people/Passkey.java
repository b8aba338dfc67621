// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.people;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.crypto.engine.WebSignature;
import org.ferrohsm.crypto.primitive.HostJce;

/**
 * An approver's WebAuthn credential. Its encoding is used instead of an Ed25519 key in the list of approvers and in
 * votes.
 *
 * @param publicKey a SubjectPublicKeyInfo
 * @param origin the only web origin on which its votes count; the origin's host is the relying party
 * @param synced whether the passkey can be copied to other devices (WebAuthn's flag BE)
 */
public record Passkey(byte[] publicKey, String origin, byte[] id, boolean synced) {
    private static final Pattern ORIGIN = Pattern.compile("(https://[a-z0-9.-]{1,253}|http://localhost)(:[0-9]{1,5})?");
    private static final int MAX_BYTES = 1023;

    /** Decodes an approver's key as a passkey. Returns empty if it is anything else. */
    public static Optional<Passkey> decode(byte[] key) {
        if (key.length == Approver.KEY_LENGTH) {
            return Optional.empty();
        }
        try {
            RecordFields fields = RecordFields.parse(key);
            return Optional.of(
                            new Passkey(fields.anyBytes(1), fields.text(2), fields.anyBytes(3), fields.number(4) == 1))
                    .filter(passkey -> passkey.isValid() && Arrays.equals(passkey.encode(), key));
        } catch (CborException e) {
            return Optional.empty();
        }
    }

    private boolean isValid() {
        return ORIGIN.matcher(origin).matches()
                && id.length > 0
                && Math.max(id.length, publicKey.length) <= MAX_BYTES
                && WebSignature.of(publicKey).isPresent();
    }

    public byte[] encode() {
        RecordFields fields = new RecordFields();
        fields.put(1, publicKey);
        fields.put(2, origin);
        fields.put(3, id);
        fields.put(4, synced ? 1 : 0);
        return CborWriter.encode(fields.dictionary());
    }

    public String relyingParty() {
        return origin.replaceAll("^https?://|:[0-9]+$", "");
    }

    /**
     * Describes an approver's key for display: a passkey by its fingerprint and origin, and an Ed25519 key in
     * hexadecimal. The web page that created a passkey shows the same fingerprint.
     */
    public static String describe(byte[] key) {
        return decode(key)
                .map(passkey ->
                        (passkey.synced ? "synced " : "") + "passkey " + fingerprint(key) + " for " + passkey.origin)
                .orElseGet(() -> HexFormat.of().formatHex(key));
    }

    /**
     * Describes a key as {@link #describe} does, but shows a key file by its fingerprint too, because that is what its
     * owner can compare.
     */
    public static String inWords(byte[] key) {
        return decode(key).isPresent() ? describe(key) : "key file " + fingerprint(key);
    }

    /**
     * Returns the fingerprint of a passkey or a key file. It has six groups of four hexadecimal digits, so it is short
     * enough to read aloud.
     */
    public static String fingerprint(byte[] key) {
        byte[] publicKey = decode(key).map(Passkey::publicKey).orElseGet(() -> ApproverKey.publicKeyInfo(key));
        return HexFormat.of()
                .formatHex(HostJce.sha256().digest(publicKey), 0, 12)
                .replaceAll("(.{4})(?!$)", "$1 ");
    }
}
