// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import org.ferrohsm.core.fault.Corpus;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.remote.FlatJson;
import org.ferrohsm.core.seal.RootEntry;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.slip39.Share;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.HmacSha256;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What is read before anything can be authenticated: the seals, a share, and a key service's answer. */
class SealsFuzzTest {
    private static final RootKey STRANGER = RootKey.generate(new SecureRandom());

    static List<Path> inputs() {
        return Corpus.of("seals");
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void input_is_refused_or_can_be_written_back(Path input) throws IOException {
        fuzzerTestOneInput(Files.readAllBytes(input));
    }

    /** What Jazzer calls. */
    public static void fuzzerTestOneInput(byte[] input) {
        entry(input);
        FlatJson.read(input).values().forEach(value -> assertTrue(value.length() <= input.length));
        try (Share share = Share.parse(SecretBytes.copyOf(input))) {
            assertArrayEquals(share.digest(), Share.parse(share.text()).digest());
        } catch (HsmException e) {
            assertEquals(Fault.DATA_INVALID, e.fault());
        }
    }

    private static void entry(byte[] input) {
        try {
            RootEntry entry = RootEntry.parse(input, "the input");
            assertThrows(HsmException.class, () -> entry.verify(STRANGER, "the input"));
            RootEntry again = entry.with(entry.slots(), STRANGER);
            if (!again.hasOnlyDefaultSeal()) {
                int body = input.length - HmacSha256.LENGTH;
                assertArrayEquals(Arrays.copyOf(input, body), Arrays.copyOf(again.bytes(), body));
            }
            entry.slots()
                    .forEach(slot ->
                            assertFalse(ShareDigests.summary(slot, 0).name().contains("/")));
        } catch (HsmException e) {
            assertEquals(Fault.DEVICE_ERROR, e.fault());
        }
    }
}
