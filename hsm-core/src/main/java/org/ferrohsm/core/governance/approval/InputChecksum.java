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

/** Finds the checksum of the file that a signature is of: the digest that the caller brings, or the SHA-256 of its message. */
public final class InputChecksum {
    /** More than any DigestInfo has. */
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

    /** In hexadecimal, once the input is whole. Empty if no checksum of a file says what is signed. */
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
