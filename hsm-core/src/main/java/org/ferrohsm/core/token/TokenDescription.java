// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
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

    /** Stored rows can have this added to the profile's number. It means nothing any more. */
    private static final int UNUSED = 64;
    /** Added to the profile's number in store format 2. Release 1 knows no such profile, and so refuses the token. */
    private static final int MIGRATED = 32;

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

    /** Returns the row of the same token in store format 2, or empty if {@code row} has that format. */
    public static Optional<TokenRow> migrated(TokenRow row, RootKey root, SecureRandom random) {
        byte[] plain = unseal(row, root);
        return hasSecondFormat(plain) && (plain[1] & MIGRATED) != 0
                ? Optional.empty()
                : Optional.of(open(row, root).seal(root, random));
    }

    TokenRow seal(RootKey root, SecureRandom random) {
        byte[] text = label.getBytes(StandardCharsets.UTF_8);
        byte[] plain = ByteBuffer.allocate(SECOND_HEADER + text.length)
                .put(SECOND_FORMAT)
                .put((byte) (profile().code() | MIGRATED))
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
        byte[] plain = unseal(row, root);
        if (!hasSecondFormat(plain)) {
            String label = new String(plain, StandardCharsets.UTF_8);
            return new TokenDescription(row.id(), row.slot(), label, Initialisation.FIRST);
        }
        ByteBuffer fields = ByteBuffer.wrap(plain, 1, plain.length - 1);
        Profile profile = Profile.of(fields.get() & ~(UNUSED | MIGRATED));
        long number = fields.getLong();
        String label = StandardCharsets.UTF_8.decode(fields).toString();
        return new TokenDescription(row.id(), row.slot(), label, new Initialisation(profile, number));
    }

    private static byte[] unseal(TokenRow row, RootKey root) {
        return Envelope.open(
                root.key(RootLabel.STATE), associated(row.id(), row.slot()), row.sealed(), "token " + row.id());
    }

    private static boolean hasSecondFormat(byte[] plain) {
        return plain.length >= SECOND_HEADER && plain[0] == SECOND_FORMAT;
    }

    private static byte[] associated(UUID id, int slot) {
        return Binding.of("ferrohsm token").with(id).with((long) slot).bytes();
    }
}
