// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootLabel;
import org.ferrohsm.core.seal.SealKeyFile;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.core.secret.SecretBytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first entry in format 2, with every type of seal that needs no device or server. */
class StoredSealsTest {
    private static final Path GOLDEN =
            Path.of("src/test/resources/org/ferrohsm/core/seal/seals-2").toAbsolutePath();

    @TempDir
    Path folder;

    private HsmConfig config;
    private byte[] entry;

    @BeforeEach
    void load() throws IOException {
        config = HsmConfig.load(
                Map.of(
                        "FERROHSM_CONF",
                        "/dev/null",
                        "HOME",
                        folder.toString(),
                        "CREDENTIALS_DIRECTORY",
                        GOLDEN.toString()),
                Map.of("seal.folder", folder.toString()));
        entry = Base64.getMimeDecoder().decode(Files.readString(GOLDEN.resolve("root.base64")));
    }

    @Test
    void each_seal_gives_the_same_root_key() throws IOException {
        SecretBytes expected =
                RootKey.unwrap(entry, config.unsealer(), "golden").key(RootLabel.STATE);
        Path key = Files.copy(GOLDEN.resolve("seal.key"), folder.resolve("seal.key"));
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        for (SealKeySource source : List.of(new SealKeyFile(key), people("passphrase.txt"), people("shares.txt"))) {
            assertTrue(expected.matches(RootKey.unwrap(entry, source, "golden").key(RootLabel.STATE)));
        }
    }

    @Test
    void a_change_to_any_byte_of_any_seal_is_noticed() {
        for (int i = 0; i < entry.length; i++) {
            byte[] changed = entry.clone();
            changed[i] ^= (byte) (1 << (i % 8));
            assertThrows(HsmException.class, () -> RootKey.unwrap(changed, config.unsealer(), "golden"), "byte " + i);
        }
    }

    private SealKeySource people(String file) throws IOException {
        return new Ceremony(config.seals(), () -> 0)
                .with(SecretBytes.adopt(Files.readAllBytes(GOLDEN.resolve(file))), "");
    }
}
