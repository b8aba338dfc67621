// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import java.io.ByteArrayOutputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.core.governance.policy.SigningInput;
import org.ferrohsm.crypto.mechanism.Hash;
import org.ferrohsm.crypto.primitive.HostJce;

/**
 * Computes the checksum of the file that is being signed, from the input of the signature. If the mechanism takes a
 * digest, the checksum is that digest. If it takes the message, the checksum is the message's SHA-256.
 */
public final class InputChecksum {
    /** The most bytes of input that are buffered. No DigestInfo is that long. */
    private static final int LONGEST = 128;

    private final SigningInput kind;
    private final MessageDigest ofMessage = HostJce.sha256();
    private final ByteArrayOutputStream start = new ByteArrayOutputStream();

    public InputChecksum(long mechanism) {
        kind = SigningInput.of(mechanism);
    }

    public void add(byte[] part) {
        if (kind == SigningInput.MESSAGE) {
            ofMessage.update(part);
        } else {
            start.write(part, 0, Math.min(part.length, LONGEST - start.size()));
        }
    }

    /**
     * Returns the checksum in hexadecimal; call it after all input has been added. It is empty if no checksum of a file
     * identifies what is signed.
     */
    public Optional<String> end() {
        Optional<byte[]> checksum = switch (kind) {
            case MESSAGE -> Optional.of(ofMessage.digest());
            case DIGEST, DIGEST_INFO ->
                Stream.of(Hash.SHA256, Hash.SHA384, Hash.SHA512)
                        .flatMap(hash -> digest(hash).stream())
                        .findFirst();
            case MU, NONE -> Optional.empty();
        };
        return checksum.map(HexFormat.of()::formatHex);
    }

    private Optional<byte[]> digest(Hash hash) {
        byte[] input = start.toByteArray();
        byte[] prefix = kind == SigningInput.DIGEST_INFO ? hash.digestInfoPrefix() : new byte[0];
        return input.length == prefix.length + hash.length()
                        && Arrays.equals(input, 0, prefix.length, prefix, 0, prefix.length)
                ? Optional.of(Arrays.copyOfRange(input, prefix.length, input.length))
                : Optional.empty();
    }
}
