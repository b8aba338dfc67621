// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import org.ferrohsm.crypto.engine.Engines;
import org.junit.jupiter.api.Test;

class FileMatchTest {
    /** Longer than what is read at once. */
    private static final byte[] FILE =
            "the program, version 1.0\n".repeat(10_000).getBytes(UTF_8);

    private static Optional<String> form(byte[] signed) throws IOException {
        return FileMatch.of(CallBytes.digest(signed), new ByteArrayInputStream(FILE), new Engines());
    }

    private static byte[] hash(String name) throws Exception {
        return MessageDigest.getInstance(name).digest(FILE);
    }

    @Test
    void a_file_is_known_byte_by_byte_and_by_the_digests_that_programs_sign_in_its_place() throws Exception {
        assertEquals(Optional.of("byte by byte"), form(FILE));
        assertEquals(Optional.of("by its SHA-256"), form(hash("SHA-256")));
        assertEquals(Optional.of("by its SHA-512"), form(hash("SHA-512")));
        // As `openssl dgst -sha384 -sign` and jarsigner hand it to CKM_RSA_PKCS (RFC 8017 section 9.2, note 1).
        String info = "3041300d060960864801650304020205000430" + HexFormat.of().formatHex(hash("SHA-384"));
        assertEquals(Optional.of("by its SHA-384"), form(HexFormat.of().parseHex(info)));
    }

    @Test
    void another_file_is_not_known_nor_one_by_a_hash_that_two_files_may_share() throws Exception {
        assertEquals(Optional.empty(), form("another".getBytes(UTF_8)));
        assertEquals(Optional.empty(), form(hash("SHA-1")));
        assertEquals(Optional.empty(), form(MessageDigest.getInstance("SHA-256").digest(new byte[1])));
    }
}
