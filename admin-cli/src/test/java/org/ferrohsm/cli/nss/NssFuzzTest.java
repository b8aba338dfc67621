// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.nss;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.ferrohsm.cli.source.Corpus;
import org.ferrohsm.cli.source.SourceObject;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.secret.SecretBytes;
import org.junit.jupiter.api.Test;

/** Any bytes as a row of an NSS database: for each column a u32 attribute, a u16 length and the value. */
class NssFuzzTest {
    /** The seeds come from a database with this salt and no password. */
    private static final NssCipher CIPHER = new NssCipher(
            HexFormat.of().parseHex("050aa422472136343d11e11b55d7f9376fcbd710"), SecretBytes.adopt(new byte[0]));

    /** Stands for the MAC of CKA_VALUE, which is in another table. */
    private static final String MAC_COLUMN = "affffffff";

    private static final Map<String, byte[]> MAC = new HashMap<>();
    private static final NssObjects DECODER =
            new NssObjects(CIPHER, Map.of("sig_key_00000001_00000011", MAC), List.of());

    @Test
    void a_row_is_read_or_refused_but_never_causes_an_internal_error() throws IOException {
        Corpus.check("nss", input -> reads(row(input)));
    }

    @Test
    void a_key_whose_ciphertext_is_damaged_is_refused_although_its_padding_is_right() throws IOException {
        Map<String, byte[]> row = row(Files.readAllBytes(Path.of("src/test/fuzz/nss/private.seed")));
        byte[] value = Objects.requireNonNull(row.get("a11"));
        value[value.length - 40]++;
        assertTrue(CIPHER.decrypt(value).isPresent());
        assertFalse(reads(row));
    }

    /** What Jazzer calls. */
    public static void fuzzerTestOneInput(byte[] input) {
        reads(row(input));
    }

    private static boolean reads(Map<String, byte[]> row) {
        MAC.compute("item1", (name, before) -> row.get(MAC_COLUMN));
        SourceObject object = DECODER.decode("input", "1", row);
        assertFalse(object.template().contains(Cka.CKA_NEVER_EXTRACTABLE));
        return object.result() != SourceObject.Result.REFUSED;
    }

    private static Map<String, byte[]> row(byte[] input) {
        Map<String, byte[]> row = new HashMap<>();
        ByteBuffer in = ByteBuffer.wrap(input);
        while (in.remaining() >= Integer.BYTES + Character.BYTES) {
            String column = "a" + Integer.toHexString(in.getInt());
            byte[] value = new byte[Math.min(in.getChar(), in.remaining())];
            in.get(value);
            row.put(column, value);
        }
        return row;
    }
}
