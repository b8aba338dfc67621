// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.UUID;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootLabel;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Envelope;
import org.ferrohsm.store.api.TokenRow;

/**
 * A token's label, slot and profile.
 *
 * @param id its identity
 * @param slot its slot, kept for life
 * @param label its label without padding
 * @param initialisation what C_InitToken settled last
 */
public record TokenDescription(UUID id, int slot, String label, Initialisation initialisation) {
    /** Stands before profile, number and label; no UTF-8 text begins with it, and the first format is the label alone. */
    private static final byte SECOND_FORMAT = (byte) 0xff;

    private static final int SECOND_HEADER = 2 + Long.BYTES;

    /** Added to the profile's number under version 2 of the policy. Release 1.0.0 knows no such profile, and refuses the token. */
    private static final int COVERED = 64;

    /** Sixteen hexadecimal digits of the identity (CK_TOKEN_INFO serialNumber), by which equal labels are told apart. */
    public String serial() {
        return HexFormat.of()
                .formatHex(ByteBuffer.allocate(8)
                        .putLong(id.getMostSignificantBits())
                        .array());
    }

    public Profile profile() {
        return initialisation.profile();
    }

    TokenRow seal(RootKey root, SecureRandom random) {
        return seal(root, 0, random);
    }

    /** A copy of this token in a row that says that its policy has version 2. */
    public static TokenRow markCovered(TokenRow row, RootKey root, SecureRandom random) {
        return open(row, root).seal(root, COVERED, random);
    }

    private TokenRow seal(RootKey root, int flags, SecureRandom random) {
        byte[] text = label.getBytes(StandardCharsets.UTF_8);
        byte[] plain = ByteBuffer.allocate(SECOND_HEADER + text.length)
                .put(SECOND_FORMAT)
                .put((byte) (profile().code() | flags))
                .putLong(initialisation.number())
                .put(text)
                .array();
        return new TokenRow(id, slot, Envelope.seal(root.key(RootLabel.STATE), associated(id, slot), plain, random));
    }

    /**
     * The token in {@code row}.
     *
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR if the row is not as it was sealed
     */
    public static TokenDescription open(TokenRow row, RootKey root) {
        byte[] plain = Envelope.open(
                root.key(RootLabel.STATE), associated(row.id(), row.slot()), row.sealed(), "token " + row.id());
        if (plain.length < SECOND_HEADER || plain[0] != SECOND_FORMAT) {
            String label = new String(plain, StandardCharsets.UTF_8);
            return new TokenDescription(row.id(), row.slot(), label, Initialisation.FIRST);
        }
        ByteBuffer fields = ByteBuffer.wrap(plain, 1, plain.length - 1);
        Profile profile = Profile.of(fields.get() & ~COVERED);
        long number = fields.getLong();
        String label = StandardCharsets.UTF_8.decode(fields).toString();
        return new TokenDescription(row.id(), row.slot(), label, new Initialisation(profile, number));
    }

    private static byte[] associated(UUID id, int slot) {
        return Binding.of("ferrohsm token").with(id).with((long) slot).bytes();
    }
}
