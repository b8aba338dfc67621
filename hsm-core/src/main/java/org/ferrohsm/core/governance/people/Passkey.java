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
 * An approver's WebAuthn credential. Its encoding takes the place of an Ed25519 key in the list of approvers and in votes.
 *
 * @param publicKey a SubjectPublicKeyInfo
 * @param origin of the only page on which its votes count; the host is the relying party
 * @param synced whether it can be copied to other devices (the flag BE)
 */
public record Passkey(byte[] publicKey, String origin, byte[] id, boolean synced) {
    private static final Pattern ORIGIN = Pattern.compile("(https://[a-z0-9.-]{1,253}|http://localhost)(:[0-9]{1,5})?");
    private static final int MAX_BYTES = 1023;

    /** The passkey that an approver's key encodes; empty if it is anything else. */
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

    /** An approver's key for people. The page that created a passkey shows the same fingerprint. */
    public static String describe(byte[] key) {
        return decode(key)
                .map(passkey ->
                        (passkey.synced ? "synced " : "") + "passkey " + fingerprint(key) + " for " + passkey.origin)
                .orElseGet(() -> HexFormat.of().formatHex(key));
    }

    /** Like {@link #describe}, with the fingerprint of a key file too, which is what its owner can compare. */
    public static String inWords(byte[] key) {
        return decode(key).isPresent() ? describe(key) : "key file " + fingerprint(key);
    }

    /** Six groups of four digits that stand for an approver's key of either kind, short enough to be read aloud. */
    public static String fingerprint(byte[] key) {
        byte[] publicKey = decode(key).map(Passkey::publicKey).orElseGet(() -> ApproverKey.publicKeyInfo(key));
        return HexFormat.of()
                .formatHex(HostJce.sha256().digest(publicKey), 0, 12)
                .replaceAll("(.{4})(?!$)", "$1 ");
    }
}
